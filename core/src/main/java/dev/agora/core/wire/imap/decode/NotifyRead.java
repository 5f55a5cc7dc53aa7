package dev.agora.core.wire.imap.decode;

import dev.agora.core.wire.imap.command.EventGroup;
import dev.agora.core.wire.imap.command.EventGroup.Scope;
import dev.agora.core.wire.imap.command.FetchItem;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.MailEvent;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Reads the arguments of NOTIFY (RFC 5465 §8). */
final class NotifyRead {
    private static final int MOST_GROUPS = 16;
    private static final int MOST_NAMES = 256;

    private final Tokens tokens;

    private NotifyRead(Tokens tokens) {
        this.tokens = tokens;
    }

    static ImapCommand notify(String tag, Tokens tokens) throws BadSyntax {
        String word = tokens.word();
        if (word.equals("NONE")) {
            return new ImapCommand.Notify(tag, false, List.of());
        }
        if (!word.equals("SET")) {
            throw new BadSyntax("NOTIFY takes SET or NONE");
        }
        boolean status = tokens.skip(" STATUS");
        List<EventGroup> groups = new ArrayList<>();
        while (tokens.skip(' ') && tokens.peek() == '(') {
            groups.add(new NotifyRead(tokens).group());
        }
        long ofSelected = groups.stream()
                .filter(group -> group.scope() instanceof Scope.Selected)
                .count();
        if (groups.isEmpty() || groups.size() > MOST_GROUPS || ofSelected > 1) {
            throw new BadSyntax("NOTIFY SET takes 1 to " + MOST_GROUPS + " groups, one of the selected mailbox");
        }
        return new ImapCommand.Notify(tag, status, groups);
    }

    private EventGroup group() throws BadSyntax {
        tokens.expect('(');
        Scope scope = scope();
        tokens.space();
        Set<MailEvent> events = EnumSet.noneOf(MailEvent.class);
        List<FetchItem> items = new ArrayList<>();
        if (!tokens.skip("NONE")) {
            // The RFC's own examples leave the inner parentheses out.
            boolean isList = tokens.skip('(');
            do {
                MailEvent event = event(tokens.atom());
                events.add(event);
                if (event == MailEvent.MESSAGE_NEW && tokens.skip(" (")) {
                    items.addAll(FetchRead.rest(tokens));
                }
            } while (tokens.skip(' '));
            if (isList) {
                tokens.expect(')');
            }
        }
        tokens.expect(')');
        check(scope, events, items);
        return new EventGroup(scope, events, items);
    }

    private Scope scope() throws BadSyntax {
        String word = tokens.word();
        return switch (word) {
            case "SELECTED" -> new Scope.Selected(false);
            case "SELECTED-DELAYED" -> new Scope.Selected(true);
            case "PERSONAL", "INBOXES" -> new Scope.Personal();
            case "SUBSCRIBED" -> new Scope.Subscribed();
            case "SUBTREE", "MAILBOXES" -> {
                tokens.space();
                List<String> names = tokens.peek() == '(' ? tokens.list(tokens::mailbox) : List.of(tokens.mailbox());
                if (names.size() > MOST_NAMES) {
                    throw BadSyntax.refusal("[NOTIFICATIONOVERFLOW] At most " + MOST_NAMES + " mailboxes in a group");
                }
                yield new Scope.Named(names, word.equals("SUBTREE"));
            }
            default -> throw new BadSyntax("NOTIFY knows no such mailboxes");
        };
    }

    private static MailEvent event(String word) throws BadSyntax {
        return Tokens.oneOf(MailEvent.values(), MailEvent::word, word)
                .orElseThrow(() -> BadSyntax.refusal("[BADEVENT (" + MailEvent.words() + ")] No such event"));
    }

    /** RFC 5465 §5, §6.1. */
    private static void check(Scope scope, Set<MailEvent> events, List<FetchItem> items) throws BadSyntax {
        boolean isOfSelected = scope instanceof Scope.Selected;
        if (isOfSelected && !events.stream().allMatch(MailEvent::isOfMessages)) {
            throw new BadSyntax("Of the selected mailbox only events of messages are told");
        }
        if (!isOfSelected && !items.isEmpty()) {
            throw new BadSyntax("Items are told of messages in the selected mailbox only");
        }
        boolean hasNew = events.contains(MailEvent.MESSAGE_NEW);
        boolean hasExpunge = events.contains(MailEvent.MESSAGE_EXPUNGE);
        if (hasNew != hasExpunge || (events.contains(MailEvent.FLAG_CHANGE) && !hasNew)) {
            throw new BadSyntax("MessageNew and MessageExpunge go together, FlagChange needs both");
        }
    }
}
