package dev.agora.core.raft.recovery;

import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Which entries a replica has applied, told by the runs of entries that one leader wrote. Two replicas that share a run share everything before
 * it (Log Matching, Raft paper §5.3), so the latest shared run tells where two histories part.
 *
 * @param runs ascending by first index; the oldest may be missing
 * @param lastIndex index of the last entry applied, 0 for none
 */
public record History(List<Run> runs, long lastIndex) {
    /** Runs that are kept and sent at most. */
    public static final int MAX_RUNS = 1000;

    /** Entries of one term of one epoch, from {@code firstIndex} on. */
    public record Run(long firstIndex, long epoch, long term) {}

    /** Copies the list and keeps the latest runs. */
    public History {
        runs = List.copyOf(runs.subList(Math.max(0, runs.size() - MAX_RUNS), runs.size()));
    }

    /** Index of the last entry that both replicas have applied alike; 0 when they share none. */
    public long common(History other) {
        NavigableMap<Long, Run> theirs = new TreeMap<>();
        other.runs.forEach(run -> theirs.put(run.firstIndex, run));
        for (Run run : runs.reversed()) {
            if (run.equals(theirs.get(run.firstIndex))) {
                return Math.min(endOf(run), other.endOf(run));
            }
        }
        return 0;
    }

    /** The term of an applied entry; empty when it is not applied or its run is forgotten. */
    public OptionalLong termAt(long index) {
        return index > lastIndex
                ? OptionalLong.empty()
                : runs.reversed().stream()
                        .filter(run -> run.firstIndex <= index)
                        .mapToLong(Run::term)
                        .findFirst();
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
