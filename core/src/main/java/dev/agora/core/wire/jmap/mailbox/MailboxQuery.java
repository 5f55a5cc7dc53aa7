package dev.agora.core.wire.jmap.mailbox;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.QueryWindow;
import java.util.List;

/** {@code Mailbox/query} (RFC 8621 §2.3). */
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
}
