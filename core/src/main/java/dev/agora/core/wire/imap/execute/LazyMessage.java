package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.MessageRow;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.model.AccountId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A message whose summary and bytes are read when they are asked for. The summary of a message that is gone is empty. Confined to one command. */
record LazyMessage(MessageRow row, Supplier<Optional<EncodedSummary>> summary, Supplier<MessageRead> bytes) {
    /** Messages that share their reads, if they are asked in this order. */
    static List<LazyMessage> of(MailService mail, AccountId account, List<MessageRow> rows) {
        var summaries = mail.summaries(account, rows);
        var bytes = mail.bytes(rows);
        return IntStream.range(0, rows.size())
                .mapToObj(index -> new LazyMessage(rows.get(index), () -> summaries.get(index), () -> bytes.get(index)))
                .toList();
    }
}
