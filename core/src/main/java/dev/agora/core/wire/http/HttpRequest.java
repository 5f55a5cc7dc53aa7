package dev.agora.core.wire.http;

import dev.agora.core.model.LinearText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The head of a request.
 *
 * @param method in capitals, {@code GET}
 * @param path as it was sent, percent-encoding left as it is, without the query
 * @param query parameters, decoded; the values of a repeated one are joined by commas
 * @param fields header fields, names without regard to case
 */
public record HttpRequest(
        String method, String path, Map<String, String> query, SortedMap<String, List<String>> fields) {
    /** Copies the maps. */
    public HttpRequest {
        query = Map.copyOf(query);
        SortedMap<String, List<String>> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        copy.putAll(fields);
        fields = Collections.unmodifiableSortedMap(copy);
    }

    /** Whether it has this method; HEAD counts as GET (RFC 9110 §9.3.2). */
    public boolean is(String wanted) {
        return method.equals(wanted) || (wanted.equals("GET") && method.equals("HEAD"));
    }

    /** The first value of a header field. */
    public Optional<String> field(String name) {
        List<String> values = fields.get(name);
        return values == null ? Optional.empty() : Optional.of(values.getFirst());
    }

    /** Whether a browser says that a page of the site in {@code Host} makes this request (RFC 6454 §7). */
    public boolean isOfOwnPage() {
        return field("Origin")
                .map(origin -> origin.replaceFirst("^https?://", ""))
                .filter(origin -> !origin.isEmpty() && field("Host").equals(Optional.of(origin)))
                .isPresent();
    }

    /** A query parameter; empty text when it is absent. */
    public String parameter(String name) {
        return query.getOrDefault(name, "");
    }

    /** The length of the body where it was announced. */
    public OptionalLong contentLength() {
        Optional<String> length = field("Content-Length").filter(value -> value.matches("[0-9]{1,18}"));
        return length.isPresent() ? OptionalLong.of(Long.parseLong(length.get())) : OptionalLong.empty();
    }

    /** The media type of the body in small letters, without parameters; empty text when none is given. */
    public String contentType() {
        String value = field("Content-Type").orElse("");
        int end = value.indexOf(';');
        return LinearText.lower((end < 0 ? value : value.substring(0, end)).strip());
    }
}
