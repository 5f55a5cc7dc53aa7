package dev.agora.core.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.Listing;

/** The arguments and the answer of a method whose list comes in pages. Stateless. */
public final class Paging {
    private Paging() {}

    /** The page that {@code text}, {@code from} and {@code limit} ask for. @throws AdminException when the limit is out of range */
    public static Listing.Request request(JsonNode arguments) throws AdminException {
        int most = Listing.Request.MOST_ROWS;
        long limit = arguments.hasNonNull("limit")
                ? AdminHandler.number(arguments, "limit", 1, most)
                        .orElseThrow(
                                () -> AdminException.invalidArguments("limit must be a whole number from 1 to " + most))
                : most;
        return new Listing.Request(
                arguments.path("text").asText(""), arguments.path("from").asText(""), (int) limit);
    }

    /** The answer: {@code list}, and {@code next}, which is null on the last page. */
    public static ObjectNode answer(Listing<ObjectNode> page) {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        answer.putArray("list").addAll(page.rows());
        return answer.put("next", page.next().orElse(null));
    }
}
