package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.query.EmailQuery;
import dev.agora.core.mail.query.Extent;
import dev.agora.core.mail.query.Found;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Ids;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.QueryWindow;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code Email/query} (RFC 8621 §4.4). */
record EmailQueryMethod(EmailQuery query) {
    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        QueryWindow window = QueryWindow.of(arguments, context);
        Set<Long> anchor = window.anchor().stream()
                .flatMap(id -> Ids.EMAIL.number(id).stream().boxed())
                .collect(Collectors.toSet());
        Extent extent = new Extent(anchor, window.needed(), window.calculatesTotal());
        Found found = query.run(
                        account,
                        new FilterReader(context).question(arguments),
                        context.workspace(),
                        run -> run.find(extent))
                .orElseThrow(() -> new MethodError("accountNotFound", "the account is gone"));
        return window.answer(account, ChangesMethod.State.of(found.state()), found.ids(), found.total());
    }
}
