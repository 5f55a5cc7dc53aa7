package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MessageRow;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.Envelope;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.Summary;
import dev.agora.core.model.UidSet;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.SearchKey;
import dev.agora.core.wire.imap.command.SortKey;
import dev.agora.core.wire.imap.content.SortFields;
import dev.agora.core.wire.imap.content.ThreadNode;
import dev.agora.core.wire.imap.content.Threading;
import dev.agora.core.wire.imap.encode.MailboxWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** SORT and THREAD (RFC 5256). */
final class SortCommand {
    private static final Summary NOTHING = Summary.of(MessageBytes.of(new byte[0]));

    private final SelectedMailbox mailbox;
    private final MessageSearch messages;
    private final MailboxWriter writer;

    SortCommand(Client client) {
        this.mailbox = client.selected();
        this.messages = new MessageSearch(client);
        this.writer = new MailboxWriter(client.out);
    }

    void sort(ImapCommand.Sort sort) {

        Optional<UidSet> found = messages.find(sort.tag(), sort.key());
        if (found.isPresent()) {
            // A key that is named again decides nothing.
            Set<SortKey.Field> named = EnumSet.noneOf(SortKey.Field.class);
            List<SortKey> keys =
                    sort.order().stream().filter(key -> named.add(key.field())).toList();
            boolean isByContent =
                    !EnumSet.of(SortKey.Field.ARRIVAL, SortKey.Field.SIZE).containsAll(named);
            List<Compared> all = new ArrayList<>();
            mailbox.withSummaries(found.get(), (row, summary) -> {
                Optional<Envelope> envelope =
                        isByContent ? summary.get().map(EncodedSummary::envelope) : Optional.empty();
                all.add(new Compared(number(row, sort.uid()), values(row, envelope.orElse(NOTHING.envelope()), keys)));
            });
            // RFC 7162 §3.1.9.
            OptionalLong modSeq =
                    SearchKey.asksModSeq(sort.key()) ? mailbox.highestModSeq(found.get()) : OptionalLong.empty();
            writer.sort(all.stream().sorted(order(keys)).map(Compared::number).toList(), modSeq);
            messages.ok(sort.tag(), "SORT");
        }
    }

    void threads(ImapCommand.Threads threads) {
        Optional<UidSet> found = messages.find(threads.tag(), threads.key());
        if (found.isPresent()) {
            List<ThreadNode.Member> all = new ArrayList<>();
            mailbox.withSummaries(
                    found.get(),
                    (row, summary) -> all.add(new ThreadNode.Member(
                            number(row, threads.uid()),
                            SortFields.of(
                                    summary.get().map(EncodedSummary::decode).orElse(NOTHING), row.internalDate()))));
            writer.threads(Threading.of(threads.algorithm(), all));
            messages.ok(threads.tag(), "THREAD");
        }
    }

    /** A message as the command names it, with its value for each key. A whole mailbox of them is in memory, so they hold no more. */
    private record Compared(long number, List<Value> values) {}

    /** A sort key's value: a number or a text. The unused field is the same for all messages. */
    private record Value(long number, String text) implements Comparable<Value> {
        @Override
        public int compareTo(Value other) {
            return number == other.number ? text.compareTo(other.text) : Long.compare(number, other.number);
        }
    }

    private long number(MessageRow row, boolean byUid) {
        return byUid ? row.uid().value() : mailbox.view().numberOf(row.uid());
    }

    private static List<Value> values(MessageRow row, Envelope envelope, List<SortKey> keys) {
        Value[] values = new Value[keys.size()];
        Arrays.setAll(values, index -> value(keys.get(index).field(), row, envelope));
        return List.of(values);
    }

    private static Value value(SortKey.Field field, MessageRow row, Envelope envelope) {
        return switch (field) {
            case ARRIVAL -> new Value(row.internalDate().toEpochMilli(), "");
            case DATE -> new Value(SortFields.sent(envelope, row.internalDate()).toEpochMilli(), "");
            case SIZE -> new Value(row.octets(), "");
            case SUBJECT -> new Value(0, SortFields.subject(envelope));
            case FROM -> new Value(0, SortFields.mailbox(envelope.participants().from()));
            case TO -> new Value(0, SortFields.mailbox(envelope.participants().to()));
            case CC -> new Value(0, SortFields.mailbox(envelope.participants().cc()));
        };
    }

    /** By all keys in their turn, then as the mailbox has them. */
    private static Comparator<Compared> order(List<SortKey> keys) {
        return (one, other) -> {
            for (int index = 0; index < keys.size(); index++) {
                int order = one.values.get(index).compareTo(other.values.get(index));
                if (order != 0) {
                    return keys.get(index).reverse() ? -order : order;
                }
            }
            return Long.compare(one.number, other.number);
        };
    }
}
