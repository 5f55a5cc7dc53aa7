package dev.agora.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agora.core.model.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The directory of a node that ran at the first address, and which starts of it a lost id forbids. */
class RefusedCopyTest {
    private static final HostPort FIRST = new HostPort("192.0.2.1", 7911);
    private static final HostPort SECOND = new HostPort("192.0.2.2", 7911);

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void ranAtTheFirst() {
        new LastVoters(directory, FIRST).keep(List.of(FIRST));
    }

    @Test
    void keepsACopyOutUntilItHasAnotherAddress() throws IOException {
        new RefusedCopy(directory, SECOND).note(SECOND, Optional.of(FIRST));

        assertThatIOException()
                .isThrownBy(() -> new RefusedCopy(directory, SECOND))
                .withMessageContaining("refused-copy");
        var _ = new RefusedCopy(directory, new HostPort("192.0.2.3", 7911));
        assertThat(directory.resolve("refused-copy")).doesNotExist();
    }

    @Test
    void keepsACopyOutThatAdvertisesTheAddressOfItsOriginal() throws IOException {
        new RefusedCopy(directory, FIRST).note(FIRST, Optional.of(FIRST));

        assertThatIOException().isThrownBy(() -> new RefusedCopy(directory, FIRST));
    }

    @Test
    void notesNeitherTheOriginalNorANodeThatHasOnlyMoved() throws IOException {
        new RefusedCopy(directory, FIRST).note(FIRST, Optional.of(SECOND));
        assertThat(directory.resolve("refused-copy")).doesNotExist();

        new RefusedCopy(directory, SECOND).note(SECOND, Optional.empty());
        new RefusedCopy(directory, SECOND).note(SECOND, Optional.of(new HostPort("192.0.2.9", 7911)));
        assertThat(directory.resolve("refused-copy")).doesNotExist();
    }
}
