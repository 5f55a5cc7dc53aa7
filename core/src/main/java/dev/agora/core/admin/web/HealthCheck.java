package dev.agora.core.admin.web;

import java.util.Optional;

/**
 * The result of one health check of a node.
 *
 * @param name the thing, in one word
 * @param isNeeded whether the node takes no mail, or should be given none, while it is not well
 * @param trouble what is the matter with it and, where there is one, the remedy; empty when it is well
 */
public record HealthCheck(String name, boolean isNeeded, Optional<String> trouble) {
    /** Whether it keeps the node from its work. */
    boolean isInTheWay() {
        return isNeeded && trouble.isPresent();
    }
}
