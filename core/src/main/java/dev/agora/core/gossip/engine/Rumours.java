package dev.agora.core.gossip.engine;

import dev.agora.core.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Facts that ride on the next packets, each about log N times. One entry per node. Confined to the gossip lane. Source: SWIM §4.1. */
final class Rumours {
    private static final int REPEATS_PER_DOUBLING = 3;

    /** Most facts told at once in one packet; more of them go the usual way. */
    private static final int MAX_URGENT = 8;

    /** Most rumours kept. The most-told give way: so much news at once is spread by push-pull. */
    private static final int MAX_PENDING = 64;

    private final Map<NodeId, Rumour> pending = new HashMap<>();
    private final SortedSet<Rumour> leastTold = new TreeSet<>();
    private final Map<NodeId, PeerFact> urgent = new TreeMap<>();

    /** Spreads a fact; without its description when that is not what changed. */
    void spread(PeerFact fact, boolean withDescription, int members) {
        Rumour before = pending.get(fact.id());
        boolean describes = withDescription || (before != null && before.describes);
        PeerFact told = describes ? fact : fact.brief();
        put(new Rumour(told, describes, GossipCodec.factBytes(told), repeats(members)));
    }

    /** Spreads a fact, without its description, and has it told at once. */
    void spreadUrgently(PeerFact fact, int members) {
        spread(fact, false, members);
        if (urgent.size() < MAX_URGENT) {
            urgent.put(fact.id(), fact.brief());
        }
    }

    /** What is to be told at once; told to the caller once. */
    List<PeerFact> takeUrgent() {
        List<PeerFact> taken = List.copyOf(urgent.values());
        urgent.clear();
        return taken;
    }

    /** The least-told rumours that fit, each counted as told once more. */
    List<PeerFact> take(int budgetBytes) {
        List<Rumour> taken = new ArrayList<>();
        int left = budgetBytes;
        for (Rumour rumour : leastTold) {
            if (rumour.bytes <= left) {
                left -= rumour.bytes;
                taken.add(rumour);
            }
        }
        taken.forEach(this::forget);
        taken.stream().filter(rumour -> rumour.left > 1).forEach(rumour -> put(rumour.toldOnceMore()));
        return taken.stream().map(Rumour::fact).toList();
    }

    private void put(Rumour rumour) {
        Rumour before = pending.put(rumour.fact.id(), rumour);
        if (before != null) {
            leastTold.remove(before);
        }
        leastTold.add(rumour);
        if (leastTold.size() > MAX_PENDING) {
            forget(leastTold.last());
        }
    }

    private void forget(Rumour rumour) {
        leastTold.remove(rumour);
        pending.remove(rumour.fact.id());
    }

    private static int repeats(int members) {
        return REPEATS_PER_DOUBLING * (33 - Integer.numberOfLeadingZeros(Math.max(1, members)));
    }

    /** A fact and how often it is still to be told; the least-told first. */
    private record Rumour(PeerFact fact, boolean describes, int bytes, int left) implements Comparable<Rumour> {
        Rumour toldOnceMore() {
            return new Rumour(fact, describes, bytes, left - 1);
        }

        @Override
        public int compareTo(Rumour other) {
            return left == other.left ? fact.id().compareTo(other.fact.id()) : Integer.compare(other.left, left);
        }
    }
}
