package dev.agora.core.mail.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Steps of an import that run at once. */
class SideBySideTest {
    @Test
    void throwsAFailureOnlyWhenTheOtherStepsHaveEnded() throws IOException {
        CompletableFuture<Void> begun = new CompletableFuture<Void>().orTimeout(1, TimeUnit.MINUTES);
        CompletableFuture<Boolean> late = new CompletableFuture<>();
        IOException failure = new IOException("no leader");
        SideBySide steps = new SideBySide();

        steps.add(() -> {
            begun.join();
            throw failure;
        });
        steps.add(() -> {
            begun.complete(null);
            late.completeOnTimeout(true, 200, TimeUnit.MILLISECONDS).join();
        });

        assertThatThrownBy(steps::close).isSameAs(failure);
        assertThat(late).isDone();
    }

    @Test
    void beginsNoStepOnceTheNodeStops() throws IOException {
        try (SideBySide steps = new SideBySide()) {
            Thread.currentThread().interrupt();

            assertThatThrownBy(() -> steps.add(() -> {})).hasMessage("the node stops");
        } finally {
            var _ = Thread.interrupted();
        }
    }
}
