package dev.agora.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code agora config check} judges files and directories as a start does. */
class StartChecksTest {
    private final CommandLine agora = new CommandLine();

    @TempDir
    Path folder;

    private Path data;

    @BeforeEach
    void writeCertificate() throws IOException {
        data = folder.resolve("node");
        TlsMaterial pair = certificate();
        Files.writeString(folder.resolve("chain.pem"), pair.chainPem());
        Files.writeString(folder.resolve("key.pem"), pair.privateKeyPem());
    }

    @Test
    void passesGoodFilesAndCreatesNothing() {
        assertThat(check()).as(agora.err()).isEqualTo(ExitCode.OK);
        assertThat(data).doesNotExist();
    }

    @Test
    void namesAForeignDirectoryAndAWrongKeyAtOnce() throws IOException {
        Files.writeString(Files.createDirectory(data).resolve("letter.txt"), "");
        Files.writeString(folder.resolve("key.pem"), certificate().privateKeyPem());

        assertThat(check()).isEqualTo(ExitCode.USAGE);
        assertThat(agora.err()).contains("2 problems", "letter.txt", "key.pem cannot be used");
        assertThat(check("--json")).isEqualTo(ExitCode.USAGE);
        assertThat(agora.out()).contains("letter.txt", "key.pem cannot be used");
    }

    @Test
    void passesBesideARunningNodeUntilItsKeysAreDamaged() throws IOException {
        try (DataDirectory held = DataDirectory.open(data, Optional.empty(), new NodeId(1), RandomSource.secure());
                ServerSocket rpc = new ServerSocket(0)) {
            assertThat(check("--rpc-port=" + rpc.getLocalPort()))
                    .as(agora.err())
                    .isEqualTo(ExitCode.OK);

            Files.writeString(held.path().resolve("cluster.keys"), "damaged");
            assertThat(check("--encryption-key=" + "6b".repeat(32))).isEqualTo(ExitCode.USAGE);
            assertThat(agora.err()).contains("cluster.keys");
        }
    }

    @Test
    void namesAPathThatCannotBeTheSaslSocket() {
        assertThat(check("--imap.sasl-socket=" + folder.resolve("sasl")))
                .as(agora.err())
                .isEqualTo(ExitCode.OK);

        assertThat(check("--imap.sasl-socket=" + folder.resolve("chain.pem"))).isEqualTo(ExitCode.USAGE);
        assertThat(agora.err()).contains("imap.sasl-socket", "chain.pem is there already");
    }

    @Test
    void namesAFileOfAuthoritiesThatHoldsNone() throws IOException {
        Path text = Files.writeString(folder.resolve("text"), "no certificate");

        assertThat(check("--push.trust=" + text)).isEqualTo(ExitCode.USAGE);
        assertThat(agora.err()).contains("push.trust");
        assertThat(check("--push.trust=" + folder.resolve("chain.pem"))).isEqualTo(ExitCode.OK);
    }

    private int check(String... more) {
        Stream<String> usual = Stream.of(
                "config",
                "check",
                "--data.path=" + data,
                "--tls.cert-path=" + folder.resolve("chain.pem"),
                "--tls.key-path=" + folder.resolve("key.pem"));
        return agora.run(folder, Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
    }

    private static TlsMaterial certificate() {
        return SelfSigned.certificate(List.of("localhost"), WallClock.system(), RandomSource.secure());
    }
}
