package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.FlagChange;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.row.Flags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** After any changes, {@code Email/queryChanges} turns a client's old result into the new one. Few threads and dates make many ties. */
final class QueryChangesPropertyTest extends OnJmapNode {
    private static final List<String> FILTERS = List.of(
            "{}",
            "{'inMailbox':'m1'}",
            "{'inMailbox':'m1','notKeyword':'$seen'}",
            "{'inMailboxOtherThan':['m2']}",
            "{'text':'word1'}",
            "{'noneInThreadHaveKeyword':'$flagged'}");
    private static final List<String> SORTS = List.of(
            "[]",
            "[]",
            "[{'property':'size'}]",
            "[{'property':'hasKeyword','keyword':'$seen'}]",
            "[{'property':'someInThreadHaveKeyword','keyword':'$flagged'}]");

    private final Random random = new Random(1);

    @Test
    void leadsEachOldResultToTheNewOne() throws IOException {
        CachingClient client = new CachingClient(node);

        for (int round = 0; round < 20; round++) {
            String query = "'filter':%s,'sort':%s,'collapseThreads':%s,'calculateTotal':%s"
                    .formatted(FILTERS.get(round % FILTERS.size()), any(SORTS), round % 5 > 0, random.nextBoolean());
            for (int step = 0; step < 15; step++) {
                IntStream.range(0, random.nextInt(5)).forEach(_ -> change());
                client.assertFollowsQuery("Email", query);
            }
        }
    }

    private void change() {
        MailService imap = node.node.mail;
        MailboxId mailbox = new MailboxId(random.nextInt(1, 3));
        MailboxId other = new MailboxId(3 - mailbox.value());
        UidSet all = imap.content(node.account, mailbox).orElseThrow().uids();
        UidSet one = all.isEmpty() ? all : UidSet.of(any(all.toList()).value());
        FlagChange flag = new FlagChange(
                any(List.of(FlagMode.values())), Set.of(any(List.of(Flags.SEEN, Flags.FLAGGED, Flags.DELETED))));
        WriteResult<?> result = switch (all.size() < 6 ? 0 : random.nextInt(12)) {
            case 0 -> imap.append(node.account, mailbox, List.of(message()));
            case 1 -> imap.copy(node.account, mailbox, one, other);
            case 2 -> imap.move(node.account, mailbox, one, other);
            case 3 -> imap.expunge(node.account, mailbox, all);
            default -> imap.store(node.account, mailbox, one, flag, Optional.empty());
        };
        assertThat(result).isInstanceOf(WriteResult.Done.class);
    }

    private MailService.NewMail message() {
        String text = "References: <%d@x>\r\n\r\nword%d %s"
                .formatted(random.nextInt(5), random.nextInt(2), "x".repeat(random.nextInt(3)));
        return new MailService.NewMail(
                node.node.spool(text.getBytes(StandardCharsets.US_ASCII)),
                Set.of(),
                Instant.ofEpochMilli(600L * random.nextInt(4)));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
