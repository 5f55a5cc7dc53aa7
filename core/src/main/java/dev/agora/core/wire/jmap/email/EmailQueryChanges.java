package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mail.objects.ObjectChanges;
import dev.agora.core.mail.query.EmailQuery;
import dev.agora.core.mail.query.Extent;
import dev.agora.core.mail.query.Found;
import dev.agora.core.mail.query.QueryRun;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Ids;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.runtime.NoRoomException;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.QueryDifference;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * One {@code Email/queryChanges} (RFC 8621 §4.5). It finds the messages that may have moved, and reads the new result only as far as they stand (ADR 99). Confined to
 * its call.
 */
final class EmailQueryChanges {
    private static final int MOST_CHANGES = 20_000;

    /** Of a changed message in the sets here, and in the answer. */
    private static final long CHANGE_OCTETS = 512;

    private final Arguments arguments;
    private final CallContext context;
    private final AccountId account;
    private final EmailQuery.Question question;
    private final String since;

    EmailQueryChanges(Arguments arguments, CallContext context) {
        this.arguments = arguments;
        this.context = context;
        this.account = arguments.account(context);
        this.question = new FilterReader(context).question(arguments);
        this.since = arguments.requiredText("sinceQueryState");
    }

    ObjectNode call(EmailQuery query) {
        try {
            return query.run(account, question, context.workspace(), this::answer)
                    .orElseThrow(() -> new MethodError("accountNotFound", "the account is gone"));
        } catch (NoRoomException full) {
            throw tooMany();
        }
    }

    private ObjectNode answer(QueryRun run) {
        Position state = ChangesMethod.State.since(since, run.view(), ChangeType.EMAIL, context);
        ObjectChanges changes = changes(run.view(), ChangeType.EMAIL, state);
        Set<Long> moved = moved(run, changes, state);
        Set<Long> added = new HashSet<>(run.among(moved));
        Set<Long> removed = new TreeSet<>(moved);
        changes.created().forEach(removed::remove);
        removed.addAll(changes.returned());
        removed.addAll(changes.destroyed());

        Found found = run.find(new Extent(added, 0, arguments.flag("calculateTotal")));
        return new QueryDifference(
                        removed.stream().map(Ids.EMAIL::of).toList(),
                        added.stream().map(Ids.EMAIL::of).collect(Collectors.toSet()),
                        question.isFixed())
                .answer(account, arguments, since, ChangesMethod.State.of(found.state()), found.ids(), found.total());
    }

    /** The messages that still exist, and may have entered the result, left it, or changed their place. */
    private Set<Long> moved(QueryRun run, ObjectChanges changes, Position state) {
        Set<Long> moved = new HashSet<>(changes.created());
        Set<ThreadId> threads = new HashSet<>();
        if (!question.isFixed()) {
            portions(changes.updated())
                    .flatMap(ids -> run.view().updates(ids, state).stream())
                    .filter(question::isAffectedBy)
                    .forEach(email -> {
                        moved.add(email.id().value());
                        threads.add(email.thread());
                    });
        }
        if (question.looksAtThreads()) {
            threads.addAll(threads(run.view(), changes.created(), changes, state));
            run.view().threads(threads, email -> {
                Turns.next();
                context.workspace().take(CHANGE_OCTETS);
                moved.add(email.id().value());
            });
        } else if (question.collapsesThreads()) {
            // A thread was and is shown by a changed message, or else by the first unchanged one that fits.
            threads.addAll(threads(run.view(), run.among(changes.created()), changes, state));
            context.workspace().take(CHANGE_OCTETS * threads.size());
            moved.addAll(run.amongThreads(threads, moved));
        }
        return moved;
    }

    /** The threads of the {@code created} messages, and those from which a message went. */
    private Set<ThreadId> threads(AccountView view, List<Long> created, ObjectChanges changes, Position state) {
        Set<ThreadId> threads = new HashSet<>();
        portions(created).forEach(ids -> view.emails(ids).forEach(email -> threads.add(email.thread())));
        if (!changes.destroyed().isEmpty() || !changes.returned().isEmpty()) {
            // Threads that a message left. One may count as created, since it took its position after its messages.
            ObjectChanges left = changes(view, ChangeType.THREAD, state);
            Stream.concat(left.created().stream(), left.updated().stream())
                    .forEach(id -> threads.add(new ThreadId(id)));
        }
        return threads;
    }

    private static Stream<List<EmailId>> portions(List<Long> emails) {
        return emails.stream().map(EmailId::new).gather(Gatherers.windowFixed(EmailObject.PORTION));
    }

    private ObjectChanges changes(AccountView view, ChangeType type, Position state) {
        ObjectChanges changes = view.changes(type, state, state, MOST_CHANGES);
        if (changes.hasMore()) {
            throw tooMany();
        }
        int count = changes.created().size()
                + changes.updated().size()
                + changes.destroyed().size();
        context.workspace().take(CHANGE_OCTETS * count);
        return changes;
    }

    /** RFC 8620 §5.6: the client asks for the query anew. */
    private static MethodError tooMany() {
        return new MethodError(
                "cannotCalculateChanges", "too many messages changed, or are in the result: ask for the query anew");
    }
}
