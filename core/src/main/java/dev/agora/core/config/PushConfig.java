package dev.agora.core.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Settings of {@code push.*}.
 *
 * @param allow private addresses and ranges that may be posted to all the same
 * @param trust certificates of authorities that vouch for push services beside those of the JDK, PEM
 */
public record PushConfig(List<String> allow, Optional<Path> trust) {
    /** Copies the list. */
    public PushConfig {
        allow = List.copyOf(allow);
    }
}
