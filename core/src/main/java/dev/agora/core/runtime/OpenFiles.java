package dev.agora.core.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The limit on this process's open files; each connection counts as one. */
public final class OpenFiles {
    private static final Pattern LIMIT = Pattern.compile("(?m)^Max open files +([0-9]+)");

    /** What a node has open for itself: its store, its log, the other nodes. */
    private static final int RESERVED = 1024;

    private static final int MOST = read();

    private OpenFiles() {}

    /** The limit that the system has set, {@code ulimit -n}; where it tells none, the largest number. */
    public static int most() {
        return MOST;
    }

    /** How many of them connections of clients may take: all but those reserved, and half of a small number. */
    public static int mostForClients() {
        return MOST - Math.min(RESERVED, MOST / 2);
    }

    /** How many of them the store may keep open: half of those reserved. */
    public static int mostForStore() {
        return (MOST - mostForClients()) / 2;
    }

    private static int read() {
        try {
            Matcher limit = LIMIT.matcher(Files.readString(Path.of("/proc/self/limits")));
            return limit.find() ? (int) Math.min(Integer.MAX_VALUE, Long.parseLong(limit.group(1))) : Integer.MAX_VALUE;
        } catch (IOException | NumberFormatException untold) {
            return Integer.MAX_VALUE;
        }
    }
}
