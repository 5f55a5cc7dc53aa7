package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.admin.AdminClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Goal: who installs the Debian package has a node that runs as a user of its own, and keeps the mail when it goes. Method: all of it on this machine, as root. */
class DebianPackageIT {
    private static final Path DATA = Path.of("/var/lib/agora");
    private static final Path SETTINGS = Path.of("/etc/agora/agora.toml");
    private static final Path UNIT = Path.of("/usr/lib/systemd/system/agora.service");

    @Test
    void isInstalledUsedAndRemovedAndLeavesTheMail() throws Exception {
        assertThat(DATA)
                .as("Agora is installed on this machine, and this test would remove it")
                .doesNotExist();
        try {
            Tool.run("dpkg", "--install", packaged().toString());
            assertThat(Files.getOwner(DATA).getName()).isEqualTo("agora");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(SETTINGS)))
                    .isEqualTo("rw-r-----");
            assertThat(Tool.run("man", "--where", "agora")).contains("agora.1");
            for (String cache : List.of("lib/agora.aot", "lib/commands.aot")) {
                assertThat(Files.getPosixFilePermissions(Archive.home().resolve(cache)))
                        .as("root runs warm-start, and another user the node")
                        .contains(PosixFilePermission.OTHERS_READ);
            }

            Process node = start(Site.loopback(1).getFirst());
            try {
                assertThat(Tool.run("/usr/bin/agora", "wait", "--ready")).contains("takes mail");
            } finally {
                node.destroy();
                node.onExit().join();
            }
            assertThat(AdminClient.isRunning(DATA)).isFalse();

            Tool.run("dpkg", "--purge", "agora");
            assertThat(UNIT).doesNotExist();
            assertThat(DATA.resolve("store")).isNotEmptyDirectory();
        } finally {
            Tool.run(
                    "sh",
                    "-c",
                    "! dpkg --status agora || dpkg --purge agora; rm -rf " + DATA + "; ! id agora || userdel agora");
        }
    }

    private static Path packaged() throws IOException {
        try (Stream<Path> built = Files.list(Archive.home().resolve("../.."))) {
            return built.filter(file -> file.toString().endsWith(".deb"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Runs what the unit runs, as its user, on ports that are free. */
    private static Process start(Site site) throws IOException {
        String line = Files.readAllLines(UNIT).stream()
                .filter(each -> each.startsWith("ExecStart="))
                .findFirst()
                .orElseThrow();
        List<String> command = new ArrayList<>(List.of(
                "setpriv", "--reuid=agora", "--regid=agora", "--init-groups", "env", "--chdir=/", "HOME=" + DATA));
        command.addAll(Arrays.asList(line.substring(line.indexOf('=') + 1).split(" ")));
        command.addAll(site.settings());
        return new ProcessBuilder(command).inheritIO().start();
    }
}
