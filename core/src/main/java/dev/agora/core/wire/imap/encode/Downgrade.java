package dev.agora.core.wire.imap.encode;

import dev.agora.core.mime.Address;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.FieldValue;
import dev.agora.core.runtime.Turns;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apache.james.mime4j.codec.EncoderUtil;

/**
 * Puts the values of ENVELOPE and BODYSTRUCTURE into US-ASCII for a session that has not enabled UTF-8. Values have a character for each octet. Those in US-ASCII, and
 * all values of other sessions, stay as they are. Confined to its connection. Source: RFC 6858 §2, ADR 58.
 */
final class Downgrade {
    private static final Optional<String> NO_MAILBOX = Optional.of("invalid");
    private static final Optional<String> NO_HOST = Optional.of("internationalized-address.invalid");

    private static final Pattern ESCAPED = Pattern.compile("[^A-Za-z0-9._-]");
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private final BooleanSupplier isUtf8;

    Downgrade(BooleanSupplier isUtf8) {
        this.isUtf8 = isUtf8;
    }

    /** Text for people, in encoded words (§2.3). */
    Optional<String> text(Optional<String> octets) {
        return octets.map(text -> fits(text) ? text : words(DecodedText.ofHeader(text)));
    }

    /** An identifier; left out where it does not fit, since a changed one might name something else (§2.4). */
    Optional<String> identifier(Optional<String> octets) {
        return octets.filter(this::fits);
    }

    /** A value that a client needs and that has no encoding, such as a date or a media type: each other octet becomes {@code ?}. */
    String token(String octets) {
        return fits(octets) ? octets : octets.replaceAll("\\P{ASCII}", "?");
    }

    /** An address; one that US-ASCII cannot spell becomes an invalid one, and shows in the name (§2.1). */
    Address address(Address address) {
        if (address.isGroupStart()) {
            return new Address(address.name(), address.route(), text(address.mailbox()), address.host());
        }
        if (fits(address.mailbox().orElse("")) && fits(address.host().orElse(""))) {
            return new Address(text(address.name()), identifier(address.route()), address.mailbox(), address.host());
        }
        String written = DecodedText.ofHeader(address.addrSpec());
        String shown = address.name()
                .map(name -> DecodedText.ofHeader(name) + " (" + written + ")")
                .orElse(written);
        return new Address(Optional.of(words(shown)), Optional.empty(), NO_MAILBOX, NO_HOST);
    }

    /** The parameters of a field. §2.2 would drop a value that does not fit; the form of RFC 2231 §4 lets a file keep its name. */
    Map<String, String> parameters(FieldValue field) {
        for (Map.Entry<String, String> parameter : field.parameters().entrySet()) {
            if (parameter.getKey().contains("*") || !fits(parameter.getKey()) || !fits(parameter.getValue())) {
                return Turns.whole(() -> fitted(field));
            }
        }
        return field.parameters();
    }

    private Map<String, String> fitted(FieldValue field) {
        Map<String, String> parameters = new LinkedHashMap<>();
        FieldValue joined = new FieldValue(field.value(), field.joined());
        joined.parameters().forEach((name, value) -> {
            if (fits(name) && fits(value)) {
                parameters.put(name, value);
            } else if (fits(name)) {
                String plain = name.endsWith("*") ? name.substring(0, name.length() - 1) : name;
                parameters.put(plain + "*", extended(DecodedText.ofJoinedParameter(joined, plain)));
            }
        });
        return parameters;
    }

    private boolean fits(String octets) {
        return isUtf8.getAsBoolean() || DecodedText.isAscii(octets);
    }

    private static String words(String text) {
        return EncoderUtil.encodeEncodedWord(
                text, EncoderUtil.Usage.WORD_ENTITY, 0, StandardCharsets.UTF_8, EncoderUtil.Encoding.B);
    }

    private static String extended(String text) {
        return "utf-8''"
                + ESCAPED.matcher(DecodedText.octets(text))
                        .replaceAll(octet ->
                                "%" + HEX.toHexDigits((byte) octet.group().charAt(0)));
    }
}
