package dev.agora.core.submission;

import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mime.Address;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.HeaderBlock;
import dev.agora.core.model.LinearText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether a message is answered while the user is away: never to lists, robots, spam and failure reports. Pure. Source: RFC 5230 §4, RFC 3834 §2. */
final class VacationRules {
    private static final int MOST_FIELDS = 16;
    private static final List<String> TO = List.of("To", "Cc", "Bcc", "Resent-To", "Resent-Cc", "Resent-Bcc");
    private static final List<String> OF_LISTS = List.of(
            "List-Id", "List-Help", "List-Subscribe", "List-Unsubscribe", "List-Post", "List-Owner", "List-Archive");
    private static final Pattern ROBOT = Pattern.compile(
            "(mailer-daemon|listserv|majordomo|postmaster|no-?reply|do-?not-?reply|owner-.*|.*-request|.*-bounces?|bounces?[+-].*)@.*");

    /** Where SpamAssassin and Rspamd write their verdict. The sender of spam is forged. */
    private static final List<String> OF_FILTERS = List.of("X-Spam-Flag", "X-Spam-Status", "X-Spam");

    /** A forwarder's address that wraps the sender's domain and local part (SRS), with a stamp that changes each day. */
    private static final Pattern FORWARDED = Pattern.compile("srs0[=+-][^=]*=[^=]*=([^=]+)=(.+)@[^@]*");

    /** Such a stamp that the sender's own server puts in front (BATV). */
    private static final Pattern STAMP = Pattern.compile("^(prvs=[^=@]+=|btv1==[^=@]+==)");

    /** The values that forbid an answer; the others are about receipts. Source: MS-OXCMAIL, X-Auto-Response-Suppress. */
    private static final Pattern NO_ANSWER = Pattern.compile("all|oof|autoreply");

    private VacationRules() {}

    /** Whether {@code sender} may get an answer, who wrote to a user with these addresses. */
    static boolean answers(String sender, List<String> own, HeaderBlock header) {
        String from = LinearText.lower(sender);
        return from.contains("@")
                && !own.contains(from)
                && Stream.of(unwrapped(from), AccountView.plain(unwrapped(from)))
                        .noneMatch(ROBOT.asMatchPredicate())
                && value(header, "Auto-Submitted")
                        .map(said -> said.startsWith("no"))
                        .orElse(true)
                && value(header, "Precedence")
                        .filter(said -> said.matches("(bulk|junk|list)\\b.*"))
                        .isEmpty()
                && value(header, "X-Auto-Response-Suppress")
                        .filter(NO_ANSWER.asPredicate())
                        .isEmpty()
                && OF_FILTERS.stream()
                        .flatMap(name -> value(header, name).stream())
                        .noneMatch(said -> said.startsWith("yes"))
                && OF_LISTS.stream().allMatch(name -> header.value(name).isEmpty());
    }

    /** The name under which an answer to a sender is remembered. It keeps a forwarder's domain, or a stranger could have others count as answered. */
    static String person(String sender) {
        String address = LinearText.lower(sender);
        String own = unwrapped(address);
        // Behind a forwarder's SRS1+ comes the sender, not a sub-address.
        String name = own.startsWith("srs0+") || own.startsWith("srs1+") ? own : AccountView.plain(own);
        return FORWARDED.matcher(address).matches() ? name + address.substring(address.lastIndexOf('@')) : name;
    }

    private static String unwrapped(String address) {
        Matcher forwarded = FORWARDED.matcher(address);
        String own = forwarded.matches() ? forwarded.group(2) + "@" + forwarded.group(1) : address;
        return STAMP.matcher(own).replaceFirst("");
    }

    private static Optional<String> value(HeaderBlock header, String name) {
        return header.value(name).map(LinearText::lower);
    }

    /** The address that the sender wrote to. An answer from another one, or of a hidden recipient, would tell strangers of an address. */
    static Optional<String> addressed(List<String> own, HeaderBlock header) {
        return TO.stream()
                .flatMap(name -> header.values(name, MOST_FIELDS).stream())
                .flatMap(value -> Address.list(value).stream())
                .map(address -> LinearText.lower(DecodedText.ofHeader(address.addrSpec())))
                .flatMap(address -> Stream.of(address, AccountView.plain(address)))
                .filter(own::contains)
                .findFirst();
    }
}
