package dev.agora.core.security;

import dev.agora.core.model.LinearText;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rules for the address of a new account or alias. They refuse what would get no mail; stored addresses are not judged again. Pure. */
final class NewAddress {
    /** RFC 5321 §4.5.3.1.3, without the angle brackets. */
    static final int MAX_OCTETS = 254;

    /** RFC 5321 §4.1.2 dot-string without the plus sign, which parts the folder; domain of letters, digits, dots and dashes. */
    private static final Pattern ADDRESS = Pattern.compile(
            "[\\p{L}\\p{M}\\p{N}!#$%&'*/=?^_`{|}~-]+(\\.[\\p{L}\\p{M}\\p{N}!#$%&'*/=?^_`{|}~-]+)*@[\\p{L}\\p{M}\\p{N}-]+(\\.[\\p{L}\\p{M}\\p{N}-]+)*");

    private NewAddress() {}

    /** Why the text cannot become an address, with the remedy. It is judged as it would be stored, in lower case. */
    static Optional<String> problem(String text) {
        return remedy(LinearText.lower(text)).map(remedy -> "'" + text + "' is no account address: " + remedy);
    }

    private static Optional<String> remedy(String address) {
        if (address.getBytes(StandardCharsets.UTF_8).length > MAX_OCTETS
                || !ADDRESS.matcher(address).matches()) {
            return Optional.of("give user@domain, without '+', in at most " + MAX_OCTETS + " octets of UTF-8");
        }
        String usual = usual(address);
        return usual.equals(address)
                ? Optional.empty()
                : Optional.of("senders write some of its letters in another form, so give '" + usual + "'");
    }

    /** Undotted and composed (RFC 6532 §3.1), with a domain without full-width letters and the like (UTS #46 §5). */
    private static String usual(String address) {
        String plain = LinearText.undotted(address);
        int domain = plain.indexOf('@');
        return LinearText.composed(plain.substring(0, domain))
                + LinearText.lower(LinearText.normalized(plain.substring(domain), Normalizer.Form.NFKC));
    }
}
