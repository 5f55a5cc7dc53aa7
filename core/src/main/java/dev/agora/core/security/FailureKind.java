package dev.agora.core.security;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The kinds of failure that count against an address, each with its own count. Nodes tell one another counts under
 * {@link FailureSpan#key}.
 */
enum FailureKind {
    /** A login with a wrong name or password. */
    LOGIN("", "failed logins"),
    /** Something that is no protocol at all: see {@link ProtocolWatch}. */
    PROTOCOL("protocol ", "protocol errors");

    private final String prefix;
    private final String words;
    private final Pattern reason;

    FailureKind(String prefix, String words) {
        this.prefix = prefix;
        this.words = words;
        this.reason = Pattern.compile("[0-9]{1,19} " + words);
    }

    /** The name of a client's failures of this kind; that of a login is the client itself. */
    String key(String client) {
        return prefix + client;
    }

    /** The client behind which all keys of this kind sort after {@code name}; empty when none does. */
    Optional<String> clientAt(String name) {
        if (name.startsWith(prefix)) {
            return Optional.of(name.substring(prefix.length()));
        }
        return name.compareTo(prefix) < 0 ? Optional.of("") : Optional.empty();
    }

    /** The kind and the client of a name. */
    static Map.Entry<FailureKind, String> ofKey(String key) {
        FailureKind kind = Arrays.stream(values())
                .filter(known -> !known.prefix.isEmpty() && key.startsWith(known.prefix))
                .findFirst()
                .orElse(LOGIN);
        return Map.entry(kind, key.substring(kind.prefix.length()));
    }

    /** Why an address is blocked that has so many. */
    String reason(long failures) {
        return failures + " " + words;
    }

    /** Whether a reason is one of these, so that the block is no administrator's. */
    static boolean isReason(String reason) {
        return Arrays.stream(values())
                .anyMatch(kind -> kind.reason.matcher(reason).matches());
    }
}
