package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.Metadata;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.encode.MailboxWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** LIST (RFC 9051 §6.3.9) and LSUB (RFC 3501 §6.3.9). */
final class ListCommand {
    private final Client client;
    private final MailboxWriter writer;
    private final Turns turns = new Turns();
    private List<Metadata> metadata = List.of();
    private NavigableSet<String> names = new TreeSet<>();

    ListCommand(Client client) {
        this.client = client;
        this.writer = new MailboxWriter(client.out);
    }

    void list(ImapCommand.ListMailboxes list) {
        if (!list.extended() && list.patterns().equals(List.of(""))) {
            writer.separator();
            client.ok(list.tag(), "LIST");
            return;
        }
        if (!client.catchUp(list.tag())) {
            return;
        }
        List<MailboxInfo> all = client.mail.mailboxes(client.account());
        names = all.stream().map(MailboxInfo::name).collect(Collectors.toCollection(TreeSet::new));
        if (!list.returns().metadata().isEmpty()) {
            metadata = client.mail.metadata(client.account());
        }
        List<String> subscribed =
                list.selection().subscribed() || list.selection().recursiveMatch()
                        ? client.mail.subscriptions(client.account())
                        : List.of();
        List<MailboxPattern> patterns = list.patterns().stream()
                .map(pattern -> new MailboxPattern(list.reference() + pattern))
                .toList();
        NavigableSet<String> unnamed = new TreeSet<>();
        if (list.selection().recursiveMatch()) {
            // RFC 9051 §6.3.9.6: a subscription that the patterns do not name is told at the mailboxes above it.
            subscribed.stream().filter(name -> !isNamed(patterns, name)).forEach(unnamed::add);
        }
        for (MailboxInfo info : all) {
            if (isNamed(patterns, info.name())) {
                list(list, info, hasBelow(unnamed, info.name()));
                client.drainWhenLarge();
            }
        }
        if (list.selection().subscribed()) {
            listMissing(subscribed, patterns);
        }
        client.ok(list.tag(), "LIST");
    }

    private boolean isNamed(List<MailboxPattern> patterns, String name) {
        for (MailboxPattern pattern : patterns) {
            turns.next();
            if (pattern.matches(name)) {
                return true;
            }
        }
        return false;
    }

    /** Whether one of the names lies below {@code above}. */
    static boolean hasBelow(NavigableSet<String> names, String above) {
        String below = above + MailService.SEPARATOR;
        String next = names.ceiling(below);
        return next != null && next.startsWith(below);
    }

    private void list(ImapCommand.ListMailboxes list, MailboxInfo info, boolean childSubscribed) {
        if ((list.selection().subscribed() && !info.isSubscribed() && !childSubscribed)
                || (list.selection().specialUse() && info.role().isEmpty())) {
            return;
        }
        List<String> attributes = attributes(info, hasBelow(names, info.name()));
        if (info.isSubscribed()
                && (list.returns().subscribed() || list.selection().subscribed())) {
            attributes.add("\\Subscribed");
        }
        if (childSubscribed) {
            writer.listWithSubscribedChildren(attributes, info.name());
        } else {
            writer.list(attributes, info.name());
        }
        if (!list.returns().status().isEmpty()) {
            new StatusCommand(client).write(info, list.returns().status());
        }
        if (!list.returns().metadata().isEmpty()) {
            new MetadataCommands(client).write(info, list.returns().metadata(), metadata);
        }
    }

    private void listMissing(List<String> subscribed, List<MailboxPattern> patterns) {
        for (String name : subscribed) {
            if (!names.contains(name) && isNamed(patterns, name)) {
                writer.list(List.of("\\NonExistent", "\\Subscribed"), name);
            }
        }
    }

    /** What a LIST line says of a mailbox in any case. */
    static List<String> attributes(MailboxInfo info, boolean hasChildren) {
        List<String> attributes = new ArrayList<>();
        attributes.add(hasChildren ? "\\HasChildren" : "\\HasNoChildren");
        info.role()
                .filter(role -> !role.isEmpty() && !role.equals("inbox"))
                .ifPresent(role ->
                        attributes.add("\\" + role.substring(0, 1).toUpperCase(Locale.ROOT) + role.substring(1)));
        return attributes;
    }

    void lsub(ImapCommand.Lsub lsub) {
        if (!client.catchUp(lsub.tag())) {
            return;
        }
        MailboxPattern pattern = new MailboxPattern(lsub.reference() + lsub.pattern());
        lines(pattern, client.mail.subscriptions(client.account()))
                .forEach((name, attributes) -> writer.lsub(attributes, name));
        client.ok(lsub.tag(), "LSUB");
    }

    /** A subscription that {@code %} stops short of is shown by the name above it, which cannot be selected this way (RFC 3501 §6.3.9). */
    private SortedMap<String, List<String>> lines(MailboxPattern pattern, Collection<String> subscriptions) {
        SortedMap<String, List<String>> lines = new TreeMap<>();
        for (String name : subscriptions) {
            if (isNamed(List.of(pattern), name)) {
                lines.put(name, List.of());
                continue;
            }
            for (int end = name.lastIndexOf(MailService.SEPARATOR);
                    pattern.endsInLevel() && end > 0;
                    end = name.lastIndexOf(MailService.SEPARATOR, end - 1)) {
                String above = name.substring(0, end);
                if (isNamed(List.of(pattern), above)) {
                    lines.putIfAbsent(above, List.of("\\Noselect"));
                }
            }
        }
        return lines;
    }
}
