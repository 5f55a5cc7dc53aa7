package dev.agora.core.raft.recovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which entries a replica has applied, told by the runs of entries that one leader wrote. Two replicas that share a run share everything before
 * it (Log Matching, Raft paper §5.3), so the latest shared run tells where two histories part. Disks that were rolled back forget their votes and
 * elect a second leader for the same term; its run has another digest or begins elsewhere (ADR 87).
 *
 * @param runs ascending by first index; the oldest may be missing
 * @param lastIndex index of the last entry applied, 0 for none
 */
public record History(List<Run> runs, long lastIndex) {
    /** Runs that are kept and sent at most. */
    public static final int MAX_RUNS = 1000;

    /** Stands for the digest of an entry without commands, or of a run that has none. */
    public static final long NO_DIGEST = 0;

    private static final Pattern TIP = Pattern.compile("(\\d+:){4}-?\\d+");

    /** Entries of one term of one epoch, from {@code firstIndex} on; {@code digest} is that of the first one with commands. */
    public record Run(long firstIndex, long epoch, long term, long digest) {
        private boolean hasDigest() {
            return digest != NO_DIGEST;
        }

        private Office office() {
            return new Office(epoch, term);
        }

        private boolean contradicts(Run twin) {
            return firstIndex != twin.firstIndex
                    || (digest != twin.digest && digest != NO_DIGEST && twin.digest != NO_DIGEST);
        }
    }

    /** What has only one leader, unless disks were rolled back. */
    private record Office(long epoch, long term) {}

    /** Copies the list and keeps the latest runs. */
    public History {
        runs = List.copyOf(runs.subList(Math.max(0, runs.size() - MAX_RUNS), runs.size()));
    }

    /** The history with one more entry. {@code digest} is asked only while the entry's run has none. */
    public History with(long index, long epoch, long term, LongSupplier digest) {
        boolean goesOn = !runs.isEmpty() && runs.getLast().epoch == epoch && runs.getLast().term == term;
        if (goesOn && runs.getLast().digest != NO_DIGEST) {
            return new History(runs, index);
        }
        List<Run> longer = new ArrayList<>(runs);
        long first = goesOn ? longer.removeLast().firstIndex : index;
        longer.add(new Run(first, epoch, term, digest.getAsLong()));
        return new History(longer, index);
    }

    /** Index of the last entry that both replicas have applied alike; 0 when they share none. */
    public long common(History other) {
        Map<Office, Run> theirs = other.byOffice();
        long fork = fork(other).orElse(Long.MAX_VALUE);
        for (Run run : runs.reversed()) {
            Run twin = theirs.get(run.office());
            if (twin != null && run.firstIndex < fork) {
                return Math.min(endOf(run), other.endOf(twin));
            }
        }
        return 0;
    }

    /**
     * The entry behind which an import takes the changes of {@code source}: {@link #common}, or the one before a run that has commands only there.
     * Nothing tells where in that run they begin, and it has none here.
     */
    public long beforeChangesOf(History source) {
        long common = common(source);
        return runAt(common)
                .filter(own -> !own.hasDigest()
                        && source.runAt(common).filter(Run::hasDigest).isPresent())
                // Before log format 15, commands left no digest.
                .filter(own -> runs.subList(0, runs.indexOf(own)).stream().anyMatch(Run::hasDigest))
                .map(own -> own.firstIndex - 1)
                .orElse(common);
    }

    /** Where the first run begins that has other entries in the two replicas, though Raft takes them for the same. */
    public OptionalLong fork(History other) {
        Map<Office, Run> theirs = other.byOffice();
        for (Run run : runs) {
            Run twin = theirs.getOrDefault(run.office(), run);
            if (run.contradicts(twin) || lacksCommandsOf(run, other, twin) || other.lacksCommandsOf(twin, this, run)) {
                return OptionalLong.of(Math.min(run.firstIndex, twin.firstIndex));
            }
        }
        return OptionalLong.empty();
    }

    /** Whether this replica has only Raft's own entries in all places of the other's run, which has commands. */
    private boolean lacksCommandsOf(Run own, History other, Run theirs) {
        return !own.hasDigest() && theirs.hasDigest() && endOf(own) >= other.endOf(theirs);
    }

    /** Whether this replica is known to have entries that the other lacks. It is not known when the other has forgotten all runs of this one. */
    public boolean hasMoreThan(History other) {
        return common(other) < lastIndex && !other.hasForgotten(this);
    }

    /** Whether each of the two has applied entries that the other lacks, whatever their terms. */
    public boolean hasPartedFrom(History other) {
        long common = common(other);
        return common > 0 && common < Math.min(lastIndex, other.lastIndex);
    }

    /** Whether the runs that this replica may have shared with an old one are no longer kept. */
    public boolean hasForgotten(History old) {
        return runs.size() == MAX_RUNS && common(old) == 0;
    }

    private Map<Office, Run> byOffice() {
        Map<Office, Run> offices = new HashMap<>();
        runs.forEach(run -> offices.put(run.office(), run));
        return offices;
    }

    /** The term of an applied entry; empty when it is not applied or its run is forgotten. */
    public OptionalLong termAt(long index) {
        return runAt(index).stream().mapToLong(Run::term).findFirst();
    }

    private Optional<Run> runAt(long index) {
        return runs.reversed().stream()
                .filter(run -> run.firstIndex <= index && index <= lastIndex)
                .findFirst();
    }

    /** Names the last entry and its run in one word, for those who keep rows of this history: front ends and backups. Empty before the first entry. */
    public String tip() {
        if (runs.isEmpty()) {
            return "";
        }
        Run run = runs.getLast();
        return lastIndex + ":" + run.firstIndex + ":" + run.epoch + ":" + run.term + ":" + run.digest;
    }

    /** Whether this replica has applied another entry in the place of a {@link #tip}. False for a text that is no tip. */
    public boolean contradicts(String tip) {
        if (!TIP.matcher(tip).matches()) {
            return false;
        }
        long[] numbers = Stream.of(tip.split(":")).mapToLong(Long::parseLong).toArray();
        Run theirs = new Run(numbers[1], numbers[2], numbers[3], numbers[4]);
        return runAt(numbers[0])
                .filter(own -> !own.office().equals(theirs.office())
                        || own.contradicts(theirs)
                        || (!own.hasDigest() && theirs.hasDigest()))
                .isPresent();
    }

    /** The runs that hold entries after one, ascending. */
    public List<Run> after(long index) {
        return runs.stream().filter(run -> endOf(run) > index).toList();
    }

    private long endOf(Run run) {
        int next = runs.indexOf(run) + 1;
        return next < runs.size() ? runs.get(next).firstIndex - 1 : lastIndex;
    }
}
