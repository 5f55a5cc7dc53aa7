package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.EmailObject;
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
    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        EmailFilter filter = new FilterReader(context).filter(arguments.get("filter"));
        List<EmailSort> sort = FilterReader.sort(arguments);
        boolean collapses = arguments.flag("collapseThreads");
        String since =
                arguments.text("sinceQueryState").orElseThrow(() -> MethodError.invalid("sinceQueryState is missing"));
        boolean looksAtThreads =
                collapses || filter.looksAtThreads() || sort.stream().anyMatch(EmailSort::looksAtThreads);
        boolean isFixed =
                !looksAtThreads && !filter.isMutable() && sort.stream().noneMatch(EmailSort::isMutable);
        EmailQuery.Question question = new EmailQuery.Question(filter, sort, collapses, Integer.MAX_VALUE, false);
        return query.run(
                        account,
                        question,
                        (view, found) -> difference(view, since, looksAtThreads, isFixed)
                                .answer(
                                        account,
                                        arguments,
                                        since,
                                        ChangesMethod.State.of(found.state()),
                                        found.emails().stream().map(Ids::of).toList()))
                .orElseThrow(() -> new MethodError("accountNotFound", "the account is gone"));
    }

    private static QueryDifference difference(AccountView view, String since, boolean looksAtThreads, boolean isFixed) {
        Position state = ChangesMethod.State.since(since, view, ChangeType.EMAIL);
        ObjectChanges changes = view.changes(ChangeType.EMAIL, state);
        Set<Long> created = new HashSet<>(changes.created());
        Set<Long> updated = new TreeSet<>(isFixed ? List.of() : changes.updated());
        if (looksAtThreads) {
            updated.addAll(ofThreads(view, changes, state));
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

    private static Set<Long> ofThreads(AccountView view, ObjectChanges changes, Position state) {
        List<EmailId> emails = Stream.concat(changes.created().stream(), changes.updated().stream())
                .map(EmailId::new)
                .toList();
        Set<ThreadId> threads =
                view.emails(emails).stream().map(EmailObject::thread).collect(Collectors.toSet());
        // Threads that a message left.
        view.changes(ChangeType.THREAD, state).updated().forEach(id -> threads.add(new ThreadId(id)));
        Set<Long> members = new TreeSet<>();
        threads.forEach(thread ->
                view.thread(thread).forEach(email -> members.add(email.id().value())));
        return members;
    }
}
