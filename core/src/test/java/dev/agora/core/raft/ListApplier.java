package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.raft.recovery.Standing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Appends entries to a list that it keeps in one file: the last entry and the epoch, the runs of the history, then the entries. */
final class ListApplier implements LogApplier {
    private final Path file;
    private final List<String> entries = new ArrayList<>();
    private final List<History.Run> runs = new ArrayList<>();
    private AppliedEntry last = new AppliedEntry(0, 0);
    private long epoch;
    private volatile List<String> published = List.of();
    private volatile CompletableFuture<Void> hold = CompletableFuture.completedFuture(null);
    private volatile Optional<String> damage = Optional.empty();

    volatile boolean isCheckDue;
    volatile boolean isDisplaced;
    volatile Runnable onInstall = () -> {};

    /** Runs for each entry that Ratis passes, also for one that it only replays. */
    volatile Runnable onEntry = () -> {};

    /** How many files that never change a checkpoint has beside the list. They are checked when one is installed. */
    private final int furtherFiles;

    ListApplier(Path file) throws IOException {
        this(file, 0);
    }

    ListApplier(Path file, int furtherFiles) throws IOException {
        this.furtherFiles = furtherFiles;
        this.file = file;
        load();
    }

    private void load() throws IOException {
        if (Files.exists(file)) {
            List<String> lines = Files.readAllLines(file);
            String[] at = lines.getFirst().split(" ", 3);
            last = new AppliedEntry(Long.parseLong(at[0]), Long.parseLong(at[1]));
            epoch = Long.parseLong(at[2]);
            runs.clear();
            long[] numbers = Stream.of(lines.get(1).split(" "))
                    .filter(text -> !text.isEmpty())
                    .mapToLong(Long::parseLong)
                    .toArray();
            for (int i = 0; i < numbers.length; i += 4) {
                runs.add(new History.Run(numbers[i], numbers[i + 1], numbers[i + 2], numbers[i + 3]));
            }
            entries.clear();
            entries.addAll(lines.subList(2, lines.size()));
            published = List.copyOf(entries);
        }
    }

    private void store(Path target) {
        try {
            String told = runs.stream()
                    .map(run -> run.firstIndex() + " " + run.epoch() + " " + run.term() + " " + run.digest())
                    .collect(Collectors.joining(" "));
            List<String> lines = new ArrayList<>(List.of(last.term() + " " + last.index() + " " + epoch, told));
            lines.addAll(entries);
            Path fresh = target.resolveSibling(target.getFileName() + ".new");
            Files.write(fresh, lines);
            Files.move(fresh, target, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failure) {
            throw new java.io.UncheckedIOException(failure);
        }
    }

    /** From now on its file counts as unreadable. */
    void damage(String reason) {
        damage = Optional.of(reason);
    }

    @Override
    public boolean isCheckDue() {
        return isCheckDue;
    }

    @Override
    public boolean isDisplaced() {
        return isDisplaced;
    }

    @Override
    public Optional<String> damage() {
        return damage;
    }

    @Override
    public Optional<String> damageOf(Path checkpoint) throws IOException {
        for (int number = 0; number < furtherFiles; number++) {
            if (!Files.readString(checkpoint.resolve("table" + number)).equals(tableContent(number))) {
                return Optional.of("table " + number + " has changed");
            }
        }
        return Optional.empty();
    }

    /** Applies nothing until {@code end} completes. */
    void holdUntil(CompletableFuture<Void> end) {
        hold = end;
    }

    List<String> entries() {
        return published;
    }

    @Override
    public synchronized AppliedEntry lastApplied() {
        return last;
    }

    @Override
    public History history() {
        if (Thread.currentThread().getName().endsWith("StateMachineUpdater")) {
            onEntry.run();
        }
        synchronized (this) {
            return new History(runs, last.index());
        }
    }

    @Override
    public synchronized Standing.Contents contents() {
        return new Standing.Counted(entries.size(), Instant.EPOCH);
    }

    @Override
    public synchronized long epoch() {
        return epoch;
    }

    @Override
    public synchronized void beginEpoch(long begun, Instant now) {
        epoch = begun;
        store(file);
    }

    private void reach(AppliedEntry at, long digest) {
        List<History.Run> longer =
                history().with(at.index(), epoch, at.term(), () -> digest).runs();
        runs.clear();
        runs.addAll(longer);
        last = at;
    }

    @Override
    public byte[] apply(AppliedEntry at, byte[] entry) {
        hold.join();
        return append(at, entry);
    }

    private synchronized byte[] append(AppliedEntry at, byte[] entry) {
        entries.add(new String(entry, StandardCharsets.UTF_8));
        reach(at, Arrays.hashCode(entry));
        store(file);
        published = List.copyOf(entries);
        return ByteBuffer.allocate(4).putInt(entries.size()).array();
    }

    @Override
    public synchronized void skip(AppliedEntry at) {
        reach(at, History.NO_DIGEST);
        store(file);
    }

    @Override
    public synchronized AppliedEntry checkpoint(Path directory) throws IOException {
        Files.createDirectories(directory);
        store(directory.resolve("list"));
        for (int number = 0; number < furtherFiles; number++) {
            Path table = file.resolveSibling("table" + number);
            if (Files.notExists(table)) {
                Files.writeString(table, tableContent(number));
            }
            Files.createLink(directory.resolve("table" + number), table);
        }
        return last;
    }

    private static String tableContent(int number) {
        return (number + " ").repeat((int) MOST_CHANGING_BYTES);
    }

    @Override
    public synchronized boolean install(Path directory) throws IOException {
        for (int number = 0; number < furtherFiles; number++) {
            assertThat(directory.resolve("table" + number)).hasContent(tableContent(number));
        }
        if (history().hasMoreThan(new ListApplier(directory.resolve("list")).history())) {
            return false;
        }
        Files.copy(directory.resolve("list"), file, StandardCopyOption.REPLACE_EXISTING);
        load();
        onInstall.run();
        return true;
    }
}
