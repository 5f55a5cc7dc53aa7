package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Ids;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Answers {@code /queryChanges} without a memory of old results (RFC 8620 §5.6): an object that may have moved is removed where it was, and added where it
 * is.
 *
 * @param removed objects that may have been in the old result and changed since
 * @param changed objects that may be in the new result and were not, or at another place
 * @param isFixed whether no object can come, go or move once it is there, so that a client need not hear of what lies behind {@code upToId}
 */
public record QueryDifference(Collection<String> removed, Set<String> changed, boolean isFixed) {
    /** The response of a call, whose new result is {@code ids}. */
    public ObjectNode answer(AccountId account, Arguments arguments, String since, String state, List<String> ids) {
        return answer(account, arguments, since, state, ids, ids.size());
    }

    /** The same, where {@code ids} may end with the last changed object. */
    public ObjectNode answer(
            AccountId account, Arguments arguments, String since, String state, List<String> ids, long total) {
        ObjectNode response = Json.object()
                .put("accountId", Ids.of(account))
                .put("oldQueryState", since)
                .put("newQueryState", state);
        if (arguments.flag("calculateTotal")) {
            response.put("total", total);
        }
        int last = isFixed
                ? arguments
                        .text("upToId")
                        .map(ids::indexOf)
                        .filter(place -> place >= 0)
                        .orElse(ids.size())
                : ids.size();
        ArrayNode added = Json.array();
        for (int index = 0; index < Math.min(ids.size(), last + 1); index++) {
            if (changed.contains(ids.get(index))) {
                added.addObject().put("id", ids.get(index)).put("index", index);
            }
        }
        long most = arguments.number("maxChanges", 0).orElse(Long.MAX_VALUE);
        if (removed.size() + added.size() > most) {
            throw new MethodError("tooManyChanges", "more than " + most + " objects changed");
        }
        response.set("removed", Json.array(removed, id -> id));
        response.set("added", added);
        return response;
    }
}
