package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mail.query.SearchNotReadyException;
import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.NoRoomException;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.runtime.UncaughtFailures;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;

/** Carries out requests, one call after another (RFC 8620 §3.4). Safe for all threads; blocks. */
public final class JmapProcessor {

    /** About a thousand conditions, each of which may be asked of each object. */
    private static final int LARGEST_FILTER = 128 * 1024;

    private final MailObjects mail;
    private final Room room;
    private final BiPredicate<AccountId, String> isCurrent;
    private final Map<String, JmapMethod> methods = new HashMap<>();

    /** Knows these methods; their answers share {@code room} while they are made. {@code isCurrent} says whether an account still has a credential. */
    public JmapProcessor(
            MailObjects mail, Collection<JmapMethod> all, Room room, BiPredicate<AccountId, String> isCurrent) {
        this.isCurrent = isCurrent;
        this.room = room;
        this.mail = mail;
        all.forEach(method -> methods.put(method.name(), method));
    }

    /** The same with another check of credentials. */
    public JmapProcessor checkingBy(BiPredicate<AccountId, String> other) {
        return new JmapProcessor(mail, methods.values(), room, other);
    }

    /** Whether a request changes anything, so that the leader answers it best. */
    public boolean writes(JmapRequest request) {
        return request.calls().stream().anyMatch(this::writes);
    }

    private boolean writes(JmapRequest.Call call) {
        JmapMethod method = methods.get(call.method());
        return method != null && method.writes();
    }

    /**
     * Carries out a request; the response lacks {@code sessionState}, which the caller adds.
     *
     * @param isConfirmed whether the other nodes have just confirmed that this one shows the newest mail, or need not; if false, a request that writes waits for that
     */
    public ObjectNode process(JmapRequest request, User user, boolean isConfirmed) {
        Allowance held = room.of(user.account());
        try {
            return process(request, new CallContext(mail, user, request.using(), held, isCurrent, isConfirmed));
        } finally {
            held.giveBack();
        }
    }

    private ObjectNode process(JmapRequest request, CallContext context) {
        request.createdIds().ifPresent(ids -> ids.forEach(context::created));
        if (writes(request)) {
            context.tryToConfirm(); // Before all calls, for a write may refer to what an earlier one has read.
        }
        for (JmapRequest.Call call : request.calls()) {
            Turns.next();
            context.begin(call.id());
            try {
                JmapMethod method = method(request, call);
                if (context.isUncertain() && method.writes()) {
                    throw new MethodError("serverUnavailable", "not tried: an earlier call has an unknown end");
                }
                call(method, call, context);
            } catch (MethodError error) {
                refuse(call, error, context);
            } catch (UnavailableException away) {
                context.fail(MethodError.unreachable(writes(call)));
            } catch (NoRoomException full) {
                refuse(call, new MethodError("requestTooLarge", String.valueOf(full.getMessage())), context);
            } catch (SearchNotReadyException later) {
                context.fail(new MethodError("serverUnavailable", String.valueOf(later.getMessage())));
            } catch (RuntimeException fault) {
                UncaughtFailures.report(
                        call.method() + " of account " + context.user().account(), fault);
                // RFC 8620 §3.6.2: serverFail would promise that nothing has changed.
                context.fail(new MethodError(
                        writes(call) ? "serverPartialFail" : "serverFail",
                        "the server has a fault; its log says more"));
            }
        }
        ObjectNode response = Json.object();
        response.set("methodResponses", context.responses());
        if (request.createdIds().isPresent()) {
            ObjectNode created = response.putObject("createdIds");
            context.createdIds().forEach(created::put);
        }
        return response;
    }

    private void refuse(JmapRequest.Call call, MethodError error, CallContext context) {
        context.fail(error);
        if (writes(call)) {
            context.keepDrafts();
        }
    }

    private JmapMethod method(JmapRequest request, JmapRequest.Call call) {
        JmapMethod method = methods.get(call.method());
        if (method == null || !request.using().contains(method.capability())) {
            throw new MethodError(
                    "unknownMethod",
                    "there is no method '" + call.method() + "' in the capabilities that the request uses");
        }
        return method;
    }

    private static void call(JmapMethod method, JmapRequest.Call call, CallContext context) {
        context.begin(method);
        if (method.writes()) {
            // By old rows, a new object would be not found, and a revoked password or share would still count.
            context.requireConfirmed();
        }
        if (!context.responses().isEmpty() || method.writes()) {
            context.requireCredential();
        }
        ObjectNode arguments = References.resolve(call.arguments(), context.responses(), context::hold);
        if (Json.weight(arguments.path("filter")) > LARGEST_FILTER) {
            throw new MethodError("unsupportedFilter", "the filter has too many conditions");
        }
        context.answer(method, method.answer().call(new Arguments(arguments, call.arguments()), context));
    }
}
