package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.TlsFiles;
import dev.agora.core.config.load.ConfigLoader;
import dev.agora.core.config.load.LoadResult;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The self-signed certificate from one start to the next. */
class ClientTlsTest {
    @TempDir
    Path folder;

    private TlsFiles start() throws IOException {
        AgoraConfig config = ((LoadResult.Loaded)
                        ConfigLoader.load(List.of("--data.path=" + folder), Map.of(), folder, _ -> List.of()))
                .config();
        return ClientTls.files(config, WallClock.system(), RandomSource.secure());
    }

    @Test
    void staysTheSame() throws IOException {
        String first = Files.readString(start().certificate());

        assertThat(start().certificate()).hasContent(first);
    }

    @Test
    void isMadeAnewWithItsKeyWhenAPowerFailureLeftItEmpty() throws IOException {
        TlsFiles first = start();
        String key = Files.readString(first.key());
        Files.write(first.certificate(), new byte[0]);

        TlsFiles second = start();

        assertThat(second.certificate()).content().contains("BEGIN CERTIFICATE");
        assertThat(second.key()).content().contains("PRIVATE KEY").isNotEqualTo(key);
    }
}
