package dev.agora.core.gossip.engine;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Push-pull: two nodes compare their views by one hash. When it differs, one of them lists its facts by their hashes, and the other sends what the
 * list lacks and asks for what it lacks itself. Confined to the gossip lane.
 */
final class Reconciliation {
    /** Most packets of facts that a node sends in one tick because views differ; who gets too little compares again with somebody else. */
    static final int MAX_PAGES = 24;

    /** So many new live peers in one tick are a sign of more to come. */
    private static final int MANY = 2;

    private final GossipConfig config;
    private final MemberTable table;
    private final RandomSource random;
    private final Outbox outbox;
    private int pagesLeft = MAX_PAGES;
    private boolean listed;
    private int known;

    Reconciliation(Prober.Parts parts) {
        this.config = parts.config();
        this.table = parts.table();
        this.random = parts.random();
        this.outbox = parts.outbox();
    }

    /** A tick begins. Returns whether so many peers became known in the last one that there are probably more. */
    boolean next() {
        int before = known;
        known = table.live().size();
        pagesLeft = MAX_PAGES;
        listed = false;
        return known - before >= MANY;
    }

    /** Whether the next tick would change nothing: no budget is used, and no peer came or went. */
    boolean isQuiet() {
        return !listed && pagesLeft == MAX_PAGES && known == table.live().size();
    }

    void compareWith(HostPort address) {
        outbox.send(address, new GossipMessage.Digest(table.viewHash()), List.of());
    }

    /** Lists this node's facts where views differ; once in a tick, as several others would send the same facts. */
    void compared(HostPort from, GossipMessage.Digest digest) {
        if (digest.view() != table.viewHash() && !listed) {
            listed = true;
            sendList(from);
        }
    }

    /** Sends what the list lacks and asks for what this node lacks. */
    void compared(HostPort from, GossipMessage.Inventory theirs) {
        Set<Long> unknown = new LinkedHashSet<>(theirs.entries());
        List<PeerFact> news = table.shared(new NodeId(theirs.first()), new NodeId(theirs.last())).stream()
                .filter(fact -> !unknown.remove(entry(fact)))
                .toList();
        if (!unknown.isEmpty()) {
            List<NodeId> wanted = unknown.stream()
                    .map(entry -> new NodeId((int) (entry >>> 32)))
                    .toList();
            outbox.send(from, new GossipMessage.News(wanted), List.of());
        }
        send(from, news);
    }

    /** Sends the facts that another node asked for. */
    void asked(HostPort from, List<NodeId> wanted) {
        if (!wanted.isEmpty()) {
            Set<NodeId> ids = Set.copyOf(wanted);
            List<PeerFact> near = table.shared(Collections.min(wanted), Collections.max(wanted));
            send(from, near.stream().filter(fact -> ids.contains(fact.id())).toList());
        }
    }

    private void sendList(HostPort to) {
        List<PeerFact> facts = table.shared();
        int most = (config.packetBytes() - GossipEngine.MESSAGE_BYTES) / Long.BYTES;
        int first = 1;
        for (int from = 0; from < facts.size(); from += most) {
            List<PeerFact> page = facts.subList(from, Math.min(facts.size(), from + most));
            int last = from + most < facts.size() ? page.getLast().id().value() : Integer.MAX_VALUE;
            outbox.send(
                    to,
                    new GossipMessage.Inventory(
                            first,
                            last,
                            page.stream().map(Reconciliation::entry).toList()),
                    List.of());
            first = last + 1;
        }
    }

    /** Sends as many of the facts as this tick has room for, beginning anywhere, so that not all nodes learn the same ones first. */
    private void send(HostPort to, List<PeerFact> facts) {
        List<PeerFact> left = new ArrayList<>(facts);
        Collections.rotate(left, left.isEmpty() ? 0 : random.below(left.size()));
        int most = Math.max(1, pagesLeft / 2);
        for (int page = 0; page < most && !left.isEmpty(); page++) {
            outbox.tell(to, takePage(left));
            pagesLeft--;
        }
    }

    private List<PeerFact> takePage(List<PeerFact> left) {
        List<PeerFact> page = new ArrayList<>();
        int bytes = config.packetBytes() - GossipEngine.MESSAGE_BYTES;
        do {
            PeerFact fact = left.removeLast();
            bytes -= GossipCodec.factBytes(fact);
            page.add(fact);
        } while (!left.isEmpty() && bytes >= GossipCodec.factBytes(left.getLast()));
        return page;
    }

    /** Node id and hash of a fact. */
    private static long entry(PeerFact fact) {
        return ((long) fact.id().value() << 32) | (fact.hash() & 0xFFFFFFFFL);
    }
}
