package dev.agora.core.wire.jmap.mailbox;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.MailboxObject;
import dev.agora.core.mail.objects.ObjectChanges;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Ids;
import dev.agora.core.model.MailboxId;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.QueryDifference;
import dev.agora.core.wire.jmap.call.QueryWindow;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code Mailbox/query} and {@code queryChanges} (RFC 8621 §2.3, §2.4). */
final class MailboxQuery {
    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        MailboxSelection selection = new MailboxSelection(arguments, context.workspace());
        QueryWindow window = QueryWindow.of(arguments, context);
        return context.read(account, view -> {
            List<String> ids = selection.of(MailboxMethods.listed(view, context));
            return window.answer(account, ChangesMethod.State.of(view, ChangeType.MAILBOX), ids, ids.size());
        });
    }

    ObjectNode changes(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        MailboxSelection selection = new MailboxSelection(arguments, context.workspace());
        String since = arguments.requiredText("sinceQueryState");
        return context.read(account, view -> {
            ObjectChanges changes = view.changes(
                    ChangeType.MAILBOX, ChangesMethod.State.since(since, view, ChangeType.MAILBOX, context));
            List<MailboxObject> all = MailboxMethods.listed(view, context);
            Set<MailboxId> updated =
                    changes.updated().stream().map(MailboxId::new).collect(Collectors.toSet());
            List<Long> moved = selection.movedWith(updated, all).stream()
                    .map(MailboxId::value)
                    .toList();
            List<String> removed = Stream.concat(moved.stream(), changes.destroyed().stream())
                    .map(Ids.MAILBOX::of)
                    .toList();
            Set<String> changed = Stream.concat(moved.stream(), changes.created().stream())
                    .map(Ids.MAILBOX::of)
                    .collect(Collectors.toSet());
            return new QueryDifference(removed, changed, false)
                    .answer(account, arguments, since, ChangesMethod.State.of(changes.state()), selection.of(all));
        });
    }
}
