package dev.agora.distribution.mail;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What all processes of a server take of the machine. */
final class Footprint {
    private static final int KILOBYTE = 1024;

    private Footprint() {}

    /** Resident bytes; pages that several processes share are counted once. */
    static long resident(Door server) throws IOException {
        long bytes = 0;
        for (ProcessHandle process : processes(server.process())) {
            bytes += proportional(process.pid());
        }
        return bytes;
    }

    /** Bytes that it needs: resident ones, and of a Java process those of {@link JavaMemory}. */
    static long needed(Door server) throws IOException {
        boolean isJava = ProcessHandle.of(server.process())
                .flatMap(process -> process.info().command())
                .filter(command -> command.endsWith("/java"))
                .isPresent();
        return isJava ? new JavaMemory(server.process()).needed() : resident(server);
    }

    /** Processor time of a process and of all that descend from it, since their start. */
    static Duration processor(long first) {
        return processes(first).stream()
                .map(process -> process.info().totalCpuDuration().orElse(Duration.ZERO))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** How often each thread of a process was given a processor since its start, by its folder in {@code /proc}. */
    static Map<Path, Long> wakes(long process) throws IOException {
        Map<Path, Long> wakes = new HashMap<>();
        for (Path thread : DurableFiles.entries(Path.of("/proc/" + process + "/task"))) {
            try {
                String[] counts =
                        Files.readString(thread.resolve("schedstat")).strip().split(" ");
                wakes.put(thread, Long.parseLong(counts[2]));
            } catch (IOException gone) {
                if (Files.exists(thread)) {
                    throw gone;
                }
            }
        }
        return wakes;
    }

    private static List<ProcessHandle> processes(long number) {
        return ProcessHandle.of(number).stream()
                .flatMap(first -> Stream.concat(Stream.of(first), first.descendants()))
                .toList();
    }

    private static long proportional(long process) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + process + "/smaps_rollup"))) {
            return lines.filter(line -> line.startsWith("Pss:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * KILOBYTE)
                    .sum();
        } catch (IOException | UncheckedIOException gone) {
            if (ProcessHandle.of(process).isPresent()) {
                throw new IOException("the memory of process " + process + " cannot be read", gone);
            }
            return 0;
        }
    }
}
