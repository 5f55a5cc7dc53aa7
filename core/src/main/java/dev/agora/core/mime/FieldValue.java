package dev.agora.core.mime;

import dev.agora.core.model.LinearText;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A structured field: a value and its parameters, {@code text/plain; charset=utf-8} (RFC 2045 §5.1, RFC 2183). Read leniently.
 *
 * @param value as written
 * @param parameters as written, in order, names without regard to case given once
 */
public record FieldValue(String value, Map<String, String> parameters) {
    private static final int MOST_PARAMETERS = 64;
    private static final Pattern PIECE = Pattern.compile("(.+)\\*([0-9]+)\\*?");

    /** A value that its first parameter follows without a semicolon. */
    private static final Pattern UNENDED = Pattern.compile("[^\\s;=(\"]++(?=\\s++[\\w*-]++=)");

    /** Copies the parameters, keeping their order. */
    public FieldValue {
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    }

    /** A parameter by its name without regard to case; empty text when it is not there. */
    public String parameter(String name) {
        for (Map.Entry<String, String> parameter : parameters.entrySet()) {
            if (parameter.getKey().equalsIgnoreCase(name)) {
                return parameter.getValue();
            }
        }
        return "";
    }

    /** The parameters, where a value that was cut in pieces is one: {@code name*0} and {@code name*1} are {@code name} (RFC 2231 §6). */
    public Map<String, String> joined() {
        Map<String, String> joined = new LinkedHashMap<>();
        parameters.forEach((name, value) -> {
            Matcher piece = PIECE.matcher(name);
            if (!piece.matches()) {
                joined.putIfAbsent(name, value);
            } else if (piece.group(2).equals("0")) {
                join(piece.group(1), joined);
            }
        });
        return joined;
    }

    private void join(String name, Map<String, String> joined) {
        boolean isEncoded = !parameter(name + "*0*").isEmpty();
        StringBuilder whole = new StringBuilder();
        int length;
        int number = 0;
        do {
            length = whole.length();
            String plain = parameter(name + "*" + number);
            whole.append(isEncoded ? plain.replace("%", "%25") : plain).append(parameter(name + "*" + number + "*"));
            number++;
        } while (whole.length() > length);
        joined.putIfAbsent(isEncoded ? name + "*" : name, whole.toString());
    }

    /** Reads a field's value. */
    public static FieldValue parse(String text) {
        Matcher unended = UNENDED.matcher(text);
        FieldReader reader =
                new FieldReader(unended.lookingAt() ? unended.group() + ";" + text.substring(unended.end()) : text);
        String value = reader.until(';').strip();
        Map<String, String> parameters = new LinkedHashMap<>();
        Set<String> seen = new HashSet<>();
        while (reader.skip(';') && parameters.size() < MOST_PARAMETERS) {
            String name = reader.untilAny("=;").strip();
            if (reader.skip('=')) {
                String parameter = reader.parameterValue();
                if (!name.isEmpty() && seen.add(LinearText.lower(name))) {
                    parameters.put(name, parameter);
                }
            }
        }
        return new FieldValue(value, parameters);
    }
}
