package dev.agora.core.wire.lmtp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.DeliveryService.Recipient;
import dev.agora.core.mail.DeliveryService.Resolution;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Reason;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Room;
import dev.agora.core.wire.lmtp.LmtpAction.Reply;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** New mail while the disks or a mailbox have no room. Source: RFC 5321 §4.2.2, RFC 3463 §3.4. */
class NoSpaceTest {
    private Optional<String> noSpace = Optional.of("the disk of node 1 is short of space");

    private final AtomicInteger putOff = new AtomicInteger();

    private final LmtpSession session = new LmtpSession(
            "mail.example", 1000, true, NoSpaceTest::noSpool, () -> noSpace, Allowance.UNBOUNDED, () -> {});

    @Test
    void refusesMailBeforeItIsSentAndTakesItLater() {
        session.next(bytes("LHLO mta.example\r\n"), false);

        assertThat(session.next(bytes("MAIL FROM:<a@example.org>\r\n"), false))
                .contains(new Reply("452 4.3.1 the disk of node 1 is short of space\r\n"));
        noSpace = Optional.empty();
        assertThat(session.next(bytes("MAIL FROM:<a@example.org>\r\n"), false)).contains(new Reply("250 2.1.0 OK\r\n"));
    }

    @Test
    void boundsTheTransactionsOfAllConnectionsTogether() {
        Room room = Room.ofUsers(8 << 20);
        LmtpSession greedy = greeted(room);
        assertThat(mail(greedy)).startsWith("250");
        Resolution found = new Resolution.Found(new Recipient("x".repeat(512), new AccountId(1), "", Optional.empty()));
        IntStream.range(0, LmtpSession.MOST_RECIPIENTS).forEach(_ -> greedy.resolved(found));

        assertThat(Stream.generate(() -> mail(greeted(room))).limit(100))
                .last()
                .asString()
                .startsWith("452 4.3.1");
        putOff.set(0);
        assertThat(greedy.resolved(found).text()).startsWith("452 4.3.1");
        assertThat(putOff).hasValue(1);
        assertThat(room.taken()).isLessThanOrEqualTo(8 << 20);

        greedy.ended();
        assertThat(mail(greeted(room))).startsWith("250");
    }

    private LmtpSession greeted(Room room) {
        LmtpSession fresh = new LmtpSession(
                "mail.example",
                1000,
                true,
                NoSpaceTest::noSpool,
                Optional::empty,
                room.of(new Object()),
                putOff::incrementAndGet);
        fresh.next(bytes("LHLO mta.example\r\n"), false);
        return fresh;
    }

    private static String mail(LmtpSession greeted) {
        return ((Reply) greeted.next(bytes("MAIL FROM:<a@example.org>\r\n"), false)
                        .orElseThrow())
                .text();
    }

    @ParameterizedTest
    @CsvSource({"false, OVER_QUOTA, 452 4.2.2", "true, OVER_QUOTA, 552 5.2.2", "true, NO_SPACE, 452 4.3.1"})
    void refusesForGoodOnlyOverQuotaAndByPolicy(boolean refuses, Reason reason, String code) {
        LmtpSession asked = new LmtpSession(
                "mail.example", 1000, refuses, NoSpaceTest::noSpool, Optional::empty, Allowance.UNBOUNDED, () -> {});

        assertThat(asked.delivered(List.of(new WriteResult.Refused<>(reason, "full"))))
                .isEqualTo(new Reply(code + " full\r\n"));
    }

    private static Spool noSpool() {
        throw new IllegalStateException("no message comes here");
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }
}
