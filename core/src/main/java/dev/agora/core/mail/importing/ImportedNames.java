package dev.agora.core.mail.importing;

import dev.agora.core.model.MailboxId;
import dev.agora.core.store.row.MailboxName;
import dev.agora.core.store.row.StoredMailbox;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the full names under which an account's mailboxes are imported. Before log format 10, renames could make a name longer than a new mailbox may have
 * it. Such a mailbox moves to the top, and those below it follow. Each run chooses the same names.
 */
final class ImportedNames {
    /** Characters that a moved mailbox keeps of its own name. With its number they fit into {@link MailboxName#MAX_BYTES}. */
    private static final int KEPT_CHARACTERS = 200;

    private ImportedNames() {}

    /**
     * The name of each mailbox.
     *
     * @param exists whether the cluster has a mailbox of that name, which is then kept however long it is
     * @param progress hears of each mailbox that moves
     */
    static Map<MailboxId, String> of(
            String address, List<StoredMailbox> all, Predicate<String> exists, Progress progress) {
        Map<Optional<MailboxId>, List<StoredMailbox>> children =
                all.stream().collect(Collectors.groupingBy(StoredMailbox::parent));
        Deque<StoredMailbox> open = new ArrayDeque<>(children.getOrDefault(Optional.empty(), List.of()));
        Set<String> atTop = open.stream().map(StoredMailbox::name).collect(Collectors.toCollection(HashSet::new));
        Map<MailboxId, String> names = new HashMap<>();
        while (!open.isEmpty()) {
            StoredMailbox mailbox = open.remove();
            String name = mailbox.parent()
                            .map(parent -> names.get(parent) + MailboxName.SEPARATOR)
                            .orElse("")
                    + mailbox.name();
            Optional<String> problem = MailboxName.problem(name);
            if (problem.isPresent() && !exists.test(name)) {
                name = freeName(mailbox, atTop);
                progress.leftOut(
                        "the place of mailbox '" + mailbox.name() + "' of " + address,
                        problem.get() + "; the mailbox and its mail are now at the top, as '" + name + "'");
            }
            names.put(mailbox.id(), name);
            open.addAll(children.getOrDefault(Optional.of(mailbox.id()), List.of()));
        }
        return names;
    }

    /** Finds a name that is not taken, and takes it. */
    private static String freeName(StoredMailbox mailbox, Set<String> taken) {
        String begin = mailbox.name()
                .codePoints()
                .limit(KEPT_CHARACTERS)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
        for (long number = mailbox.id().value(); ; number++) {
            String name = begin + " (" + number + ")";
            if (taken.add(name)) {
                return name;
            }
        }
    }
}
