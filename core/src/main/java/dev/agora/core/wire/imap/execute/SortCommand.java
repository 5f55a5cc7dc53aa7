package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.index.SortIndex;
import dev.agora.core.mail.index.ThreadIndex;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.Envelope;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.Summary;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidNumbers;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.SortedRows;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.SearchKey;
import dev.agora.core.wire.imap.command.SortKey;
import dev.agora.core.wire.imap.content.Fingerprints;
import dev.agora.core.wire.imap.content.SortFields;
import dev.agora.core.wire.imap.content.Threading;
import dev.agora.core.wire.imap.encode.MailboxWriter;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/** SORT and THREAD (RFC 5256). */
final class SortCommand {
    private static final EncodedSummary NOTHING =
            new EncodedSummary(Summary.of(MessageBytes.of(new byte[0])).encode());

    private final Client client;
    private final SelectedMailbox mailbox;
    private final MessageSearch messages;
    private final MailboxWriter writer;

    SortCommand(Client client) {
        this.client = client;
        this.mailbox = client.selected();
        this.messages = new MessageSearch(client);
        this.writer = new MailboxWriter(client.out);
    }

    void sort(ImapCommand.Sort sort) {
        Optional<UidSet> found = messages.find(sort.tag(), sort.key(), WantedMatches.ALL);
        if (found.isPresent()) {
            // A key that is named again decides nothing.
            Set<SortKey.Field> named = EnumSet.noneOf(SortKey.Field.class);
            List<SortKey> keys =
                    sort.order().stream().filter(key -> named.add(key.field())).toList();
            SortIndex order = mailbox.indexes().order(keys, found.get(), uids -> read(uids, keys));
            // RFC 7162 §3.1.9.
            OptionalLong modSeq =
                    sort.key().has(SearchKey.ModSeq.class) ? mailbox.highestModSeq(found.get()) : OptionalLong.empty();
            ToIntFunction<Uid> numbers =
                    UidNumbers.of(mailbox.uids(), sort.uid() ? 0 : found.get().size());
            writer.sort(order.uids().map(uid -> sort.uid() ? uid : numbers.applyAsInt(new Uid(uid))), modSeq);
            messages.ok(sort.tag(), "SORT");
        }
    }

    /** See {@link SortIndex.Sorter}. */
    private int[] read(UidSet uids, List<SortKey> keys) {
        SortedRows rows = new SortedRows(client.workspace());
        mailbox.withContents(uids, message -> {
            keys.forEach(key -> addKey(rows, key, message));
            rows.end(message.row().uid().value());
        });
        int[] order = rows.order();
        Arrays.setAll(order, place -> (int) rows.fromEnd(order[place], 0));
        return order;
    }

    void threads(ImapCommand.Threads threads) {
        Optional<UidSet> found = messages.find(threads.tag(), threads.key(), WantedMatches.ALL);
        if (found.isPresent()) {
            Threading threading = new Threading(threads.algorithm(), client.workspace());
            mailbox.indexes()
                    .threads(
                            found.get(),
                            client.services.sources().random()::nextLong,
                            this::read,
                            message -> threading.add(number(message.uid(), threads.uid()), message));
            writer.threads(threading.threads());
            messages.ok(threads.tag(), "THREAD");
        }
    }

    /** See {@link ThreadIndex.Reader}. */
    private void read(UidSet uids, long salt, Consumer<ThreadIndex.Entry> visitor) {
        Fingerprints prints = new Fingerprints(salt);
        mailbox.withContents(
                uids, message -> visitor.accept(prints.of(message.row().uid(), fields(message))));
    }

    private static SortFields fields(LazyMessage message) {
        return SortFields.of(
                message.summary().get().orElse(NOTHING), message.row().internalDate());
    }

    private long number(Uid uid, boolean byUid) {
        return byUid ? uid.value() : mailbox.view().numberOf(uid);
    }

    private static void addKey(SortedRows rows, SortKey key, LazyMessage message) {
        Instant arrival = message.row().internalDate();
        boolean isReversed = key.reverse();
        switch (key.field()) {
            case ARRIVAL -> rows.number(arrival.getEpochSecond(), isReversed);
            case DATE -> rows.number(SortFields.sent(envelope(message), arrival).getEpochSecond(), isReversed);
            case SIZE -> rows.number(message.row().octets(), isReversed);
            case SUBJECT -> rows.text(SortFields.subject(envelope(message)), isReversed);
            case FROM ->
                rows.text(SortFields.mailbox(envelope(message).participants().from()), isReversed);
            case TO ->
                rows.text(SortFields.mailbox(envelope(message).participants().to()), isReversed);
            case CC ->
                rows.text(SortFields.mailbox(envelope(message).participants().cc()), isReversed);
        }
    }

    private static Envelope envelope(LazyMessage message) {
        return message.summary().get().orElse(NOTHING).envelope();
    }
}
