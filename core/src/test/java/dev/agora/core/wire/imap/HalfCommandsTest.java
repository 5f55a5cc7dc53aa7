package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Room;
import dev.agora.core.wire.imap.decode.Frame;
import dev.agora.core.wire.imap.decode.FrameLimits;
import dev.agora.core.wire.imap.decode.ImapFramer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A flood of half a command, from clients that have not logged in and from one that has. */
class HalfCommandsTest {
    private static final int FLOOD = 200;

    private final List<ImapFramer> flood = new ArrayList<>();

    @Test
    void boundsAnAddressAndLeavesTheOthersTheirShare() {
        Room room = Room.ofStrangers(32 << 20);

        long refused = refused(room, FrameLimits.beforeLogin(), "a ID (" + "x".repeat(60_000));

        assertThat(refused).isBetween(100L, 150L);
        assertThat(room.taken()).isLessThan(5L << 20);
        assertThat(next(framer(room, "192.0.2.1"), "a LOGIN anna secret\r\n")).containsInstanceOf(Frame.Command.class);
        ImapFramer other = framer(room, "192.0.2.2");
        flood.add(other);
        assertThat(next(other, "a ID (\"name\" \"" + "x".repeat(30_000) + "\")\r\n"))
                .containsInstanceOf(Frame.Command.class);

        flood.forEach(ImapFramer::reset);
        assertThat(room.taken()).isZero();
    }

    @Test
    void boundsTheSessionsOfAnAccountTogether() {
        Room room = Room.ofUsers(8 << 20);

        long refused =
                refused(room, FrameLimits.afterLogin(1 << 20), "a SEARCH BODY {200000+}\r\n" + "x".repeat(199_000));

        assertThat(refused).isGreaterThan(FLOOD - 25);
        assertThat(room.taken()).isLessThan(5L << 20);
    }

    @Test
    void keepsTheRoomOfACommandWhileItIsCarriedOut() {
        Room room = Room.ofUsers(8 << 20);
        ImapFramer framer = framer(room, "192.0.2.1");

        assertThat(next(framer, "a ID (\"name\" \"" + "x".repeat(30_000) + "\")\r\n"))
                .containsInstanceOf(Frame.Command.class);
        assertThat(room.taken()).isGreaterThan(30_000);

        assertThat(next(framer, "")).isEmpty();
        assertThat(room.taken()).isZero();
    }

    @Test
    void countsTheBufferOfALiteralThatHasJustDoubled() {
        Room room = Room.ofUsers(8 << 20);
        ImapFramer framer = new ImapFramer(FrameLimits.afterLogin(1 << 20), room.of("anna"));

        assertThat(next(framer, "a SEARCH BODY {250000+}\r\n" + "x".repeat(120_000)))
                .isEmpty();
        assertThat(next(framer, "x")).isEmpty();

        assertThat(room.taken()).isGreaterThanOrEqualTo(240_000);
    }

    private long refused(Room room, FrameLimits limits, String half) {
        long refused = 0;
        for (int connection = 0; connection < FLOOD; connection++) {
            ImapFramer framer = framer(room, "192.0.2.1");
            framer.limits(limits, room.of("192.0.2.1"));
            flood.add(framer);
            refused += next(framer, half).filter(Frame.Fatal.class::isInstance).stream()
                    .count();
        }
        return refused;
    }

    private static ImapFramer framer(Room room, String holder) {
        Allowance allowance = room.of(holder);
        return new ImapFramer(FrameLimits.beforeLogin(), allowance);
    }

    private static Optional<Frame> next(ImapFramer framer, String text) {
        return framer.next(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
    }
}
