package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.query.EmailQuery;
import dev.agora.core.mail.query.Found;
import dev.agora.core.model.AccountId;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.QueryWindow;

/** {@code Email/query} (RFC 8621 §4.4). */
record EmailQueryMethod(EmailQuery query) {
    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        QueryWindow window = QueryWindow.of(arguments, context);
        EmailQuery.Question question = new EmailQuery.Question(
                new FilterReader(context).filter(arguments.get("filter")),
                FilterReader.sort(arguments),
                arguments.flag("collapseThreads"),
                window.needed(),
                window.calculatesTotal());
        Found found = query.run(account, question, context.workspace())
                .orElseThrow(() -> new MethodError("accountNotFound", "the account is gone"));
        return window.answer(account, ChangesMethod.State.of(found.state()), found.ids(), found.total());
    }
}
