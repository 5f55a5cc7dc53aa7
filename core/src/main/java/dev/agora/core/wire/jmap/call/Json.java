package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.agora.core.mime.MailDates;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;

/** JSON as JMAP has it: I-JSON (RFC 7493), read strictly and within bounds. Pure; safe for all threads. */
public final class Json {
    private static final int DEEPEST = 64;
    private static final int LONGEST_TEXT = 64 * 1024 * 1024;
    /** A value of two octets takes a hundred in memory, so the length of a request says too little. */
    private static final long MOST_TOKENS = 500_000;

    private static final int NODE_OCTETS = 64;
    /** RFC 8259 §8.1 lets a parser ignore it. */
    private static final byte[] BYTE_ORDER_MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);
    /** RFC 3339 §5.6: a year has four digits. */
    private static final int LAST_YEAR = 9999;

    /** An answer may be deeper than a request, and have any text of the request as a name. */
    private static final ObjectMapper MAPPER =
            mapper(StreamReadConstraints.builder().maxNameLength(LONGEST_TEXT));

    private static final ObjectMapper REQUESTS =
            mapper(StreamReadConstraints.builder().maxNestingDepth(DEEPEST).maxTokenCount(MOST_TOKENS));

    private Json() {}

    private static ObjectMapper mapper(StreamReadConstraints.Builder limits) {
        return new ObjectMapper(JsonFactory.builder()
                        // Its table would keep 6,000 names of any length, and is copied for each long one.
                        .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                        .streamReadConstraints(
                                limits.maxStringLength(LONGEST_TEXT).build())
                        .build())
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    }

    /** An empty object. */
    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** An empty array. */
    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /** An array of texts made of things. */
    public static <T> ArrayNode array(Collection<T> things, Function<T, String> text) {
        ArrayNode array = array();
        things.forEach(thing -> array.add(text.apply(thing)));
        return array;
    }

    /** Reads what a node wrote. @throws IOException when the bytes are no I-JSON */
    public static JsonNode read(byte[] bytes) throws IOException {
        return read(MAPPER, bytes);
    }

    /** Reads what a client sent, whose depth and number of values are bounded. @throws IOException when it is beyond that, or is no I-JSON */
    public static JsonNode request(byte[] bytes) throws IOException {
        return read(REQUESTS, bytes);
    }

    /** About how many octets a value takes in memory. */
    public static long weight(JsonNode value) {
        long octets = NODE_OCTETS;
        if (value instanceof TextNode text) {
            octets += weight(text.textValue());
        } else if (value.isBigInteger()) {
            octets += value.bigIntegerValue().bitLength(); // More than twice its digits.
        } else if (value instanceof ObjectNode object) {
            for (var field : object.properties()) {
                octets += weight(field.getKey()) + weight(field.getValue());
            }
        } else if (value instanceof ArrayNode array) {
            for (JsonNode element : array) {
                octets += weight(element);
            }
        }
        return octets;
    }

    /** Twice what it is written as, for writing makes a copy. */
    private static long weight(String text) {
        long octets = 0;
        for (int at = 0; at < text.length(); at++) {
            octets += written(text.charAt(at));
        }
        return 2 * octets;
    }

    /** The octets of a character in JSON: an escape, or UTF-8. */
    private static int written(char letter) {
        if (letter == '\n' || letter == '"' || letter == '\\') {
            return 2;
        }
        if (letter < ' ' || Character.isSurrogate(letter)) {
            return 6;
        }
        if (letter < 0x80) {
            return 1;
        }
        return letter < 0x800 ? 2 : 3;
    }

    private static JsonNode read(ObjectMapper mapper, byte[] bytes) throws IOException {
        int start = Arrays.mismatch(bytes, BYTE_ORDER_MARK) == BYTE_ORDER_MARK.length ? BYTE_ORDER_MARK.length : 0;
        // Jackson's own reader would replace what is no UTF-8.
        JsonNode value = mapper.readTree(new InputStreamReader(
                new ByteArrayInputStream(bytes, start, bytes.length), StandardCharsets.UTF_8.newDecoder()));
        if (!isWhole(value)) {
            throw new IOException("a text has half a character, or a number is too large");
        }
        return value;
    }

    /** Whether no text has half a surrogate pair, and all numbers are numbers, so that they can be written again (RFC 7493 §2). */
    private static boolean isWhole(JsonNode value) {
        if (value.isFloatingPointNumber()) {
            return Double.isFinite(value.doubleValue());
        }
        if (value.isTextual()) {
            return isWhole(value.textValue());
        }
        if (value.isObject()) {
            for (var field : value.properties()) {
                if (!isWhole(field.getKey()) || !isWhole(field.getValue())) {
                    return false;
                }
            }
            return true;
        }
        for (JsonNode element : value) {
            if (!isWhole(element)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isWhole(String text) {
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            if (Character.isHighSurrogate(next)
                    && at + 1 < text.length()
                    && Character.isLowSurrogate(text.charAt(at + 1))) {
                at++;
            } else if (Character.isSurrogate(next)) {
                return false;
            }
        }
        return true;
    }

    /** The bytes of a value in UTF-8. */
    public static byte[] write(JsonNode value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("a tree cannot be written", impossible);
        }
    }

    /** The value of a whole number that fits a long; empty for any other value. */
    public static Optional<Long> number(JsonNode value) {
        return value.isIntegralNumber() && value.canConvertToLong() ? Optional.of(value.longValue()) : Optional.empty();
    }

    /** A moment as a UTCDate, in whole seconds (RFC 8620 §1.4). */
    public static String date(Instant time) {
        return DateTimeFormatter.ISO_INSTANT.format(MailDates.writable(time));
    }

    /** The moment of a Date or UTCDate; empty when it is none. */
    public static Optional<Instant> date(JsonNode value) {
        return dateTime(value)
                .filter(date -> hasFourDigits(date.withOffsetSameInstant(ZoneOffset.UTC)))
                .map(OffsetDateTime::toInstant);
    }

    /** The same with its zone. */
    public static Optional<OffsetDateTime> dateTime(JsonNode value) {
        try {
            return value.isTextual()
                    ? Optional.of(OffsetDateTime.parse(value.textValue())).filter(Json::hasFourDigits)
                    : Optional.empty();
        } catch (DateTimeParseException none) {
            return Optional.empty();
        }
    }

    private static boolean hasFourDigits(OffsetDateTime date) {
        return date.getYear() >= 0 && date.getYear() <= LAST_YEAR;
    }
}
