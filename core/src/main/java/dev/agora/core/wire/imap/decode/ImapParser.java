package dev.agora.core.wire.imap.decode;

import dev.agora.core.mail.FlagChange;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.LinearText;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.MessageSet;
import dev.agora.core.wire.imap.command.Octets;
import dev.agora.core.wire.imap.decode.ParseResult.ParseFailure;
import dev.agora.core.wire.imap.decode.ParseResult.ParseRefusal;
import dev.agora.core.wire.imap.decode.ParseResult.Parsed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads commands (RFC 9051 §9, RFC 3501 §9). Never throws for what a client sent; safe for all threads. */
public final class ImapParser {
    private static final int MOST_ID_FIELDS = 30;

    private final Tokens tokens;
    private final String tag;

    private ImapParser(Tokens tokens, String tag) {
        this.tokens = tokens;
        this.tag = tag;
    }

    /**
     * Reads one command.
     *
     * @param utf8 whether mailbox names are UTF-8, after ENABLE IMAP4rev2 or UTF8=ACCEPT; else those in US-ASCII are modified UTF-7
     */
    public static ParseResult parse(RawCommand raw, boolean utf8) {
        Tokens tokens = new Tokens(raw, utf8);
        String tag = "*";
        try {
            String read = tokens.tag();
            tokens.space();
            tag = read;
            return new Parsed(new ImapParser(tokens, tag).command());
        } catch (BadSyntax bad) {
            String text = String.valueOf(bad.getMessage());
            return bad.isRefusal() ? new ParseRefusal(tag, text, tokens.stake()) : new ParseFailure(tag, text);
        }
    }

    private ImapCommand command() throws BadSyntax {
        String name = tokens.word();
        ImapCommand command = bare(name);
        if (command == null) {
            Tokens.Item<ImapCommand> arguments = argued(name);
            if (!tokens.skip(' ')) {
                throw new BadSyntax(name + " needs arguments");
            }
            command = arguments.read();
        }
        tokens.end();
        return command;
    }

    private @Nullable ImapCommand bare(String name) {
        return switch (name) {
            case "CAPABILITY" -> new ImapCommand.Capability(tag);
            case "NOOP" -> new ImapCommand.Noop(tag);
            case "LOGOUT" -> new ImapCommand.Logout(tag);
            case "STARTTLS" -> new ImapCommand.StartTls(tag);
            case "NAMESPACE" -> new ImapCommand.Namespace(tag);
            case "CHECK" -> new ImapCommand.Check(tag);
            case "CLOSE" -> new ImapCommand.Close(tag);
            case "UNSELECT" -> new ImapCommand.Unselect(tag);
            case "EXPUNGE" -> new ImapCommand.Expunge(tag, Optional.empty());
            case "IDLE" -> new ImapCommand.Idle(tag);
            default -> null;
        };
    }

    /** What reads the arguments of a command. @throws BadSyntax when there is no such command */
    private Tokens.Item<ImapCommand> argued(String name) throws BadSyntax {
        return switch (name) {
            case "AUTHENTICATE" -> this::authenticate;
            case "LOGIN" -> this::login;
            case "ENABLE" -> this::enable;
            case "GETQUOTA" -> () -> new ImapCommand.GetQuota(tag, tokens.text());
            case "GETQUOTAROOT" -> () -> new ImapCommand.GetQuotaRoot(tag, tokens.mailbox());
            case "COMPRESS" -> () -> new ImapCommand.Compress(tag, tokens.word());
            case "ID" -> this::id;
            case "SELECT" -> () -> MailboxRead.select(tag, false, tokens);
            case "EXAMINE" -> () -> MailboxRead.select(tag, true, tokens);
            case "CREATE" -> () -> MailboxRead.create(tag, tokens);
            case "DELETE" -> () -> new ImapCommand.Delete(tag, tokens.mailbox());
            case "RENAME" -> this::rename;
            case "SUBSCRIBE" -> () -> new ImapCommand.Subscribe(tag, tokens.mailbox());
            case "UNSUBSCRIBE" -> () -> new ImapCommand.Unsubscribe(tag, tokens.mailbox());
            case "LIST" -> () -> MailboxRead.list(tag, tokens);
            case "LSUB" -> this::lsub;
            case "STATUS" -> () -> MailboxRead.status(tag, tokens);
            case "APPEND" -> () -> AppendRead.append(tag, tokens);
            case "GETMETADATA" -> () -> MetadataRead.get(tag, tokens);
            case "SETMETADATA" -> () -> MetadataRead.set(tag, tokens);
            case "NOTIFY" -> () -> NotifyRead.notify(tag, tokens);
            case "UID" -> this::uid;
            default -> messages(name, false);
        };
    }

