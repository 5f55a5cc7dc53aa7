package dev.agora.core.admin.web;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.security.AdminRole;
import dev.agora.core.wire.jmap.call.User;

/** A signed-in administrator or viewer. */
record Administrator(User user, AdminRole role) {
    ObjectNode json() {
        return JsonNodeFactory.instance.objectNode().put("name", user.name()).put("role", role.word());
    }
}
