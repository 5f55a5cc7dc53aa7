package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import java.util.List;
import java.util.Optional;

/** A {@code /set} method (RFC 8620 §5.3): creates, then updates, then destroys, each object for itself. */
public record SetMethod(ChangeType type, Changes changes) implements JmapMethod.Answer {
    /** Objects that one call may set. */
    public static final int MOST_OBJECTS = 500;

    /**
     * Checks the number of objects that a call sets.
     *
     * @throws MethodError when they are too many
     */
    public static void requireFew(int objects) {
        if (objects > MOST_OBJECTS) {
            throw new MethodError(
                    "requestTooLarge", "at most " + MOST_OBJECTS + " objects are set at once, not " + objects);
        }
    }

    /** Applies the changes of one call. */
    @FunctionalInterface
    public interface Changes {
        /** Carries out a call. @throws MethodError when the whole call fails */
        void run(SetCall call);
    }

    /** The method under its name. */
    public static JmapMethod of(String name, Capability capability, ChangeType type, Changes changes) {
        return JmapMethod.write(name, capability, new SetMethod(type, changes));
    }

    @Override
    public ObjectNode call(Arguments arguments, CallContext context) {
        return answer(type, "create", arguments, context, changes);
    }

    /** Carries out a call in the manner of {@code /set}. {@code creations} names the argument with the new objects. */
    public static ObjectNode answer(
            ChangeType type, String creations, Arguments arguments, CallContext context, Changes changes) {
        AccountId account = arguments.account(context);
        Optional<String> ifInState = arguments.text("ifInState");
        Position before = context.read(account, view -> view.state(type));
        if (ifInState
                .filter(state -> !state.equals(ChangesMethod.State.of(before)))
                .isPresent()) {
            throw new MethodError("stateMismatch", "the state is " + before + " now: fetch the changes first");
        }
        boolean isAdmitted = type == ChangeType.EMAIL && arguments.admitsReferenced("destroy", context);
        SetCall call = new SetCall(account, arguments, context, creations, ifInState.map(_ -> before));
        requireFew(call.left()
                - (isAdmitted ? arguments.texts("destroy").map(List::size).orElse(0) : 0));
        try {
            changes.run(call);
        } catch (MethodError error) {
            throw call.hasChanged()
                    ? new MethodError(
                            "serverPartialFail",
                            "some of the objects were changed, then this happened: " + error.getMessage())
                    : error;
        }
        return context.read(account, view -> {
            // A client that has the old state takes the new one without asking, and would miss what others did between.
            boolean isAlone = call.accountsFor(view.changes(type, before, before, MOST_OBJECTS));
            return call.response(isAlone ? ChangesMethod.State.of(before) : null, ChangesMethod.State.of(view, type));
        });
    }
}
