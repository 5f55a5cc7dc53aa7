package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.ObjectChanges;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Ids;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/** A {@code /changes} method (RFC 8620 §5.2). */
public record ChangesMethod(ChangeType type, Ids ids) implements JmapMethod.Answer {
    private static final int MAILBOXES_AT_ONCE = 100;

    /** Of one page, which is counted only when it is whole. */
    private static final long MOST = 10_000;

    /** New messages on a page whose size the client leaves open: one for each MB of heap. Ltt.rs gets their texts in one call, and after a refusal never goes on. */
    private static final int MOST_NEW_EMAILS =
            Math.clamp(Runtime.getRuntime().maxMemory() >> 20, 1, GetMethod.MOST_OBJECTS);

    /** The state between two pages names, behind this, the state from which the first page began. */
    private static final String ORIGIN_MARK = "-";

    private static final List<String> COUNTS = List.of("totalEmails", "unreadEmails", "totalThreads", "unreadThreads");

    /** The method under its name. */
    public static JmapMethod of(String name, Capability capability, ChangeType type, Ids ids) {
        return JmapMethod.read(name, capability, new ChangesMethod(type, ids));
    }

    @Override
    public ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        String since = arguments.requiredText("sinceState");
        Optional<Long> wanted = arguments.number("maxChanges", 1);
        int most = (int) Math.min(MOST, wanted.orElse(MOST));
        int mostCreated = type == ChangeType.EMAIL && wanted.isEmpty() ? MOST_NEW_EMAILS : most;
        return context.read(account, view -> {
            String[] states = since.split(ORIGIN_MARK, 2);
            Position reached = State.since(states[0], view, type, context);
            Position origin = states.length == 1 ? reached : State.since(states[1], view, type, context);
            ObjectChanges changes = view.changes(type, origin, reached, most, mostCreated);
            ObjectNode response = Json.object()
                    .put("accountId", Ids.of(account))
                    .put("oldState", since)
                    .put(
                            "newState",
                            State.of(changes.state()) + (changes.hasMore() ? ORIGIN_MARK + State.of(origin) : ""))
                    .put("hasMoreChanges", changes.hasMore());
            response.set("created", Json.array(changes.created(), ids::of));
            response.set("updated", Json.array(changes.updated(), ids::of));
            response.set("destroyed", Json.array(changes.destroyed(), ids::of));
            if (type == ChangeType.MAILBOX) {
                response.set(
                        "updatedProperties",
                        areCounts(view, changes, origin) ? Json.array(COUNTS, name -> name) : null);
            }
            return response;
        });
    }

    /** Whether nothing but counts of mailboxes changed, so that a client need not fetch the rest (RFC 8621 §2.2). */
    private static boolean areCounts(AccountView view, ObjectChanges changes, Position since) {
        return changes.created().isEmpty()
                && changes.destroyed().isEmpty()
                && !changes.updated().isEmpty()
                && changes.updated().stream()
                        .map(MailboxId::new)
                        .gather(Gatherers.windowFixed(MAILBOXES_AT_ONCE))
                        .flatMap(ids -> view.mailboxes(ids).stream())
                        .noneMatch(mailbox -> mailbox.changed().isAfter(since));
    }

    /** States as clients know them: positions. */
    public static final class State {
        private State() {}

        /** The state at a position. */
        public static String of(Position position) {
            return position.toString();
        }

        /** The state of a type. */
        public static String of(AccountView view, ChangeType type) {
            return of(view.state(type));
        }

        /** The position of a state that a client names. @throws MethodError when this account never had it, or its changes since then are forgotten */
        public static Position since(String state, AccountView view, ChangeType type, CallContext context) {
            if (state.matches("[0-9]{1,18}")) {
                Position position = new Position(Long.parseLong(state));
                if (view.earliest(type).isAfter(position)) {
                    throw new MethodError(
                            "cannotCalculateChanges",
                            "the state '" + state + "' is too old: fetch the objects of " + type + " anew");
                }
                // A state from before the account was made is one of the account that a backup was made of, whose ids
                // meant other objects.
                boolean isOwn =
                        position.equals(Position.NONE) || !view.created().isAfter(position);
                if (position.isAfter(view.position())) {
                    context.requireConfirmed(); // Else the client drops its cache for this node's older mail.
                } else if (isOwn && !view.isLost(position)) {
                    return position;
                }
            }
            throw new MethodError(
                    "cannotCalculateChanges", "the account never had the state '" + state + "' of " + type);
        }
    }
}
