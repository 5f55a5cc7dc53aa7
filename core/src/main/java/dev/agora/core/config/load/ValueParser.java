package dev.agora.core.config.load;

import dev.agora.core.config.keys.ConfigKey;
import dev.agora.core.config.keys.Quantities;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads the text of a value as its type; empty when it is not allowed. Pure. */
final class ValueParser {
    private static final Pattern HOST_NAME = Pattern.compile(
            "(?=.{1,253}$)[A-Za-z0-9_]([A-Za-z0-9_-]{0,62})(\\.[A-Za-z0-9_]([A-Za-z0-9_-]{0,62}))*\\.?");
    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?\\d{1,18}");
    private static final Pattern DECIMAL = Pattern.compile("\\d{1,6}(\\.\\d{1,6})?");
    private static final int MAX_ENTRIES = 256;
    /** Port of an entry that names none. */
    static final int NO_PORT = 0;
    /** The scheme of a URL as group 1, and the user and password behind it. */
    static final Pattern LOGIN = Pattern.compile("^(https?://)[^/?#\\s]*@");

    private ValueParser() {}

    /** The value as the class that goes with the key's type. */
    static Optional<?> parse(ConfigKey key, String text) {
        return switch (key.type()) {
            case TEXT -> Optional.of(text).filter(_ -> !text.isEmpty() && inRange(key, text.length()));
            case NUMBER, PORT -> wholeNumber(text).filter(number -> inRange(key, number));
            case DECIMAL ->
                DECIMAL.matcher(text).matches()
                        ? Optional.of(Double.parseDouble(text))
                                .filter(number -> number >= key.minimum() && number <= key.maximum())
                        : Optional.empty();
            case DURATION ->
                Quantities.millis(text).filter(millis -> inRange(key, millis)).map(Duration::ofMillis);
            case SIZE -> Quantities.bytes(text).filter(bytes -> inRange(key, bytes));
            case ADDRESS -> host(text);
            case HOST_PORTS -> each(text, ValueParser::hostPort);
            case HOST_NAMES -> hostNames(text);
            case NODE_IDS -> each(text, ValueParser::nodeId);
            case ADDRESS_RANGES -> each(text, entry -> Optional.of(entry).filter(ValueParser::isRange));
            case CHOICE -> Optional.of(text.toLowerCase(Locale.ROOT)).filter(key.choices()::contains);
            case PATH -> text.isEmpty() || text.indexOf('\0') >= 0 ? Optional.empty() : Optional.of(text);
            case URL -> url(text);
        };
    }

    private static boolean inRange(ConfigKey key, long number) {
        return number >= key.minimum() && number <= key.maximum();
    }

    private static Optional<Long> wholeNumber(String text) {
        return WHOLE_NUMBER.matcher(text).matches() ? Optional.of(Long.parseLong(text)) : Optional.empty();
    }

    /** A host without brackets. */
    private static Optional<String> host(String text) {
        boolean bracketed = text.startsWith("[") && text.endsWith("]");
        String bare = bracketed ? text.substring(1, text.length() - 1) : text;
        if (bare.indexOf(':') >= 0) {
            return literal(bare).map(_ -> bare);
        }
        boolean dottedDigits = bare.matches("[0-9.]+");
        boolean valid = !bracketed
                && (dottedDigits
                        ? literal(bare).isPresent()
                        : HOST_NAME.matcher(bare).matches());
        return valid ? Optional.of(bare) : Optional.empty();
    }

    /** The IP address that a text is; empty for a name. */
    static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException notLiteral) {
            return Optional.empty();
        }
    }

    private static List<String> entries(String text) {
        return Arrays.stream(text.split("[;,]", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    /** Empty unless each entry can be read. */
    private static <T> Optional<List<T>> each(String text, Function<String, Optional<T>> parser) {
        List<String> entries = entries(text);
        List<T> parsed =
                entries.stream().flatMap(entry -> parser.apply(entry).stream()).toList();
        return parsed.size() == entries.size() ? bounded(parsed) : Optional.empty();
    }

    private static Optional<HostPort> hostPort(String entry) {
        int colon = entry.lastIndexOf(':');
        boolean withPort = entry.startsWith("[") ? entry.indexOf("]:") > 0 : colon >= 0 && entry.indexOf(':') == colon;
        if (!withPort) {
            return host(entry).map(host -> new HostPort(host, NO_PORT));
        }
        Optional<Long> port = wholeNumber(entry.substring(colon + 1)).filter(number -> number >= 1 && number <= 65_535);
        return port.flatMap(
                number -> host(entry.substring(0, colon)).map(host -> new HostPort(host, number.intValue())));
    }

    /** In small letters, as clients' names are compared. */
    private static Optional<List<String>> hostNames(String text) {
        List<String> names = entries(text).stream()
                .map(entry -> entry.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        boolean areNames = names.stream()
                .map(name -> name.startsWith("*.") ? name.substring(2) : name)
                .allMatch(name -> !name.matches("[0-9.]+")
                        && !name.endsWith(".")
                        && HOST_NAME.matcher(name).matches());
        return areNames ? bounded(names) : Optional.empty();
    }

    private static Optional<NodeId> nodeId(String entry) {
        return wholeNumber(entry)
                .filter(number -> number >= 1 && number <= Integer.MAX_VALUE)
                .map(number -> new NodeId(number.intValue()));
    }

    private static boolean isRange(String entry) {
        int slash = entry.indexOf('/');
        String address = slash < 0 ? entry : entry.substring(0, slash);
        // Java reads 10.1 as 10.0.0.1, which nobody means who names a range.
        boolean isInFull = address.indexOf(':') >= 0 || address.split("\\.", -1).length == 4;
        if (!isInFull || literal(address).isEmpty()) {
            return false;
        }
        int bits = InetAddress.ofLiteral(address).getAddress().length * 8;
        return slash < 0
                || wholeNumber(entry.substring(slash + 1))
                        .filter(prefix -> prefix >= 0 && prefix <= bits)
                        .isPresent();
    }

    private static <T> Optional<List<T>> bounded(List<T> list) {
        return list.isEmpty() || list.size() > MAX_ENTRIES ? Optional.empty() : Optional.of(List.copyOf(list));
    }

    /** Without user and password: no client here sends them, and URLs go into logs and to mail programs. */
    private static Optional<URI> url(String text) {
        try {
            URI uri = URI.create(LOGIN.matcher(text).replaceFirst("$1"));
            boolean web = "https".equals(uri.getScheme()) || "http".equals(uri.getScheme());
            return web && uri.getHost() != null ? Optional.of(uri) : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
