package dev.agora.core.bootstrap.terminal;

import dev.agora.core.runtime.Ticker;
import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Shows a long command's progress on standard error: count, speed and time left. On a terminal one line that changes,
 * else a line now and then. Safe for all threads.
 */
public final class Meter {
    private static final long NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LINE_SECONDS = 10;

    private final PrintStream out;
    private final boolean isTerminal;
    private final Ticker ticker;
    private final String noun;
    private final long units;
    private final long started;
    private long shown;
    private long counted;
    private long octets;
    private long reached;
    private int width;

    /**
     * Counts things.
     *
     * @param noun what they are called
     * @param units what is to be done, in the unit of {@link #reached}; 0 when that is not known
     */
    Meter(PrintStream out, boolean isTerminal, Ticker ticker, String noun, long units) {
        this.out = out;
        this.isTerminal = isTerminal;
        this.ticker = ticker;
        this.noun = noun;
        this.units = units;
        this.started = ticker.nanos();
        this.shown = started;
    }

    /** One on the standard error of a command. */
    public static Meter of(Environment environment, String noun, long units) {
        return new Meter(environment.err(), environment.isTerminal(), Ticker.system(), noun, units);
    }

    /** So many things are done. */
    public synchronized void count(long done) {
        counted = done;
        show();
    }

    /** So many octets more were moved. */
    public synchronized void octets(long more) {
        octets += more;
    }

    /** So many units are done. */
    public synchronized void reached(long done) {
        reached = Math.min(done, units); // Mail may come in while a command runs.
        show();
    }

    private void show() {
        long now = ticker.nanos();
        if (now - shown >= (isTerminal ? 1 : LINE_SECONDS) * NANOS) {
            shown = now;
            print(line(now));
        }
    }

    private String line(long now) {
        double seconds = Math.max(1, now - started) / (double) NANOS;
        String line = String.format(Locale.ROOT, "%,d %s, %,.0f/s", counted, noun, counted / seconds);
        if (octets > 0) {
            line += String.format(Locale.ROOT, ", %.1f MB/s", octets / seconds / 1e6);
        }
        if (units == 0 || reached == 0) {
            return line;
        }
        long left = (long) (seconds * (units - reached) / reached);
        return line
                + String.format(
                        Locale.ROOT,
                        ", %d %%, %d:%02d:%02d left",
                        100 * reached / units,
                        left / 3600,
                        left / 60 % 60,
                        left % 60);
    }

    private void print(String line) {
        if (isTerminal) {
            out.print("\r" + line + " ".repeat(Math.max(0, width - line.length())));
            out.flush();
            width = line.length();
        } else {
            out.println(line);
        }
    }

    /** Prints a line of its own. It may hold users' names, whose control characters a terminal would obey. */
    public synchronized void say(String line) {
        interrupt();
        out.println(line.replaceAll("\\p{Cc}", "?"));
    }

    /** Something else is printed now. */
    public synchronized void interrupt() {
        if (width > 0) {
            out.print("\r" + " ".repeat(width) + "\r");
            width = 0;
        }
    }

    /** Shows the last state, when it took long enough that somebody may have looked. */
    public synchronized void end() {
        long now = ticker.nanos();
        if (now - started >= NANOS) {
            print(line(now));
            if (isTerminal) {
                out.println();
                width = 0;
            }
        }
    }
}
