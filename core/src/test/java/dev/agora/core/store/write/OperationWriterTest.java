package dev.agora.core.store.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who hears of a write to which the log gives no answer. */
class OperationWriterTest {
    private static final Command WRITE = new Command.PutSetting("key", new byte[] {1});

    private final List<String> told = new ArrayList<>();
    private SingleNodeMail node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder, Duration.ofMillis(100));
        node.writer.onCommitted(_ -> told.add("committed"));
        node.writer.onUnknown(() -> told.add("unknown"));
        node.log.outcomes.addAll(Collections.nCopies(1000, new CommitOutcome.Unknown<>("the leader is silent")));
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void tellsOfACommitThatOnlyTheReplicaShows() {
        assertThat(node.writer.commit(WRITE)).isInstanceOf(CommitOutcome.Committed.class);

        assertThat(told).containsExactly("committed");
        assertThat(node.log.failedWrites).hasValue(0);
    }

    @Test
    void asksAgainUnderTheSameIdWhileTheReplicaDoesNotShowTheWrite(@TempDir Path folder) {
        node.close();
        node = new SingleNodeMail(folder.resolve("patient"));
        node.log.outcomes.add(new CommitOutcome.Unknown<>("the leader is silent"));
        try (SingleNodeMail leader = new SingleNodeMail(folder.resolve("leader"))) {
            node.log.leaveBehind(leader.store);
            int before = node.log.entries.size();

            CommitOutcome<Applied> outcome = node.writer.commit(new Command.CreateAccount("bea@example.org", "hash"));

            assertThat(node.log.entries).hasSize(before + 2);
            assertThat(outcome)
                    .matches(
                            told -> told instanceof CommitOutcome.Committed<Applied>(Applied applied)
                                    && !(applied.result() instanceof OperationResult.Refused),
                            "has the first result");
        }
    }

    @Test
    void settlesOnlyWhenAWriteThatItGaveUpHasCommitted() {
        node.log.outcomes.clear();
        node.log.isStalled = true;
        assertThat(node.writer.commit(new Command.CreateAccount("bea@example.org", "hash")))
                .isInstanceOf(CommitOutcome.Unknown.class);
        assertThat(node.writer.settle()).as("settled while the entry waits").isFalse();

        node.log.isStalled = false;

        await().atMost(Duration.ofSeconds(30)).until(node.writer::settle);
        assertThat(node.store.read(MailReads::hasAccounts)).isTrue();
        assertThat(told).containsExactly("unknown");
    }

    @Test
    void settlesWithoutAnEntryWhenItGaveUpNothing() {
        await().atMost(Duration.ofSeconds(30)).until(node.writer::settle);

        assertThat(node.log.entries).isEmpty();
    }

    @Test
    void tellsOfAWriteThatItGivesUp(@TempDir Path folder) {
        try (SingleNodeMail leader = new SingleNodeMail(folder)) {
            node.log.leaveBehind(leader.store);

            assertThat(node.writer.commit(WRITE)).isInstanceOf(CommitOutcome.Unknown.class);
        }

        assertThat(told).containsExactly("unknown");
        assertThat(node.log.failedWrites).hasValue(1);
    }
}
