package dev.agora.core.mail.importing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.OperationId;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.runtime.Folders;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two histories of one cluster have both taken mail, and clients may have seen either. */
class UidClashesTest {
    private static final String ANN = "ann@example.org";

    @TempDir
    private Path home = Path.of("");

    private SingleNodeMail kept;
    private History common;
    private AccountId ann;

    @BeforeEach
    void bothHaveOneMail() throws IOException {
        try (SingleNodeMail old = openOld()) {
            old.useLatestFormat();
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.deliver(ANN, "common");
        }
        Folders.copy(home.resolve("old"), home.resolve("kept"));
        kept = new SingleNodeMail(home.resolve("kept"));
        common = kept.store.history();
        ann = kept.store.read(reads -> reads.account(ANN)).orElseThrow().id();
    }

    @AfterEach
    void stop() {
        kept.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void raisesTheValidityOnceWhereAUidNamesOtherMailOrWill(int takenHere) throws IOException {
        try (SingleNodeMail old = openOld()) {
            old.deliver(ANN, "only there");
        }
        IntStream.range(0, takenHere).forEach(number -> kept.deliver(ANN, "only here " + number));
        long inbox = validity("INBOX");
        long archive = validity("Archive");

        run();
        long raised = validity("INBOX");
        run();

        assertThat(validity("INBOX")).isEqualTo(raised).isGreaterThan(inbox);
        assertThat(validity("Archive")).isEqualTo(archive);
        assertThat(kept.inbox(ann).messages()).isEqualTo(2 + takenHere);
    }

    @Test
    void keepsTheValidityWhenALaterEpochHasSkippedTheUidsOfAWeekOldCopy() throws IOException {
        Instant later = WallClock.system().instant().plus(Duration.ofDays(7));
        try (SingleNodeMail old = openOld()) {
            old.store.beginEpoch(7, later);
            old.deliver(ANN, "only there");
        }
        Operation any = new Operation(new OperationId(1, 1), later, new Command.SetQuota(ANN, 0));
        assertThat(kept.log.submit(CommandCodec.encode(new Entry(later, List.of(any)))))
                .isCompleted();
        kept.store.beginEpoch(8, later.plusSeconds(60));
        long before = validity("INBOX");

        run();

        assertThat(validity("INBOX")).isEqualTo(before);
    }

    @Test
    void comparesNoUidsOnceAnEarlierTryHasAppliedTheLog() throws IOException {
        Path log = Files.createDirectories(home.resolve("old/raft/group"));
        try (SingleNodeMail old = openOld()) {
            var _ = new UnusedReplica(home.resolve("old"), new ClusterId(1, 2), Optional.of(log)).applyLog(old.store);
            old.deliver(ANN, "never committed");
        }
        long before = validity("INBOX");

        run();

        assertThat(validity("INBOX")).isEqualTo(before);
    }

    private SingleNodeMail openOld() {
        return new SingleNodeMail(home.resolve("old"));
    }

    private long validity(String mailbox) {
        return kept.mail.mailbox(ann, mailbox).orElseThrow().uidValidity();
    }

    private void run() throws IOException {
        UnusedReplica old = new UnusedReplica(home.resolve("old"), new ClusterId(1, 2), Optional.empty());
        var _ = new DirectoryImport(kept.importTarget(), Progress.NONE).run(old, Optional.of(common));
    }
}
