package dev.agora.core.wire.imap.decode;

import dev.agora.core.mail.Spool;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.wire.imap.command.Octets;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the bytes of a client into commands. Holds at most one command, within its limits; a literal's room grows with what has come, never
 * with what was announced. Lines end in CRLF or LF. Confined to its connection. Source: RFC 9051 §2.2.1, §4.3; RFC 7888.
 */
public final class ImapFramer {
    private static final int FIRST_ROOM = 256;
    private static final int LONGEST_TAG = 64;
    /** A command as short as this needs no allowance: whoever only wants to log in gets in. */
    private static final int FREE_OCTETS = 1024;

    /** Octets of a command's messages that are held in memory, before further ones go to files whatever their size. */
    private static final long MOST_HELD_MESSAGES = 1L << 20;

    /** The memory for one range of a sequence set: parsed, sorted and merged. */
    private static final int RANGE_OCTETS = 96;

    private static final int FREE_RANGES = 1024;

    private static final Pattern UPLOAD =
            Pattern.compile("\\S++ (?:APPEND|(?:UID )?REPLACE \\S++) (.*)", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    private static final long MOST_SKIPPED = 1L << 20;
    private static final byte[] NOTHING = {};

    private FrameLimits limits;
    private Allowance allowance;
    private Allowance disk = Allowance.UNBOUNDED;
    private final List<Octets> lines = new ArrayList<>(1);
    private final List<Octets> literals = new ArrayList<>();
    private byte[] room = NOTHING;
    private int used;
    private int literalOctets = -1;
    private @Nullable Supplier<Spool> spools;
    private @Nullable Spool spool;
    private long lineTotal;
    private long setTotal;
    private long commas;
    private long literalTotal;
    private long messageTotal;
    private long skipped;
    private String skipTag = "*";
    private int held;
    private boolean hasRoom = true;
    private boolean isBroken;

    /** Whether the first line of the present command is that of an upload; known from its first literal on. */
    private boolean isUpload;

    /** A framer at the beginning of a stream; what it holds of a command is taken from {@code allowance}. */
    public ImapFramer(FrameLimits limits, Allowance allowance) {
        this.limits = limits;
        this.allowance = allowance;
    }

    /** Sets the limits of what comes from now on, and from where its room is taken: after login. */
    public void limits(FrameLimits newLimits, Allowance room) {
        limits = newLimits;
        allowance.giveBack();
        allowance = room;
    }

    /** Puts messages that are to be appended into spools from now on, within {@code roomOnDisk}; whoever gets the command releases them. */
    public void spoolMessages(Supplier<Spool> source, Allowance roomOnDisk) {
        spools = source;
        disk = roomOnDisk;
    }

    /** Forgets what has come of an incomplete command: after STARTTLS, at the end. */
    public void reset() {
        if (spool != null) {
            spool.close();
        }
        literals.forEach(Octets::release);
        clear();
        allowance.giveBack();
        disk.giveBack();
    }

    private void clear() {
        spool = null;
        lines.clear();
        literals.clear();
        release();
        literalOctets = -1;
        lineTotal = 0;
        setTotal = 0;
        commas = 0;
        literalTotal = 0;
        messageTotal = 0;
        skipped = 0;
        held = 0;
        hasRoom = true;
    }

    /** Whether nothing of a next command has come yet. */
    public boolean isIdle() {
        return lines.isEmpty() && used == 0 && literalOctets < 0 && skipped == 0;
    }

    /**
     * The next frame, or empty when {@code input} was used up without completing one. Takes no byte beyond the frame, so call it again while
     * the input has bytes left. After {@link Frame.Fatal} it only ever returns that. A command keeps its room until the next call.
     */
    public Optional<Frame> next(ByteBuffer input) {
        if (isBroken) {
            return Optional.of(new Frame.Fatal("Stream lost"));
        }
        if (isIdle()) {
            allowance.giveBack();
            disk.giveBack();
        }
        while (true) {
            if (!hasRoom) {
                return Optional.of(fatal("[UNAVAILABLE] Too much is being sent at once, try again later"));
            }
            if (literalOctets >= 0) {
                takeLiteral(input);
                if (literalOctets >= 0 && hasRoom) {
                    return Optional.empty();
                }
                continue;
            }
            boolean isComplete = takeLine(input);
            if (!hasRoom) {
                continue;
            }
            if (!isComplete) {
                return skipped > MOST_SKIPPED ? Optional.of(fatal("Line without end")) : Optional.empty();
            }
            Optional<Frame> frame = lineEnded();
            if (frame.isPresent()) {
                return frame;
            }
        }
    }

    private void takeLiteral(ByteBuffer input) {
        int count = Math.min(input.remaining(), literalOctets - used);
        Spool open = spool;
        if (open != null) {
            // The spool's buffer grows by doubling, and the rest goes to a file.
            count(2 * Math.clamp(Spool.MOST_IN_MEMORY / 2 - used, 0, count));
            hasRoom &= messageTotal <= Spool.MOST_IN_MEMORY || disk.take(count);
            open.write(input, count);
        } else {
            ensureRoom(count, literalOctets);
            input.get(room, used, count);
        }
        used += count;
        if (used == literalOctets) {
            if (open != null && messageTotal > MOST_HELD_MESSAGES) {
                open.writeThrough();
            }
            literals.add(
                    open != null
                            ? Octets.spooled(open)
                            : Octets.owning(room.length == used ? room : Arrays.copyOf(room, used)));
            spool = null;
            release();
            literalOctets = -1;
        }
    }

    /** Takes bytes up to the line's end; true when it was there. Of a line that is too long only its end is kept. */
    private boolean takeLine(ByteBuffer input) {
        int start = input.position();
        int end = start;
        long commasBefore = commas;
        while (end < input.limit() && input.get(end) != '\n') {
            byte octet = input.get(end++);
            commas += octet == ',' ? 1 : 0;
            setTotal += octet == ',' || (octet >= '0' && octet <= ':') ? 1 : 0;
        }
        boolean complete = end < input.limit();
        int count = end - start;
        long most = limits.lineBytes() + Math.min(setTotal, limits.setBytes()) - lineTotal;
        if (skipped > 0 || used + (long) count > most) {
            skip(input, count);
        } else {
            count(commas > FREE_RANGES ? RANGE_OCTETS * (int) (commas - commasBefore) : 0);
            ensureRoom(count, limits.lineBytes() + limits.setBytes());
            input.get(room, used, count);
            used += count;
        }
        if (complete) {
            input.get();
        }
        return complete;
    }

    /** Learns the tag from the beginning, then keeps only the last octets, where a literal may be announced. */
    private void skip(ByteBuffer input, int count) {
        if (skipped == 0) {
            int seen = Math.min(count, Math.max(0, 2 * LONGEST_TAG - used));
            byte[] head = Arrays.copyOf(room, used + seen);
            input.get(input.position(), head, used, seen);
            skipTag = tag(lines.isEmpty() ? head : lines.getFirst().array());
        }
        skipped += Math.max(1, count);
        int before = Math.min(used, LONGEST_TAG);
        int keep = Math.min(count, LONGEST_TAG);
        byte[] tail = new byte[2 * LONGEST_TAG];
        System.arraycopy(room, used - before, tail, 0, before);
        input.position(input.position() + count - keep);
        input.get(tail, before, keep);
        room = tail;
        used = before + keep;
    }

    private Optional<Frame> lineEnded() {
        if (used > 0 && room[used - 1] == '\r') {
            used--;
        }
        byte[] line = Arrays.copyOf(room, used);
        boolean wasSkipped = skipped > 0;
        String tag = wasSkipped
                ? skipTag
                : tag(lines.isEmpty() ? line : lines.getFirst().array());
        Announcement announced = Announcement.atEndOf(line);
        release();
        if (wasSkipped) {
            String text = "Line too long, at most " + limits.lineBytes() + " octets"
                    + (limits.setBytes() == 0 ? "" : " and " + limits.setBytes() + " of sequence sets");
            return refuse(announced, new Frame.LineTooLong(tag, text), text);
        }
        lineTotal += line.length;
        if (announced == null) {
            lines.add(Octets.owning(line));
            RawCommand raw = new RawCommand(lines, literals);
            clear();
            return Optional.of(new Frame.Command(raw));
        }
        lines.add(Octets.owning(Arrays.copyOf(line, announced.start())));
        return announced(tag, announced);
    }

    private Optional<Frame> announced(String tag, Announcement announced) {
        boolean isMessage = isMessage();
        long limit = isMessage ? limits.messageBytes() - messageTotal : limits.literalBytes() - literalTotal;
        if (literals.size() >= limits.literals()) {
            String text = "At most " + limits.literals() + " literals in one command";
            return refuse(announced, new Frame.LineTooLong(tag, text), text);
        }
        if (announced.octets() > limit) {
            String text = (isMessage ? "[TOOBIG] " : "") + "Literal too large, at most " + limit + " octets";
            return refuse(announced, new Frame.LiteralTooLarge(tag, announced.octets(), limit, isMessage), text);
        }
        if (isMessage) {
            messageTotal += announced.octets();
        } else {
            literalTotal += announced.octets();
        }
        literalOctets = (int) announced.octets();
        spool = isMessage && spools != null ? spools.get() : null;
        return announced.synchronising() ? Optional.of(new Frame.Continuation()) : Optional.empty();
    }

    /** Literals of an upload are messages; only the first one may be the mailbox name, when the line before it ends where that belongs. */
    private boolean isMessage() {
        if (limits.messageBytes() == 0) {
            return false;
        }
        if (lines.size() > 1) {
            return isUpload;
        }
        byte[] first = lines.getFirst().array();
        Matcher upload = UPLOAD.matcher(text(Arrays.copyOf(first, Math.min(first.length, limits.lineBytes()))));
        isUpload = upload.matches();
        return isUpload && !upload.group(1).isEmpty();
    }

    /** Drops the command. When a literal follows without leave, the stream cannot be followed and ends with {@code farewell}. */
    private Optional<Frame> refuse(@Nullable Announcement announced, Frame refusal, String farewell) {
        if (announced != null && !announced.synchronising()) {
            return Optional.of(fatal(farewell));
        }
        reset();
        return Optional.of(refusal);
    }

    private Frame fatal(String text) {
        reset();
        isBroken = true;
        return new Frame.Fatal(text);
    }

    private static String tag(byte[] line) {
        int end = 0;
        while (end < line.length && end < LONGEST_TAG && Tokens.isTagCharacter(line[end])) {
            end++;
        }
        boolean isTag = end > 0 && end < line.length && line[end] == ' ';
        return isTag ? text(Arrays.copyOf(line, end)) : "*";
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private void count(int octets) {
        held += octets;
        hasRoom &= held <= FREE_OCTETS || allowance.take(octets);
    }

    private void ensureRoom(int count, int most) {
        if (used + count > room.length) {
            long doubled = Math.max(2L * room.length, FIRST_ROOM);
            int length = (int) Math.max((long) used + count, Math.min(doubled, most));
            count(length - room.length);
            room = Arrays.copyOf(room, length);
        }
    }

    private void release() {
        room = NOTHING;
        used = 0;
    }
}
