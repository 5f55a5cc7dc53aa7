package dev.agora.core.store.row;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.Uid;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a message says of itself in a mailbox. */
class StoredEmailTest {
    private static final MailboxId INBOX = new MailboxId(1);

    /** Dovecot's ImapTest: a client that still numbered an expunged message saw its MODSEQ drop. */
    @Test
    void keepsItsModSeqWhenItHasLeftTheMailbox() {
        StoredEmail marked = new StoredEmail(
                new EmailId(1),
                new ThreadId(1),
                new StoredEmail.Content(BlobId.of(new byte[32]), new byte[0], 1, Instant.EPOCH),
                Flags.of(List.of()),
                new StoredEmail.Changes(new Position(1), new Position(1), new Position(9), new Position(2), 0),
                new TreeMap<>(
                        Map.of(INBOX, new StoredEmail.Membership(new Uid(1), true, new Position(9), Instant.EPOCH))));

        assertThat(marked.modSeq(INBOX)).isEqualTo(new Position(9));
        assertThat(marked.without(INBOX).modSeq(INBOX)).isEqualTo(new Position(9));
    }
}