    private ImapCommand uid() throws BadSyntax {
        String name = tokens.word();
        tokens.space();
        return name.equals("EXPUNGE")
                ? new ImapCommand.Expunge(tag, Optional.of(tokens.messageSet()))
                : messages(name, true).read();
    }

    private Tokens.Item<ImapCommand> messages(String name, boolean uid) throws BadSyntax {
        return switch (name) {
            case "SEARCH" -> () -> SearchRead.search(tag, uid, tokens);
            case "SORT" -> () -> SearchRead.sort(tag, uid, tokens);
            case "THREAD" -> () -> SearchRead.thread(tag, uid, tokens);
            case "FETCH" -> () -> FetchRead.fetch(tag, uid, tokens);
            case "STORE" -> () -> store(uid);
            case "REPLACE" -> () -> AppendRead.replace(tag, uid, tokens);
            case "COPY" -> () -> new ImapCommand.Copy(tag, uid, set(), tokens.mailbox());
            case "MOVE" -> () -> new ImapCommand.Move(tag, uid, set(), tokens.mailbox());
            default -> throw new BadSyntax("Unknown command");
        };
    }

    private MessageSet set() throws BadSyntax {
        MessageSet set = tokens.messageSet();
        tokens.space();
        return set;
    }

    private ImapCommand authenticate() throws BadSyntax {
        String mechanism = tokens.word();
        if (!tokens.skip(' ') || tokens.peek() < 0) {
            return new ImapCommand.Authenticate(tag, mechanism, Optional.empty());
        }
        String base64 = tokens.atom();
        try {
            byte[] response =
                    base64.equals("=") ? new byte[0] : Base64.getDecoder().decode(base64);
            return new ImapCommand.Authenticate(tag, mechanism, Optional.of(Octets.owning(response)));
        } catch (IllegalArgumentException notBase64) {
            throw new BadSyntax("Initial response is not base64");
        }
    }

    private ImapCommand login() throws BadSyntax {
        String user = DecodedText.ofLogin(tokens.astring());
        tokens.space();
        return new ImapCommand.Login(tag, user, DecodedText.ofLogin(tokens.astring()));
    }

    private ImapCommand enable() throws BadSyntax {
        List<String> names = new ArrayList<>();
        do {
            names.add(tokens.word());
        } while (tokens.skip(' ') && tokens.peek() >= 0);
        return new ImapCommand.Enable(tag, names);
    }

    private ImapCommand id() throws BadSyntax {
        if (tokens.peek() != '(') {
            tokens.expectWord("NIL", "ID takes a list or NIL");
            return new ImapCommand.Id(tag, false);
        }
        List<String> fields = tokens.list(this::idField);
        if (fields.size() > MOST_ID_FIELDS) {
            throw new BadSyntax("ID takes at most " + MOST_ID_FIELDS + " fields");
        }
        return new ImapCommand.Id(tag, fields.contains("name"));
    }

    /** Passes over a field, and returns its name in lower case. */
    private String idField() throws BadSyntax {
        String name = LinearText.lower(new String(tokens.string(), StandardCharsets.ISO_8859_1));
        tokens.space();
        tokens.astring();
        return name;
    }

    private ImapCommand rename() throws BadSyntax {
        String from = tokens.mailbox();
        tokens.space();
        return new ImapCommand.Rename(tag, from, tokens.mailbox());
    }

    private ImapCommand lsub() throws BadSyntax {
        String reference = tokens.mailbox();
        tokens.space();
        return new ImapCommand.Lsub(tag, reference, tokens.listPattern());
    }

    private ImapCommand store(boolean uid) throws BadSyntax {
        MessageSet set = set();
        OptionalLong unchangedSince = OptionalLong.empty();
        if (tokens.skip('(')) {
            tokens.expectWord("UNCHANGEDSINCE", "Unknown STORE modifier");
            tokens.space();
            unchangedSince = OptionalLong.of(tokens.number(Long.MAX_VALUE));
            tokens.expect(')');
            tokens.space();
        }
        FlagMode mode = tokens.skip('+') ? FlagMode.ADD : tokens.skip('-') ? FlagMode.REMOVE : FlagMode.REPLACE;
        String item = tokens.word();
        boolean silent = item.equals("FLAGS.SILENT");
        if (!silent && !item.equals("FLAGS")) {
            throw new BadSyntax("STORE changes FLAGS");
        }
        tokens.space();
        FlagChange change = new FlagChange(mode, Flags.listOrBare(tokens));
        return new ImapCommand.Store(tag, uid, set, change, silent, unchangedSince);
    }
}
