package dev.agora.core.wire.imap.decode;

import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.MessageSet;
import dev.agora.core.wire.imap.command.NewMessage;
import dev.agora.core.wire.imap.command.Octets;
import dev.agora.core.wire.imap.command.SequenceSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the arguments of APPEND (RFC 9051 §6.3.12) with one message or several (RFC 3502), and of REPLACE. */
final class AppendRead {
    private AppendRead() {}

    static ImapCommand append(String tag, Tokens tokens) throws BadSyntax {
        String mailbox = tokens.mailbox();
        tokens.space();
        List<NewMessage> messages = new ArrayList<>();
        do {
            messages.add(message(tokens));
        } while (tokens.skip(' ') && (tokens.peek() >= 0 || tokens.isLiteral()));
        return new ImapCommand.Append(tag, mailbox, messages);
    }

    /** RFC 8508 §5: one message by its number or UID, then what APPEND takes. */
    static ImapCommand replace(String tag, boolean uid, Tokens tokens) throws BadSyntax {
        long number = SequenceRead.end(tokens);
        tokens.space();
        String mailbox = tokens.mailbox();
        tokens.space();
        return new ImapCommand.Replace(
                tag, uid, new MessageSet.Named(SequenceSet.of(number)), mailbox, message(tokens));
    }

    private static NewMessage message(Tokens tokens) throws BadSyntax {
        Set<String> flags = Set.of();
        if (tokens.peek() == '(') {
            flags = Flags.list(tokens);
            tokens.space();
        }
        Optional<Instant> date = Optional.empty();
        if (tokens.peek() == '"') {
            date = Optional.of(Dates.dateTime(tokens));
            tokens.space();
        }
        return new NewMessage(flags, date, octets(tokens));
    }

    /** A literal, a literal8, or the latter in {@code UTF8 ()} (RFC 6855 §4). */
    private static Octets octets(Tokens tokens) throws BadSyntax {
        boolean isWrapped = tokens.skip("UTF8 (");
        var _ = tokens.skip('~');
        Octets message = tokens.message();
        if (isWrapped) {
            tokens.expect(')');
        }
        return message;
    }
}
