package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.FlagChange;
import dev.agora.core.mail.MailboxContent;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client learns of more changes than one read of the store gives. */
final class CatchingUpTest extends OneImapNode {
    private static final int MESSAGES = 4000;

    private MailboxId inbox;

    @BeforeEach
    void fill() {
        node.write(new Command.SetQuota("anna", 0));
        node.fill(account, MESSAGES, number -> "Subject: " + number + "\r\n\r\n");
        inbox = node.inbox(account).id();
    }

    @Test
    void readsEachExpungeOnce() throws IOException {
        try (Socket socket = connect()) {
            ask(socket, "a LOGIN anna secret\r\nb SELECT INBOX", "Selected\r\n");
            flag(UidSet.range(1, MESSAGES / 2), "\\Seen");
            expunge(UidSet.range(MESSAGES / 2 + 1, MESSAGES));
            node.counted.takeRows();

            List<String> told = ask(socket, "c NOOP", "completed\r\n").lines().toList();

            assertThat(told).filteredOn(line -> line.endsWith(" EXPUNGE")).hasSize(MESSAGES / 2);
            assertThat(told).filteredOn(line -> line.contains(" FETCH ")).hasSize(MESSAGES / 2);
            assertThat(node.counted.takeRows()).isLessThan(4L * MESSAGES);
        }
    }

    /** RFC 7162 §6: the client goes on from the highest MODSEQ that it saw, and would never hear of the expunge. */
    @Test
    void holdsBackAResynchronisationThatWasOvertaken() throws IOException {
        MailboxInfo before = node.inbox(account);
        node.counted.afterRead = result -> {
            if (result instanceof Optional<?> found && found.orElse(null) instanceof MailboxContent) {
                node.counted.afterRead = _ -> {};
                expunge(UidSet.of(5));
                flag(UidSet.of(MESSAGES), "\\Flagged");
            }
        };

        try (Socket socket = connect()) {
            String select = "c SELECT INBOX (QRESYNC (" + before.uidValidity() + " 1))";
            String told = ask(socket, "a LOGIN anna secret\r\nb ENABLE QRESYNC\r\n" + select, "Selected\r\n");

            assertThat(told.substring(told.lastIndexOf(" FETCH ")))
                    .contains(
                            "\\Flagged",
                            "[HIGHESTMODSEQ " + before.highestModSeq().value() + "]");
        }
    }

    @Test
    void endsTheSessionWhenItsMailboxGetsANewUidValidity() throws IOException {
        node.useLatestFormat();
        try (Socket socket = connect()) {
            ask(socket, "a LOGIN anna secret\r\nb SELECT INBOX\r\nc IDLE", "\n+ ");

            node.write(new Command.RaiseUidValidity(
                    account, inbox, node.inbox(account).uidValidity()));

            assertThat(readUntil(socket, "UIDVALIDITY")).contains("* BYE ");
        }
    }

    @Test
    void tellsAllToAClientWhoseLastChangeANewEpochHasLost() throws IOException {
        long kept = node.store.applied(account).value();
        node.store.beginEpoch(7, Instant.EPOCH);
        flag(UidSet.of(1), "\\Flagged");
        String select = "c SELECT INBOX (QRESYNC (" + node.inbox(account).uidValidity() + " %d 1:2,4001))";
        String fetch = "d UID FETCH 1:2,4001 FLAGS (CHANGEDSINCE " + (kept + 1) + " VANISHED)";
        try (Socket socket = connect()) {
            ask(socket, "a LOGIN anna secret\r\nb ENABLE QRESYNC", "b OK");

            assertThat(ask(socket, select.formatted(kept), "c OK"))
                    .contains("* 1 FETCH")
                    .doesNotContain("* 2 FETCH", "VANISHED");
            assertThat(ask(socket, select.formatted(kept + 1), "c OK"))
                    .contains("* 2 FETCH", "VANISHED (EARLIER) 4001");
            assertThat(ask(socket, fetch, "d OK")).contains("* 2 FETCH", "VANISHED (EARLIER) 4001");
        }
    }

    @Test
    void deletesNothingByOldUidsAfterNotifyNone() throws IOException {
        node.useLatestFormat();
        try (Socket socket = connect()) {
            ask(socket, "a LOGIN anna secret\r\nb SELECT INBOX\r\nc NOTIFY NONE", "c OK");

            node.write(new Command.RaiseUidValidity(
                    account, inbox, node.inbox(account).uidValidity()));

            assertThat(ask(socket, "d UID STORE 1 +FLAGS (\\Deleted)", "UIDVALIDITY"))
                    .contains("* BYE ")
                    .doesNotContain("FETCH");
        }
    }

    private void flag(UidSet uids, String flag) {
        assertThat(node.mail.store(account, inbox, uids, new FlagChange(FlagMode.ADD, Set.of(flag)), Optional.empty()))
                .isInstanceOf(WriteResult.Done.class);
    }

    private void expunge(UidSet uids) {
        flag(uids, "\\Deleted");
        assertThat(node.mail.expunge(account, inbox, uids)).isInstanceOf(WriteResult.Done.class);
    }
}
