package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Ids;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.JmapMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.SetCall;
import dev.agora.core.wire.jmap.call.SetMethod;
import java.util.Optional;
import java.util.Set;

/**
 * {@code Email/copy} (RFC 8621 §4.7): messages of one account become new ones of another.
 *
 * @param set {@code Email/set}, which destroys the originals when the client wants that
 */
record EmailCopy(JmapMethod set) {
    private static final String FROM = "fromAccountId";

    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId from = arguments.account(FROM, context);
        if (from.equals(arguments.account(context))) {
            throw MethodError.invalid(
                    "fromAccountId and accountId are the same: Email/set puts a message into more mailboxes");
        }
        arguments.require("create");
        String state = context.read(from, view -> ChangesMethod.State.of(view.state(ChangeType.EMAIL)));
        if (arguments
                .text("ifFromInState")
                .filter(wanted -> !wanted.equals(state))
                .isPresent()) {
            throw new MethodError("stateMismatch", "the state of " + Ids.of(from) + " is " + state + " now");
        }
        boolean destroys = arguments.flag("onSuccessDestroyOriginal");
        var _ = arguments.text("destroyFromIfInState"); // Refuses a malformed one before anything is copied.
        ArrayNode originals = Json.array();
        ObjectNode response = SetMethod.answer(
                ChangeType.EMAIL,
                "create",
                arguments,
                context,
                call -> call.createEach(copy -> {
                    ObjectNode made = copy(call, from, copy);
                    // Now, because the copy may take over the creation id of its original.
                    originals.add(context.id(copy.path("id").asText()));
                    return made;
                }));
        if (destroys && response.hasNonNull("created")) {
            destroy(arguments, originals, context);
        }
        return response.retain("accountId", "oldState", "newState", "created", "notCreated")
                .put(FROM, Ids.of(from));
    }

    private static ObjectNode copy(SetCall call, AccountId from, ObjectNode copy) {
        Placement.requireOnly(copy, Set.of("id"));
        CallContext context = call.context();
        String id = context.id(copy.path("id").asText());
        EmailObject original =
                context.email(from, id).orElseThrow(() -> new MethodError("notFound", "there is no message " + id));
        MailObjects.Placing placing = Placement.of(copy, call, original.received());
        if (!copy.hasNonNull(Placement.KEYWORDS)) {
            placing = new MailObjects.Placing(
                    placing.mailboxes(), original.flags(), placing.received(), placing.ifInState());
        }
        MessageBytes bytes = BlobAccess.bytes(context.mail().bytes(original).intact())
                .orElseThrow(() -> new MethodError("notFound", "message " + id + " is gone"));
        return EmailSet.store(call, Slice.of(bytes), placing);
    }

    private void destroy(Arguments arguments, ArrayNode originals, CallContext context) {
        ObjectNode removal = Json.object().put("accountId", arguments.text(FROM).orElse(""));
        removal.set("destroy", originals);
        Optional<String> state = arguments.text("destroyFromIfInState");
        state.ifPresent(wanted -> removal.put("ifInState", wanted));
        context.also(set, removal);
    }
}
