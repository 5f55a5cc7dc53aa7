package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.ObjectChanges;
import dev.agora.core.mail.query.EmailFilter;
import dev.agora.core.mail.query.EmailQuery;
import dev.agora.core.mail.query.EmailSort;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Ids;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.runtime.NoRoomException;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.QueryDifference;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code Email/queryChanges} (RFC 8621 §4.5). Where a message's place depends on others of its thread, all messages of a thread in which one changed count as
 * changed.
 */
record EmailQueryChanges(EmailQuery query) {
    private static final int MOST_CHANGES = 20_000;

    /** Messages that are read at once. */
    private static final int PORTION = 500;

    /** Of a changed message in the sets here, and in the answer. */
    private static final long CHANGE_OCTETS = 512;

    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        EmailFilter filter = new FilterReader(context).filter(arguments.get("filter"));
        List<EmailSort> sort = FilterReader.sort(arguments);
        boolean collapses = arguments.flag("collapseThreads");
        String since = arguments.requiredText("sinceQueryState");
        boolean looksAtThreads =
                collapses || filter.looksAtThreads() || sort.stream().anyMatch(EmailSort::looksAtThreads);
        boolean isFixed =
                !looksAtThreads && !filter.isMutable() && sort.stream().noneMatch(EmailSort::isMutable);
        EmailQuery.Question question = new EmailQuery.Question(filter, sort, collapses, Integer.MAX_VALUE, false);
        try {
            return query.run(
                            account,
                            question,
                            context.workspace(),
                            (view, found) -> difference(view, since, looksAtThreads, isFixed, context)
                                    .answer(
                                            account,
                                            arguments,
                                            since,
                                            ChangesMethod.State.of(found.state()),
                                            found.ids()))
                    .orElseThrow(() -> new MethodError("accountNotFound", "the account is gone"));
        } catch (NoRoomException full) {
            throw tooMany();
        }
    }

    /** RFC 8620 §5.6: the client asks for the query anew. */
    private static MethodError tooMany() {
        return new MethodError(
                "cannotCalculateChanges", "too many messages changed, or are in the result: ask for the query anew");
    }

    private static ObjectChanges changes(AccountView view, ChangeType type, Position state, CallContext context) {
        ObjectChanges changes = view.changes(type, state, state, MOST_CHANGES);
        if (changes.hasMore()) {
            throw tooMany();
        }
        context.workspace()
                .take(CHANGE_OCTETS
                        * (changes.created().size()
                                + changes.updated().size()
                                + changes.destroyed().size()));
        return changes;
    }

    private static QueryDifference difference(
            AccountView view, String since, boolean looksAtThreads, boolean isFixed, CallContext context) {
        Position state = ChangesMethod.State.since(since, view, ChangeType.EMAIL, context);
        ObjectChanges changes = changes(view, ChangeType.EMAIL, state, context);
        Set<Long> created = new HashSet<>(changes.created());
        Set<Long> updated = new TreeSet<>(isFixed ? List.of() : changes.updated());
        if (looksAtThreads) {
            updated.addAll(ofThreads(view, changes, state, context));
            updated.removeAll(created);
        }
        updated.addAll(changes.returned());
        Collection<String> removed = Stream.concat(updated.stream(), changes.destroyed().stream())
                .map(Ids.EMAIL::of)
                .toList();
        Set<String> changed = Stream.concat(updated.stream(), created.stream())
                .map(Ids.EMAIL::of)
                .collect(Collectors.toSet());
        return new QueryDifference(removed, changed, isFixed);
    }

    private static Set<Long> ofThreads(AccountView view, ObjectChanges changes, Position state, CallContext context) {
        List<EmailId> emails = Stream.concat(changes.created().stream(), changes.updated().stream())
                .map(EmailId::new)
                .toList();
        Set<ThreadId> threads = new HashSet<>();
        for (int from = 0; from < emails.size(); from += PORTION) {
            view.emails(emails.subList(from, Math.min(from + PORTION, emails.size())))
                    .forEach(email -> threads.add(email.thread()));
        }
        if (!changes.destroyed().isEmpty() || !changes.returned().isEmpty()) {
            // Threads that a message left. One may count as created, since it took its position after its messages.
            ObjectChanges left = changes(view, ChangeType.THREAD, state, context);
            Stream.concat(left.created().stream(), left.updated().stream())
                    .forEach(id -> threads.add(new ThreadId(id)));
        }
        Set<Long> members = new TreeSet<>();
        view.threads(threads, email -> {
            context.takeTurn();
            context.workspace().take(CHANGE_OCTETS);
            members.add(email.id().value());
        });
        return members;
    }
}
