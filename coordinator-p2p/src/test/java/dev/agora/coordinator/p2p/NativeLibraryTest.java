package dev.agora.coordinator.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.spi.CoordinatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Extraction and its refusals. */
class NativeLibraryTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Test
    void aFileThatIsMissingIsAConfigErrorWithTheRemedy() {
        assertThatThrownBy(() -> NativeLibrary.bind(folder.resolve("none.so")))
                .isInstanceOfSatisfying(
                        CoordinatorException.class,
                        e -> assertThat(e.kind()).isEqualTo(CoordinatorException.Kind.CONFIG))
                .hasMessageContainingAll(
                        NativeLibrary.platform(), "none.so", "-Dagora.zenoh.library=", "src/main/rust/build");
    }

    @Test
    void aFileThatIsNoLibraryIsAConfigErrorNamingIt() throws IOException {
        Path file = Files.writeString(folder.resolve("text.so"), "no library");
        assertThatThrownBy(() -> NativeLibrary.bind(file))
                .isInstanceOf(CoordinatorException.class)
                .hasMessageContainingAll("text.so", "glibc", "noexec");
    }

    @Test
    void aPlatformWithoutALibraryIsAConfigErrorWithTheRemedy() {
        assertThatThrownBy(() -> NativeLibrary.carried("/META-INF/native/toaster/libagora_zenoh.so", ""))
                .isInstanceOf(CoordinatorException.class)
                .hasMessageContainingAll("carries no library", "src/main/rust/build");
    }

    @Test
    void theLibraryOfTheJarLeavesNoFile() throws IOException {
        List<Path> before = extracted();
        assertThat(NativeLibrary.carried(NativeLibrary.resource(), "")).isNotNull();
        await().until(() -> before.containsAll(extracted())); // other processes may load theirs just now
    }

    @Test
    void passesOverACopyThatDiffersFromTheJars() throws IOException {
        Files.writeString(folder.resolve(Path.of(NativeLibrary.resource()).getFileName()), "an older one");

        assertThat(NativeLibrary.carried(NativeLibrary.resource(), folder.toString()))
                .isNotNull();
    }

    private static List<Path> extracted() throws IOException {
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            return files.filter(file -> file.getFileName().toString().startsWith("agora-zenoh"))
                    .toList();
        }
    }
}
