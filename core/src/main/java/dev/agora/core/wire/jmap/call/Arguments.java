package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountAccess;
import dev.agora.core.model.AccountId;
import java.util.List;
import java.util.Optional;

/**
 * The arguments of a method call. An argument of the wrong type causes {@code invalidArguments}. Confined to its call.
 */
public final class Arguments {
    private static final long MOST = (1L << 53) - 1;

    /** What a call keeps for each id until it has answered. */
    private static final long ID_OCTETS = 512;

    private final ObjectNode json;
    private final ObjectNode sent;

    /** Arguments that had no references. */
    public Arguments(ObjectNode json) {
        this(json, json);
    }

    /** Arguments with their references resolved, and as the client {@code sent} them. */
    Arguments(ObjectNode json, ObjectNode sent) {
        this.json = json;
        this.sent = sent;
    }

    /**
     * Whether a list of ids is the result of an earlier call. The client cannot split such a list, so only memory bounds it, which is counted here (ADR 145).
     *
     * @throws MethodError when there is no room for it
     */
    boolean admitsReferenced(String name, CallContext context) {
        boolean isReferenced = sent.has("#" + name);
        if (isReferenced) {
            context.hold(ID_OCTETS * get(name).size());
        }
        return isReferenced;
    }

    /** The account that the call is about. @throws MethodError when none is named, or the user may not use it so */
    public AccountId account(CallContext context) {
        return account("accountId", context);
    }

    /** The account that an argument names. */
    public AccountId account(String name, CallContext context) {
        String id = requiredText(name);
        boolean isSource = name.startsWith("from");
        AccountAccess access = context.account(id)
                .orElseThrow(() -> new MethodError(
                        isSource ? "fromAccountNotFound" : "accountNotFound", "there is no account " + id));
        if (!access.isPersonal() && !context.method().capability().isShared()) {
            throw new MethodError(
                    isSource ? "fromAccountNotSupportedByMethod" : "accountNotSupportedByMethod",
                    "account " + id + " is shared, and " + context.method().name() + " is for a user's own");
        }
        if (access.isReadOnly() && !isSource && context.method().writes()) {
            throw new MethodError("accountReadOnly", "you may not change account " + id);
        }
        return access.account();
    }

    /** All of them. */
    public ObjectNode json() {
        return json;
    }

    /** An argument as it is; JSON null when it is absent. */
    public JsonNode get(String name) {
        JsonNode value = json.get(name);
        return value == null ? json.nullNode() : value;
    }

    /** Refuses a call without this argument. */
    public void require(String name) {
        if (get(name).isNull()) {
            throw MethodError.invalid(name + " is missing");
        }
    }

    /** A text; empty when it is absent or null. */
    public Optional<String> text(String name) {
        JsonNode value = get(name);
        if (!value.isNull() && !value.isTextual()) {
            throw MethodError.invalid(name + " must be a string");
        }
        return Optional.ofNullable(value.textValue());
    }

    /** A text that the call must have. */
    public String requiredText(String name) {
        return text(name).orElseThrow(() -> MethodError.invalid(name + " is missing"));
    }

    /** A flag; false when it is absent or null. */
    public boolean flag(String name) {
        JsonNode value = get(name);
        if (!value.isNull() && !value.isBoolean()) {
            throw MethodError.invalid(name + " must be true or false");
        }
        return value.booleanValue();
    }

    /** A whole number from {@code least} on; empty when it is absent or null. */
    public Optional<Long> number(String name, long least) {
        JsonNode value = get(name);
        Optional<Long> number = Json.number(value).filter(whole -> whole >= least && whole <= MOST);
        if (number.isEmpty() && !value.isNull()) {
            throw MethodError.invalid(name + " must be a whole number from " + least);
        }
        return number;
    }

    /** A list of texts, each once; empty when it is absent or null. */
    public Optional<List<String>> texts(String name) {
        JsonNode value = get(name);
        if (value.isNull()) {
            return Optional.empty();
        }
        if (!value.isArray() || value.valueStream().anyMatch(element -> !element.isTextual())) {
            throw MethodError.invalid(name + " must be a list of strings");
        }
        return Optional.of(
                value.valueStream().map(JsonNode::textValue).distinct().toList());
    }

    /** An object; an empty one when it is absent or null. */
    public ObjectNode object(String name) {
        JsonNode value = get(name);
        if (!value.isNull() && !value.isObject()) {
            throw MethodError.invalid(name + " must be an object");
        }
        return value instanceof ObjectNode object ? object : Json.object();
    }
}
