package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

/** What an operator reads of a failure. */
class CausesTest {
    @Test
    void namesTheUserWhoMayNotUseAFile() {
        assertThat(Causes.words(new AccessDeniedException("/data/raft")))
                .startsWith("permission denied: /data/raft")
                .contains("runs as " + PosixProcess.userName());
    }

    @Test
    void looksIntoAWrapperThatHasNoWordsOfItsOwn() {
        IOException gone = new NoSuchFileException("/data/epoch");

        assertThat(Causes.words(new UncheckedIOException(gone))).isEqualTo("there is no file or directory /data/epoch");
        assertThat(Causes.words(new UncheckedIOException("no epoch", gone))).isEqualTo("no epoch");
    }

    @Test
    void keepsTheReasonThatTheSystemGave() {
        assertThat(Causes.words(new FileSystemException("/data", null, "Too many open files")))
                .isEqualTo("/data: Too many open files");
    }

    @Test
    void namesTheClassOfAFailureWithoutAMessage() {
        assertThat(Causes.words(new IOException())).isEqualTo("java.io.IOException");
    }
}
