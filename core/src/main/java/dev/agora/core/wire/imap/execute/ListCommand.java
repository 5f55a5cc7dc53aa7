package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.Metadata;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.StatusItem;
import dev.agora.core.wire.imap.encode.MailboxWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** LIST (RFC 9051 §6.3.9) and LSUB (RFC 3501 §6.3.9). */
final class ListCommand {
    /** An entry of a set or a list of names. */
    private static final int NAME_OCTETS = 128;

    private final Client client;
    private final MailboxWriter writer;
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
        if (list.returns().status().contains(StatusItem.HIGHESTMODSEQ)) {
            client.useCondstore(); // As STATUS does (RFC 7162 §3.1).
        }
        Optional<MailboxInfo> only = onlyMailbox(list);
        List<MailboxInfo> all = only.map(List::of).orElseGet(() -> client.mail.mailboxes(client.account()));
        client.workspace().take(MailboxInfo.heapOctets(all));
        names = all.stream().map(MailboxInfo::name).collect(Collectors.toCollection(TreeSet::new));
        if (!list.returns().metadata().isEmpty()) {
            metadata = client.mail.metadata(client.account());
            metadata.forEach(entry ->
                    keep(NAME_OCTETS + entry.value().map(value -> value.length).orElse(0), entry.name()));
        }
        List<String> subscribed = list.selection().subscribed() ? subscriptions() : List.of();
        List<MailboxPattern> patterns = list.patterns().stream()
                .filter(pattern -> !pattern.isEmpty())
                .map(pattern -> new MailboxPattern(list.reference() + pattern))
                .toList();
        Set<String> parents = list.selection().recursiveMatch() ? aboveUnnamed(subscribed, patterns) : Set.of();
        for (MailboxInfo info : all) {
            if (isNamed(patterns, info.name())) {
                boolean hasChildren = only.isPresent()
                        ? client.mail.hasChildren(client.account(), info.id())
                        : hasBelow(names, info.name());
                list(list, info, hasChildren, parents.contains(info.name()));
                client.drainWhenLarge();
            }
        }
        if (!list.selection().specialUse()) {
            listMissing(subscribed, parents, patterns);
        }
        client.ok(list.tag(), "LIST");
    }

    /** The mailbox that a LIST without wildcards names. Programs ask so for each of their folders, and reading all for each would cost their square. */
    private Optional<MailboxInfo> onlyMailbox(ImapCommand.ListMailboxes list) {
        return Optional.of(list.patterns())
                .filter(patterns -> patterns.size() == 1 && !list.selection().subscribed())
                .map(patterns -> list.reference() + patterns.getFirst())
                .filter(name -> !name.contains("*") && !name.contains("%"))
                .flatMap(name -> client.mail.mailbox(client.account(), name));
    }

    private List<String> subscriptions() {
        List<String> subscriptions = client.mail.subscriptions(client.account(), name -> keep(0, name));
        subscriptions.forEach(name -> keep(NAME_OCTETS, name));
        return subscriptions;
    }

    /** Counts a name that is kept until the client has read the answer. */
    private void keep(int octets, String name) {
        client.workspace().take(octets + 2L * name.length());
    }

    private boolean isNamed(List<MailboxPattern> patterns, String name) {
        for (MailboxPattern pattern : patterns) {
            Turns.next();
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

    /** The names above those subscriptions that the patterns do not name (RFC 9051 §6.3.9.6). */
    private Set<String> aboveUnnamed(List<String> subscribed, List<MailboxPattern> patterns) {
        Set<String> above = new HashSet<>();
        for (String name : subscribed) {
            int end = isNamed(patterns, name) ? 0 : name.lastIndexOf(MailService.SEPARATOR);
            while (end > 0 && above.add(name.substring(0, end))) {
                keep(NAME_OCTETS, name);
                end = name.lastIndexOf(MailService.SEPARATOR, end - 1);
            }
        }
        return above;
    }

    private void list(ImapCommand.ListMailboxes list, MailboxInfo info, boolean hasChildren, boolean childSubscribed) {
        if ((list.selection().subscribed() && !info.isSubscribed() && !childSubscribed)
                || (list.selection().specialUse() && info.role().isEmpty())) {
            return;
        }
        List<String> attributes = attributes(info, hasChildren);
        if (info.isSubscribed()
                && (list.returns().subscribed() || list.selection().subscribed())) {
            attributes.add("\\Subscribed");
        }
        write(attributes, info.name(), childSubscribed);
        if (list.selection().subscribed() && !info.isSubscribed()) {
            return; // RFC 5819 §2, RFC 9590 §3: these are for mailboxes that meet the selection themselves.
        }
        if (!list.returns().status().isEmpty()) {
            new StatusCommand(client).write(info, list.returns().status());
        }
        if (!list.returns().metadata().isEmpty()) {
            new MetadataCommands(client).write(info, list.returns().metadata(), metadata);
        }
    }

    private void listMissing(List<String> subscriptions, Set<String> parents, List<MailboxPattern> patterns) {
        Set<String> subscribed = new HashSet<>(subscriptions);
        Set<String> missing = new TreeSet<>(subscribed);
        missing.addAll(parents);
        for (String name : missing) {
            if (!names.contains(name) && isNamed(patterns, name)) {
                List<String> attributes =
                        subscribed.contains(name) ? List.of("\\NonExistent", "\\Subscribed") : List.of("\\NonExistent");
                write(attributes, name, parents.contains(name));
            }
        }
    }

    private void write(List<String> attributes, String name, boolean childSubscribed) {
        if (childSubscribed) {
            writer.listWithSubscribedChildren(attributes, name);
        } else {
            writer.list(attributes, name);
        }
    }

    /** What a LIST line says of a mailbox in any case. */
    static List<String> attributes(MailboxInfo info, boolean hasChildren) {
        List<String> attributes = new ArrayList<>();
        attributes.add(hasChildren ? "\\HasChildren" : "\\HasNoChildren");
        specialUse(info).ifPresent(attributes::add);
        return attributes;
    }

    /** The attribute for the role of a mailbox (RFC 6154 §2). */
    static Optional<String> specialUse(MailboxInfo info) {
        return info.role()
                .filter(role -> !role.isEmpty() && !role.equals("inbox"))
                .map(role -> "\\" + LinearText.upper(role.substring(0, 1)) + role.substring(1));
    }

    void lsub(ImapCommand.Lsub lsub) {
        if (!client.catchUp(lsub.tag())) {
            return;
        }
        MailboxPattern pattern = new MailboxPattern(lsub.reference() + lsub.pattern());
        lines(pattern, subscriptions()).forEach((name, attributes) -> writer.lsub(attributes, name));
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
                if (isNamed(List.of(pattern), above) && lines.putIfAbsent(above, List.of("\\Noselect")) == null) {
                    keep(NAME_OCTETS, above);
                }
            }
        }
        return lines;
    }
}
