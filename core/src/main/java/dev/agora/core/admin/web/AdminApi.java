package dev.agora.core.admin.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminMethod;
import dev.agora.core.admin.AdminMethod.Access;
import dev.agora.core.admin.AdminServer;
import dev.agora.core.admin.AdminSink;
import dev.agora.core.admin.AdminStream;
import dev.agora.core.admin.AdminTrail;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.runtime.Room;
import dev.agora.core.security.AddressRange;
import dev.agora.core.security.AdminRole;
import dev.agora.core.security.Requester;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.Capability;
import dev.agora.core.wire.jmap.call.JmapMethod;
import dev.agora.core.wire.jmap.call.JmapProcessor;
import dev.agora.core.wire.jmap.call.JmapRequest;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.User;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Carries out the commands of the administration as methods of JMAP. Safe for all threads; blocks. */
public final class AdminApi {
    private static final String NO_RIGHT = "the right to do this has ended, or this node cannot confirm it";
    private static final String STOPS = "the node stops; whether it was done is not known";

    /** What a command reports on its way goes to nobody: who waits for the answer may ask beside how far it is. */
    private static final AdminSink NOBODY = new AdminSink() {
        @Override
        public boolean send(JsonNode item) {
            return true;
        }

        @Override
        public void awaitClosed() {
            throw new IllegalStateException("this answer comes at once and has no reader to wait for");
        }
    };

    private final JmapProcessor processor;

    /** Offers those of the commands that may come over HTTP; {@code trail} is told of each call. A replica that {@code isBehind} may not know that a right has ended, and takes no changes. */
    public AdminApi(
            MailObjects mail,
            AdminServer.Commands commands,
            SignIn signIn,
            AdminTrail trail,
            BooleanSupplier isBehind) {
        List<JmapMethod> methods = new ArrayList<>();
        for (AdminMethod method : AdminMethod.ALL) {
            if (method.access() != Access.LOCAL) {
                Call call = new Call(method, work(method, commands), signIn, trail, isBehind);
                methods.add(new JmapMethod(method.wireName(), Capability.CORE, method.access() == Access.CHANGE, call));
            }
        }
        // Each call checks its rights by itself, for they may be lost while a request runs; that refusal is audited.
        this.processor = new JmapProcessor(mail, methods, Room.ADMINISTRATORS, (_, _) -> true);
    }

    private static Work work(AdminMethod method, AdminServer.Commands commands) {
        AdminStream stream = commands.streams().get(method.wireName());
        if (stream != null) {
            return (arguments, _) -> stream.stream(arguments, NOBODY);
        }
        var handler = commands.handlers().get(method.wireName());
        if (handler == null) {
            throw new IllegalStateException(method.wireName() + " has no handler");
        }
        return (arguments, requester) -> requester.call(() -> handler.handle(arguments));
    }

    /** Whether a request has calls that viewers may not make. */
    boolean changes(JmapRequest request) {
        return processor.writes(request);
    }

    /** Whether a request may block its own sender, who could then neither read the answer nor lift the block. A result reference may stand for any address. */
    static boolean blocks(JmapRequest request, InetAddress sender) {
        return request.calls().stream()
                .filter(call -> call.method().equals("x:BlockedAddress/block"))
                .anyMatch(call -> call.arguments().has("#address")
                        || covers(call.arguments().path("address").asText(), sender));
    }

    private static boolean covers(String range, InetAddress address) {
        try {
            return AddressRange.parse(range).contains(address);
        } catch (IllegalArgumentException malformed) {
            return false; // The method refuses it, and says why.
        }
    }

    /** Refuses the calls that begin once the token of the request {@code hasExpired}. */
    ObjectNode answer(JmapRequest request, Administrator who, BooleanSupplier hasExpired) {
        // Each command decides itself what it needs of the other nodes: blocks work without a majority.
        return processor.checkingBy((_, _) -> !hasExpired.getAsBoolean()).process(request, who.user(), true);
    }

    /** What a command does. */
    private interface Work {
        JsonNode carryOut(JsonNode arguments, Requester requester) throws AdminException, InterruptedException;
    }

    /** One command. */
    private record Call(AdminMethod method, Work work, SignIn signIn, AdminTrail trail, BooleanSupplier isBehind)
            implements JmapMethod.Answer {
        @Override
        public ObjectNode call(Arguments arguments, CallContext context) {
            // The sender can make a request last for minutes, so the rights that it began with prove nothing.
            Optional<Requester> requester = requester(context.user());
            if (requester.isEmpty()) {
                tell(arguments, context, Optional.of(NO_RIGHT));
                throw new MethodError("forbidden", NO_RIGHT);
            }
            try {
                JsonNode result = work.carryOut(arguments.json(), requester.get());
                tell(arguments, context, AdminTrail.refusalIn(result));
                if (result instanceof ObjectNode object) {
                    return object;
                }
                return Json.object().set(result.isArray() ? "list" : "value", result);
            } catch (AdminException refused) {
                tell(arguments, context, Optional.of(refused.reason()));
                throw new MethodError(refused.type(), refused.reason());
            } catch (InterruptedException stopping) {
                tell(arguments, context, Optional.of(STOPS));
                Thread.currentThread().interrupt();
                throw new MethodError("serverPartialFail", STOPS);
            } catch (RuntimeException failed) {
                tell(arguments, context, Optional.of("it failed, and may have been done in part"));
                throw failed;
            }
        }

        private Optional<Requester> requester(User user) {
            if (method.access() == Access.READ) {
                return signIn.requester(user, Set.of(AdminRole.ADMIN, AdminRole.VIEWER));
            }
            return isBehind.getAsBoolean() ? Optional.empty() : signIn.requester(user, Set.of(AdminRole.ADMIN));
        }

        private void tell(Arguments arguments, CallContext context, Optional<String> refusal) {
            trail.called(context.user().name(), method.wireName(), arguments.json(), refusal);
        }
    }
}
