package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.model.ChangeType;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Names of types whose changes clients are told of (RFC 8620 §7.1). Pure. */
public final class ChangeTypes {
    /** More than IANA has registered. */
    private static final int MOST_NAMES = 100;

    private ChangeTypes() {}

    /** The name of a type. */
    public static String name(ChangeType type) {
        return switch (type) {
            case MAILBOX -> "Mailbox";
            case EMAIL -> "Email";
            case THREAD -> "Thread";
            case EMAIL_DELIVERY -> "EmailDelivery";
            case IDENTITY -> "Identity";
            case EMAIL_SUBMISSION -> "EmailSubmission";
            case VACATION_RESPONSE -> "VacationResponse";
        };
    }

    /** The types of which a client wants to hear. Quota is apart, because the log does not count its changes. */
    public record Wanted(Set<ChangeType> types, boolean hasQuota) {
        /** These types, and Quota when they are all. */
        public static Wanted of(Set<ChangeType> types) {
            return new Wanted(types, types.size() == ChangeType.values().length);
        }

        /** These types, and Quota when they are all or {@code names} has it. */
        public static Wanted of(Set<ChangeType> types, Stream<String> names) {
            return new Wanted(types, of(types).hasQuota || names.anyMatch(QuotaState.TYPE::equals));
        }
    }

    /** The types in an array of names, all when there is none; empty when it is no array. */
    public static Optional<Set<ChangeType>> of(JsonNode names) {
        if (names.isNull() || names.isMissingNode()) {
            return Optional.of(EnumSet.allOf(ChangeType.class));
        }
        Set<ChangeType> types = EnumSet.noneOf(ChangeType.class);
        names.forEach(name -> types.addAll(name.asText().isEmpty() ? Set.of() : of(name.asText())));
        return Optional.of(types).filter(_ -> names.isArray());
    }

    /** The types that a list names; {@code *} stands for all, names of other types for none. */
    public static Set<ChangeType> of(String names) {
        if (names.isEmpty() || names.equals("*")) {
            return EnumSet.allOf(ChangeType.class);
        }
        Set<String> wanted = Set.copyOf(Arrays.asList(names.split(",", MOST_NAMES)));
        Set<ChangeType> types = EnumSet.noneOf(ChangeType.class);
        for (ChangeType type : ChangeType.values()) {
            if (wanted.contains(name(type))) {
                types.add(type);
            }
        }
        return types;
    }
}
