package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Ids;
import dev.agora.core.model.ThreadId;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads threads: their messages, the oldest first (RFC 8621 §3). */
final class ThreadGet implements GetMethod.Reader {
    static final Set<String> PROPERTIES = Set.of("id", "emailIds");

    /** Of a message's arrival and its id in the answer. */
    private static final int EMAIL_OCTETS = 128;

    private record Arrival(Instant received, EmailId email) {}

    @Override
    public GetMethod.Objects read(AccountId account, Optional<Set<String>> ids, CallContext context) {
        return context.read(account, view -> {
            List<ObjectNode> list = new ArrayList<>();
            for (ThreadId thread : ids.map(ThreadGet::threads).orElseGet(() -> all(view))) {
                ArrayNode emails = emails(view, thread, context);
                if (!emails.isEmpty()) {
                    ObjectNode json = Json.object().put("id", Ids.of(thread));
                    json.set("emailIds", emails);
                    list.add(json);
                }
            }
            return new GetMethod.Objects(ChangesMethod.State.of(view, ChangeType.THREAD), list);
        });
    }

    private static ArrayNode emails(AccountView view, ThreadId thread, CallContext context) {
        List<Arrival> arrivals = new ArrayList<>();
        view.thread(thread, email -> {
            context.hold(EMAIL_OCTETS);
            arrivals.add(new Arrival(email.received(), email.id()));
        });
        arrivals.sort(Comparator.comparing(Arrival::received).thenComparing(Arrival::email));
        return Json.array(arrivals, arrival -> Ids.of(arrival.email));
    }

    private static Set<ThreadId> threads(Set<String> ids) {
        Set<ThreadId> threads = new LinkedHashSet<>();
        ids.forEach(id -> Ids.THREAD.number(id).ifPresent(number -> threads.add(new ThreadId(number))));
        return threads;
    }

    private static Set<ThreadId> all(AccountView view) {
        Set<ThreadId> threads = new LinkedHashSet<>();
        view.list(Optional.empty(), (email, thread) -> {
            threads.add(thread);
            return threads.size() <= GetMethod.MOST_OBJECTS;
        });
        if (threads.size() > GetMethod.MOST_OBJECTS) {
            throw new MethodError("requestTooLarge", "the account has too many threads: name those that you want");
        }
        return threads;
    }
}
