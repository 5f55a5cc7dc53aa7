package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.security.Authenticator;
import dev.agora.core.wire.imap.execute.ImapServices;
import java.io.IOException;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A search that is narrowed by flags, numbers and dates finds what a look at each message finds. */
class NarrowedSearchTest extends OneImapNode {
    private static final int MESSAGES = 120;
    private static final int DAYS = 20;
    private static final int DAY_SECONDS = 86_400;

    private final Random random = new Random(1);

    /** A search key, and which message numbers it must find. */
    private record Key(String text, IntPredicate finds) {}

    /** The clock stands at the end of the last day. */
    @Override
    ImapServices services(Authenticator anna) {
        Sources sources =
                new Sources(() -> Instant.parse("2020-01-21T00:00:00Z"), Ticker.system(), RandomSource.seeded(1));
        return Loopback.services(node.mail, node.search, anna, sessions, sources);
    }

    @Test
    void findsWhatALookAtEachMessageFinds() throws IOException {
        try (Socket socket = connect()) {
            ask(socket, "a LOGIN anna secret\r\nb SELECT INBOX", "b OK");
            for (int number = 1; number <= MESSAGES; number++) {
                String flags = (number % 2 == 0 ? "\\Seen" : "$odd") + (number % 7 == 0 ? " \\Deleted" : "");
                String time = number % 3 == 0 ? "00:00:00" : "23:59:59";
                ask(
                        socket,
                        "c APPEND INBOX (%s) \"%02d-Jan-2020 %s +0000\" {1+}\r\nx".formatted(flags, day(number), time),
                        "c OK");
            }

            for (int round = 0; round < 500; round++) {
                Key key = key(random.nextInt(6));
                String numbers = IntStream.rangeClosed(1, MESSAGES)
                        .filter(key.finds)
                        .mapToObj(number -> " " + number)
                        .collect(Collectors.joining());
                assertThat(ask(socket, "d SEARCH " + key.text, "d OK"))
                        .as(key.text)
                        .contains("* SEARCH" + numbers + "\r\n");
            }
        }
    }

    private static int day(int number) {
        return number % DAYS + 1;
    }

    private static int ageSeconds(int number) {
        return (DAYS - day(number)) * DAY_SECONDS + (number % 3 == 0 ? DAY_SECONDS : 1);
    }

    private Key key(int depth) {
        if (depth == 0) {
            return leaf();
        }
        Key one = key(depth - 1);
        Key other = key(depth - 1);
        return switch (random.nextInt(3)) {
            case 0 -> new Key("NOT " + one.text, one.finds.negate());
            case 1 -> new Key("OR " + one.text + " " + other.text, one.finds.or(other.finds));
            default -> new Key("(" + one.text + " " + other.text + ")", one.finds.and(other.finds));
        };
    }

    private Key leaf() {
        int day = random.nextInt(DAYS) + 1;
        List<Key> all = List.of(
                new Key("SINCE " + day + "-Jan-2020", number -> day(number) >= day),
                new Key("BEFORE " + day + "-Jan-2020", number -> day(number) < day),
                new Key("ON " + day + "-Jan-2020", number -> day(number) == day),
                new Key(day + ":" + 5 * day, number -> number >= day && number <= 5 * day),
                new Key("OLDER " + day * DAY_SECONDS, number -> ageSeconds(number) >= day * DAY_SECONDS),
                new Key("YOUNGER " + day * DAY_SECONDS, number -> ageSeconds(number) <= day * DAY_SECONDS),
                new Key("SEEN", number -> number % 2 == 0),
                new Key("DELETED", number -> number % 7 == 0),
                new Key("KEYWORD $odd", number -> number % 2 == 1));
        return all.get(random.nextInt(all.size()));
    }
}
