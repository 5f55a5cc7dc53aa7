package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Ids;
import java.util.List;
import java.util.Optional;

/**
 * The range of a query's result that a client asks for (RFC 8620 §5.5).
 *
 * @param position of the first result; counted from the end when it is negative
 * @param anchor id of a result around which the part lies; the position does not count then
 * @param offset from the anchor to the first result
 * @param limit most results
 */
public record QueryWindow(long position, Optional<String> anchor, long offset, long limit, boolean calculatesTotal) {
    /** Results that are given at once. */
    static final int MOST = 50_000;

    /** What a call asks for. */
    public static QueryWindow of(Arguments arguments, CallContext context) {
        return new QueryWindow(
                arguments.number("position", -Integer.MAX_VALUE).orElse(0L),
                arguments.text("anchor").map(context::id),
                arguments.number("anchorOffset", -Integer.MAX_VALUE).orElse(0L),
                Math.min(MOST, arguments.number("limit", 0).orElse((long) MOST)),
                arguments.flag("calculateTotal"));
    }

    /** How many results are needed to answer: behind the anchor if there is one, else from the first on. */
    public int needed() {
        long skipped = anchor.isPresent() ? Math.max(0, offset) : position;
        return skipped < 0 ? Integer.MAX_VALUE : (int) Math.min(Integer.MAX_VALUE, skipped + limit + 1);
    }

    /** The response with that part; {@code ids} are the first results, at least {@link #needed}, or all. */
    public ObjectNode answer(AccountId account, String state, List<String> ids, long total) {
        long first = position >= 0 ? position : Math.max(0, ids.size() + position);
        if (anchor.isPresent()) {
            int place = ids.indexOf(anchor.get());
            if (place < 0) {
                throw new MethodError("anchorNotFound", "the anchor is not among the results");
            }
            first = Math.max(0, place + offset);
        }
        int from = (int) Math.min(ids.size(), first);
        int to = (int) Math.min(ids.size(), from + limit);
        ObjectNode response = Json.object().put("accountId", Ids.of(account)).put("queryState", state);
        response.put("canCalculateChanges", true).put("position", first);
        response.set("ids", Json.array(ids.subList(from, to), id -> id));
        if (calculatesTotal) {
            response.put("total", total);
        }
        if (limit == MOST && to < ids.size()) {
            response.put("limit", MOST);
        }
        return response;
    }
}
