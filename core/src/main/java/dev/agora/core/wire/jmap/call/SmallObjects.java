package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.Outcome;
import dev.agora.core.mail.objects.SmallObject;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Small objects that are stored as the JSON that clients know. Pure but for {@link #put} and {@link #patch}. */
public final class SmallObjects {
    /** One of the writers that meet wins each round. */
    private static final int MOST_TRIES = 20;

    private SmallObjects() {}

    /** What a stored object says. */
    public static ObjectNode json(SmallObject stored) {
        try {
            return (ObjectNode) Json.read(stored.value());
        } catch (IOException damaged) {
            throw new UncheckedIOException("object " + stored.id() + " is damaged", damaged);
        }
    }

    /** Creates an object, changes one, or removes it without a value; returns its id. @throws MethodError when that is refused */
    public static long put(SetCall call, ObjectKind kind, long id, Optional<byte[]> value) {
        return id(write(call, kind, new ObjectChange(id, value), call.condition()));
    }

    /**
     * Sets an object to what {@code patched} makes of the account. That is done again when another writer came between, whose change would be undone otherwise.
     *
     * @param kind one whose changes have a state
     * @throws MethodError when that is refused
     */
    public static void patch(SetCall call, ObjectKind kind, long id, Function<AccountView, byte[]> patched) {
        ChangeType type = kind.changeType().orElseThrow();
        for (int tries = 0; tries < MOST_TRIES; tries++) {
            Draft draft = call.context().read(call.account(), view -> new Draft(view.state(type), patched.apply(view)));
            Optional<Position> state = call.condition().or(() -> Optional.of(draft.state));
            WriteResult<List<Outcome>> result =
                    write(call, kind, new ObjectChange(id, Optional.of(draft.value)), state);
            boolean isOvertaken =
                    result instanceof WriteResult.Refused<?> refused && refused.reason() == Reason.OTHER_STATE;
            if (!isOvertaken || call.condition().isPresent()) {
                var _ = id(result);
                return;
            }
        }
        throw new MethodError("serverUnavailable", "other clients keep changing this object: try again");
    }

    private static WriteResult<List<Outcome>> write(
            SetCall call, ObjectKind kind, ObjectChange change, Optional<Position> ifInState) {
        if (change.value()
                .filter(value -> value.length > ObjectChange.MOST_OCTETS)
                .isPresent()) {
            // The log would refuse it too, but only after it has carried it.
            throw new MethodError("tooLarge", "an object has at most " + ObjectChange.MOST_OCTETS + " octets");
        }
        return call.context().mail().setObjects(call.account(), kind, List.of(change), ifInState);
    }

    private static long id(WriteResult<List<Outcome>> result) {
        Outcome outcome = Results.require(result).getFirst();
        if (outcome.refusal().isPresent()) {
            throw Results.error(outcome.refusal().get());
        }
        return outcome.id();
    }

    /** The new value of an object, and the state from which it was made. */
    private record Draft(Position state, byte[] value) {}
}
