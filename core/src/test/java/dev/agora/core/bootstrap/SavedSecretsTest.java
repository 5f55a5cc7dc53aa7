package dev.agora.core.bootstrap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.AdminServers;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys and passwords in files as Windows saves them. */
class SavedSecretsTest {
    private static final String SECRET = "grüne Tür";
    private static final String SAVED = "\uFEFF" + SECRET + "\r\n";

    @TempDir
    private Path directory = Path.of("");

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(strings = {"cluster key add secret", "account password a@b --password-stdin"})
    void leavesTheByteOrderMarkOut(String line) throws Exception {
        assertThat(run(line, SAVED.getBytes(UTF_8))).isEqualTo(ExitCode.OK);

        assertThat(printed.toString(UTF_8)).contains('"' + SECRET + '"');
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster key add secret",
                "account password a@b --password-stdin",
                "config check --cluster.key=file:secret",
                "config check --tls.cert-path=secret --tls.key-path=secret"
            })
    void refusesAnotherEncodingAndNamesTheRightOne(String line) throws Exception {
        assertThat(run(line, SAVED.getBytes(UTF_16LE))).isNotEqualTo(ExitCode.OK);
        assertThat(run(line, SECRET.getBytes(ISO_8859_1))).isNotEqualTo(ExitCode.OK);

        assertThat(printed.toString(UTF_8)).containsSubsequence("not in UTF-8", "not in UTF-8");
    }

    /** The node answers with the arguments that it got. */
    private int run(String line, byte[] secret) throws Exception {
        Files.write(directory.resolve("secret"), secret);
        PrintStream out = new PrintStream(printed, true, UTF_8);
        Environment environment =
                new Environment(Map.of(), directory, new ByteArrayInputStream(secret), out, out, false);
        AdminHandler echo = given -> given;
        try (var _ = AdminServers.start(
                Files.createDirectories(directory.resolve("data")),
                Map.of("x:ClusterKey/add", echo, "x:Account/setPassword", echo))) {
            String[] arguments = (line.startsWith("config") ? line : line + " --json").split(" ");
            return Main.run(arguments, environment, _ -> {
                throw new AssertionError("no node starts");
            });
        }
    }
}
