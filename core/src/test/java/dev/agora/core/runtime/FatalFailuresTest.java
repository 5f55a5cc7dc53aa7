package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Which failures end a node. The faults {@code threads-refused} and {@code classes-refused} show that it ends. */
class FatalFailuresTest {
    private static final String OWN = Lane.class.getName();

    @Test
    void findsARefusedThreadAmongTheCauses() {
        Throwable refused = new OutOfMemoryError("unable to create native thread: possibly out of memory");

        assertThat(FatalFailures.reason(new CompletionException(refused)))
                .get()
                .asString()
                .contains("TasksMax");
        assertThat(FatalFailures.reason(new OutOfMemoryError("Cannot reserve direct buffer memory")))
                .isEmpty();
    }

    @Test
    void namesAnOwnClassThatCouldNotBeRead() {
        assertThat(reasonOf(new ClassNotFoundException(OWN))).get().asString().contains("own class " + OWN);
    }

    @Test
    void goesOnWithoutAClassThatNoJarHas() {
        assertThat(reasonOf(catchThrowable(() -> Class.forName("org.example.Absent"))))
                .isEmpty();
    }

    @Test
    void goesOnWhenAPlugInLacksOneOfTheNodesClasses() throws IOException {
        try (URLClassLoader plugin = new URLClassLoader(new URL[0], ClassLoader.getPlatformClassLoader())) {
            assertThat(reasonOf(catchThrowable(() -> plugin.loadClass(OWN)))).isEmpty();
        }
    }

    @Test
    void goesOnWhenCausesFormACircle() {
        Throwable first = new IllegalStateException();
        first.initCause(new IOException(first));

        assertThat(FatalFailures.reason(first)).isEmpty();
    }

    private static Optional<String> reasonOf(Throwable missing) {
        return FatalFailures.reason(new NoClassDefFoundError().initCause(missing));
    }
}
