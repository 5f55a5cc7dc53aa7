package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.TlsFiles;
import dev.agora.core.config.load.ConfigLoader;
import dev.agora.core.config.load.LoadResult;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The self-signed certificate from one start to the next. */
class ClientTlsTest {
    @TempDir
    Path folder;

    private TlsFiles start() throws IOException {
        return ClientTls.files(config("--data.path=" + folder), WallClock.system(), RandomSource.secure());
    }

    private AgoraConfig config(String... flags) {
        return ((LoadResult.Loaded) ConfigLoader.load(List.of(flags), Map.of(), folder, _ -> List.of())).config();
    }

    @Test
    void warnsOnlyWhenClientsWillKeepSeeingIt() {
        AgoraConfig ordering = config("--acme.names=mail.example.org", "--cluster.key=0b6f1c9e4a7d2358e1f09c3b");

        try (LogLines log = new LogLines(ClientTls.class.getName())) {
            ClientTls.warnOfSelfSigned(config(), ClientCertificates.Source.STORED);
            ClientTls.warnOfSelfSigned(ordering, ClientCertificates.Source.SELF_SIGNED);
            assertThat(log.all()).isEmpty();

            ClientTls.warnOfSelfSigned(config(), ClientCertificates.Source.SELF_SIGNED);
            assertThat(log.with("WARN", "self-signed", "agora certificate add")).hasSize(1);
        }
    }

    @Test
    void staysTheSame() throws IOException {
        String first = Files.readString(start().certificate());

        assertThat(start().certificate()).hasContent(first);
    }

    @Test
    void isToBeRemovedWhenItIsDamaged() throws IOException {
        TlsFiles files = start();
        Files.writeString(files.key(), "nothing");

        assertThatThrownBy(() -> ClientCertificates.require(files)).hasMessageContaining("remove both and restart");
    }

    @Test
    void isNotToBeRemovedWhenAReadFails() throws IOException {
        TlsFiles files = start();
        Files.delete(files.key());
        Files.createDirectory(files.key()); // It fails as a node without descriptors does.

        assertThatThrownBy(() -> ClientCertificates.require(files))
                .hasMessageContaining("cannot be used")
                .hasMessageNotContaining("remove");
    }

    @Test
    void isMadeAnewWhenItHasABadSector() throws IOException {
        TlsFiles first = start();
        String certificate = Files.readString(first.certificate());
        Files.delete(first.key());
        Files.createSymbolicLink(first.key(), Path.of("/proc/self/mem")); // Reading its first byte fails with EIO.

        TlsFiles second = start();

        assertThat(second.certificate()).content().isNotEqualTo(certificate);
        assertThat(second.key()).content().contains("PRIVATE KEY");
    }

    @Test
    void saysThatAFileIsGone() throws IOException {
        TlsFiles files = start();
        Files.delete(files.key());

        assertThatThrownBy(() -> ClientCertificates.require(files))
                .hasMessageContaining("there is no file or directory " + files.key());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00000000", "c328"})
    void isMadeAnewWithItsKeyWhenItIsDamaged(String content) throws IOException {
        TlsFiles first = start();
        String key = Files.readString(first.key());
        Files.write(first.certificate(), HexFormat.of().parseHex(content));

        TlsFiles second = start();

        assertThat(second.certificate()).content().contains("BEGIN CERTIFICATE");
        assertThat(second.key()).content().contains("PRIVATE KEY").isNotEqualTo(key);
    }
}
