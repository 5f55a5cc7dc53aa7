package dev.agora.core.wire.imap.decode;

import dev.agora.core.fuzz.Pieces;
import dev.agora.core.runtime.Allowance;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Commands and literals of IMAP from any bytes: each is read or refused, and however they come in pieces, the same ones are found. */
public final class ImapFuzz {
    /** Small enough that the bytes of a run reach all of them. */
    private static final FrameLimits LIMITS = new FrameLimits(300, 100, 60, 200, 4);

    private ImapFuzz() {}

    /** One run. Throws when a rule is broken. */
    public static void fuzzerTestOneInput(byte[] bytes) {
        List<Frame> whole = frames(List.of(ByteBuffer.wrap(bytes)));
        List<Frame> pieces = frames(Pieces.of(bytes));
        if (!whole.equals(pieces)) {
            throw new AssertionError("at once " + whole + ", in pieces " + pieces);
        }
        for (Frame frame : whole) {
            if (frame instanceof Frame.Command(RawCommand raw)) {
                var _ = ImapParser.parse(raw, false);
                var _ = ImapParser.parse(raw, true);
            }
        }
    }

    private static List<Frame> frames(List<ByteBuffer> pieces) {
        ImapFramer framer = new ImapFramer(LIMITS, Allowance.UNBOUNDED);
        List<Frame> frames = new ArrayList<>();
        for (ByteBuffer piece : pieces) {
            Optional<Frame> frame = framer.next(piece);
            while (frame.isPresent()) {
                frames.add(frame.get());
                if (frame.get() instanceof Frame.Fatal) {
                    return frames;
                }
                frame = framer.next(piece);
            }
        }
        framer.reset();
        return frames;
    }
}
