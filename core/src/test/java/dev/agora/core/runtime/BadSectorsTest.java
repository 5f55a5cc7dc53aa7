package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader has failed, and the file is read again. */
class BadSectorsTest {
    @Test
    void tellsBadBytesFromLastingAndPassingErrors(@TempDir Path folder) throws IOException {
        // A directory can be opened, and each read of it fails.
        IOException refused = catchIOException(() -> Files.readAllBytes(folder));
        Path sound = Files.writeString(folder.resolve("sound"), "bytes");

        assertThat(BadSectors.haveCaused(new IOException("the checksum does not fit"), sound))
                .isFalse();
        assertThat(BadSectors.haveCaused(refused, folder)).isTrue();
        assertThatThrownBy(() -> BadSectors.haveCaused(refused, sound)).hasCause(refused);
    }
}
