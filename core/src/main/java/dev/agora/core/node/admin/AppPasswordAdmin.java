package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.security.AppPasswords;
import java.util.Map;

/** The administration's methods for app passwords. Safe for all threads; may block on a commit. */
record AppPasswordAdmin(AppPasswords passwords) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    Map<String, AdminHandler> handlers() {
        return Map.of(
                "x:AppPassword/get", this::list, "x:AppPassword/add", this::add, "x:AppPassword/remove", this::remove);
    }

    private JsonNode list(JsonNode arguments) throws AdminException {
        ArrayNode list = JSON.arrayNode();
        String address = AdminHandler.required(arguments, "address");
        boolean isLocal = arguments.path("local").asBoolean();
        for (AppPasswords.Listed one : value(isLocal ? passwords.listHere(address) : passwords.list(address))) {
            list.add(json(one));
        }
        return list;
    }

    private JsonNode add(JsonNode arguments) throws AdminException {
        String name = AdminHandler.required(arguments, "name");
        String password = value(passwords.add(AdminHandler.required(arguments, "address"), name));
        return JSON.objectNode().put("name", name).put("password", password);
    }

    private JsonNode remove(JsonNode arguments) throws AdminException {
        return json(value(passwords.remove(
                AdminHandler.required(arguments, "address"), AdminHandler.required(arguments, "name"))));
    }

    private static JsonNode json(AppPasswords.Listed one) {
        return JSON.objectNode()
                .put("name", one.name())
                .put("created", one.created().toString());
    }

    private static <T> T value(WriteResult<T> result) throws AdminException {
        String check =
                "look with 'agora account app-password list', and remove an app password that you were not shown";
        return AdminWrites.done(result, check).value();
    }
}
