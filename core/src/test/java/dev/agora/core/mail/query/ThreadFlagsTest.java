package dev.agora.core.mail.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.MessageRow;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.ThreadId;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.store.row.Flags;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The flags of a thread are counted once. */
class ThreadFlagsTest {
    private static final ThreadId THREAD = new ThreadId(1);

    @Test
    void answersAllQuestionsFromOneLookAtEachMessage() {
        AtomicInteger looks = new AtomicInteger();
        List<EmailObject> emails = List.of(email("$Muted", "\\Seen"), email("$muted"));
        ThreadFlags flags = new ThreadFlags(
                (_, visitor) -> emails.forEach(visitor.andThen(_ -> looks.incrementAndGet())),
                new Workspace(Allowance.UNBOUNDED));

        assertThat(flags.allHave(THREAD, "$MUTED")).isTrue();
        assertThat(flags.allHave(THREAD, "\\Seen")).isFalse();
        assertThat(flags.someHave(THREAD, "\\Seen")).isTrue();
        assertThat(flags.someHave(THREAD, "\\Flagged")).isFalse();
        assertThat(looks).hasValue(2);
    }

    private static EmailObject email(String... flags) {
        MessageRow.Source source = new MessageRow.Source(BlobId.of(new byte[32]), new byte[0]);
        return new EmailObject(
                new EmailId(1), THREAD, source, 1, Instant.EPOCH, Flags.of(List.of(flags)), new TreeSet<>());
    }
}
