package dev.agora.distribution.mail;

import dev.agora.distribution.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What a Java process needs: its living objects, and all that is resident outside of its heap. The heap itself is resident with garbage and with room, which
 * changes by more from one collection to the next than thousands of sessions hold.
 */
final class JavaMemory {
    private static final Pattern ADDRESS = Pattern.compile("0x([0-9a-f]{8,16})");
    private static final Pattern MAPPING = Pattern.compile("^([0-9a-f]+)-[0-9a-f]+ .*");
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");
    private static final int HEXADECIMAL = 16;
    private static final int KILOBYTE = 1024;

    private final long process;

    JavaMemory(long process) {
        this.process = process;
    }

    /** In bytes, after a collection. */
    long needed() throws IOException {
        return living() + outsideOfHeap();
    }

    /** Bytes of the living objects. */
    long living() throws IOException {
        ask("GC.run"); // what only waits for its cleaner goes with the second collection, which the next question makes
        return TOTAL.matcher(ask("GC.class_histogram"))
                .results()
                .mapToLong(total -> Long.parseLong(total.group(1)))
                .findFirst()
                .orElseThrow(() -> new IOException("process " + process + " does not say how large its objects are"));
    }

    /** Resident bytes outside of the heap. */
    long outsideOfHeap() throws IOException {
        String heap = ask("GC.heap_info");
        long begin = addresses(heap).min().orElseThrow();
        long end = addresses(heap).max().orElseThrow();
        long bytes = 0;
        boolean isHeap = false;
        for (String line : Files.readAllLines(Path.of("/proc/" + process + "/smaps"))) {
            var mapping = MAPPING.matcher(line);
            if (mapping.matches()) {
                long at = Long.parseUnsignedLong(mapping.group(1), HEXADECIMAL);
                isHeap = at >= begin && at < end;
            } else if (!isHeap && line.startsWith("Pss:")) {
                bytes += Long.parseLong(line.replaceAll("\\D", "")) * KILOBYTE;
            }
        }
        return bytes;
    }

    private static java.util.stream.LongStream addresses(String heap) {
        return ADDRESS.matcher(heap)
                .results()
                .map((MatchResult found) -> found.group(1))
                .mapToLong(digits -> Long.parseLong(digits, HEXADECIMAL));
    }

    private String ask(String question) throws IOException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        return Tool.run(jcmd.toString(), Long.toString(process), question);
    }
}
