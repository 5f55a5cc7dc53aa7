package dev.agora.core.security;

import dev.agora.core.bus.BusListener;
import dev.agora.core.bus.EventPlace;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.ClusterEvent.AddressBlocked;
import dev.agora.core.event.ClusterEvent.AddressUnblocked;
import dev.agora.core.event.ClusterEvent.AuthenticationFailures;
import dev.agora.core.model.Listing;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.SoleTask;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.BlockChange;
import dev.agora.core.store.write.OperationWriter;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocks addresses on all nodes. A change takes effect here at once, then goes to the other nodes over the bus, then to the log;
 * only in a flood of automatic blocks do some hold on this node alone. {@link BlockTable} keeps the later change, whichever arrives
 * first. Failed logins and protocol errors are counted over all nodes; the node on which a count crosses its limit blocks the
 * address. Safe for all threads; {@link #block} and {@link #unblock} wait for the log.
 */
public final class AddressBlocking implements BusListener, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AddressBlocking.class);
    /** Automatic blocks that are told and stored at once, and then one in so many milliseconds; more of them hold on this node alone, for a while. */
    private static final int BURST = 64;

    private static final long PAUSE_MILLIS = 10_000;
    private static final Duration HERE_FOR = Duration.ofMinutes(10);

    private final AddressPolicy policy;
    private final Store store;
    private final Predicate<AddressRange> holdsMember;
    private final WallClock clock;
    private final Consumer<ClusterEvent> publish;
    private final Lane lane = new Lane("address-blocks");
    private final BlockTable table;
    private final BlockWriter writer;
    private final LateWords late;
    private final FailureLog failures;
    private final PeerWords peers;
    private final Repeats localBlocks = new Repeats(Duration.ofMinutes(1));
    private final AtomicLong nextSpread = new AtomicLong();
    private final Mistakes mistakes;

    private final List<Runnable> sweeps = new CopyOnWriteArrayList<>();
    private final SoleTask sweep = new SoleTask(lane, () -> sweeps.forEach(Runnable::run));

    /**
     * Blocks nobody until {@link #load}.
     *
     * @param publish tells the other nodes; never blocks
     * @param holdsMember whether a node of the cluster has an address in a range; may block
     */
    public AddressBlocking(
            AddressPolicy policy,
            Store store,
            OperationWriter log,
            Consumer<ClusterEvent> publish,
            Predicate<AddressRange> holdsMember,
            PeerWords peers,
            WallClock clock) {
        this.policy = policy;
        this.store = store;
        this.publish = publish;
        this.holdsMember = holdsMember;
        this.peers = peers;
        this.clock = clock;
        this.table = new BlockTable(clock, policy.allowed());
        this.writer = new BlockWriter(log, lane);
        this.late = new LateWords(log, lane, clock, this::caughtUp);
        this.failures = new FailureLog(peers.self(), policy.window(), clock);
        this.mistakes = new Mistakes(failures, peers, publish, policy.window());
        peers.serve(after -> WordPages.page(after, writer.waiting(), failures));
    }

    /** Calls {@code closeBlocked}, beside those given before, on a thread of its own after addresses were blocked. */
    public void onBlocked(Runnable closeBlocked) {
        sweeps.add(closeBlocked);
    }

    /** Takes the blocks that are stored; to be called once {@link #logged} is told of new ones, and before clients may connect. */
    public void load() {
        try {
            caughtUp(List.of());
        } catch (UnavailableException unreadable) {
            late.look(); // The node must start: only then is a damaged store replaced.
        }
    }

    /** The store was replaced by a copy, which may be old: takes its blocks once the replica has caught up. Does not wait. */
    public void replaced() {
        late.look();
    }

    private void caughtUp(List<BlockChange> kept) {
        List<BlockChange> unstored = List.copyOf(writer.waiting()); // First, for they move into the store.
        List<BlockChange> words = new ArrayList<>(store.read(MailReads::blocks));
        words.addAll(kept);
        List<BlockChange> news = table.takeAll(words);
        news.forEach(word -> failures.forgive(forgivenBy(word), word.saidAt().toEpochMilli()));
        took(!news.isEmpty());
        words.addAll(unstored);
        table.forgetOldBut(words.stream().map(BlockChange::range).collect(Collectors.toSet()));
    }

    /** Whether an address may connect now; cheap. An automatic block spares a trusted address: it may be older than the trust, or of a node that lacks it. */
    public boolean mayConnect(InetAddress address) {
        return table.blocking(
                        address, block -> !(policy.trusted().contains(address) && FailureKind.isReason(block.reason())))
                .isEmpty();
    }

    /** Whether an address may deliver mail and check health. Only an administrator's block forbids that, not an automatic one. */
    public boolean mayDeliver(InetAddress address) {
        return table.blocking(address, block -> !FailureKind.isReason(block.reason()))
                .isEmpty();
    }

    /** Blocks a range on all nodes for an administrator; empty time = until it is lifted. */
    public BlockAnswer block(AddressRange range, Optional<Duration> time, String reason) {
        return say(blocking(range, time, ofAdministrator(reason)));
    }

    /** The same if the range has that {@link #state} on this node; else empty, and nothing is changed. */
    public Optional<BlockAnswer> block(AddressRange range, Optional<Duration> time, String reason, String ifInState) {
        return say(blocking(range, time, ofAdministrator(reason)), ifInState);
    }

    /** Only its reason tells an automatic block from an administrator's. */
    private static String ofAdministrator(String reason) {
        return FailureKind.isReason(reason) ? reason + ", by an administrator" : reason;
    }

    private BlockChange blocking(AddressRange range, Optional<Duration> time, String reason) {
        Instant until = time.map(clock.instant()::plus).orElse(BlockChange.FOREVER);
        return new BlockChange(range.toString(), true, until, reason, table.nextVersion(range));
    }

    /** Lifts a block on all nodes; empty when that range is not blocked. */
    public Optional<BlockAnswer> unblock(AddressRange range) {
        return inForce(range).map(_ -> say(lifting(range)));
    }

    /** The same if the range has that {@link #state} on this node; else empty too. */
    public Optional<BlockAnswer> unblock(AddressRange range, String ifInState) {
        return inForce(range).flatMap(_ -> say(lifting(range), ifInState));
    }

    private BlockChange lifting(AddressRange range) {
        return new BlockChange(range.toString(), false, clock.instant(), "", table.nextVersion(range));
    }

    /** The block of exactly this range; empty when there is none now. */
    public Optional<BlockChange> inForce(AddressRange range) {
        return table.inForce(range);
    }

    /** The state of that block; {@link BlockChange#NO_BLOCK} when there is none. */
    public String state(AddressRange range) {
        return table.state(range);
    }

    /** The widest blocked range that keeps all of {@code range} out; empty when there is none. */
    public Optional<String> around(AddressRange range) {
        return table.blocking(
                        range.first(),
                        block -> AddressRange.parse(block.range()).prefix() <= range.prefix())
                .map(BlockChange::range);
    }

    /** A page of the blocks in force whose range or reason has a text, or whose range has the address that the text is. */
    public Listing<BlockChange> list(Listing.Request request) {
        return table.inForce(request);
    }

    /** The clients whose failures count now, the one with the most first. A block clears the count of its client. */
    public List<FailureCount> failures() {
        return failures.counts().stream()
                .sorted(Comparator.comparingLong((FailureCount count) -> -count.logins() - count.protocolErrors())
                        .thenComparing(FailureCount::client))
                .toList();
    }

    /** When addresses are blocked without an administrator. */
    public AddressPolicy policy() {
        return policy;
    }

    /** Number of blocks in force. */
    public long count() {
        return table.countInForce();
    }

    /** Whether this node has no write of that change left to do. */
    public boolean isStored(BlockChange change) {
        return !writer.waiting().contains(change);
    }

    /** Whether addresses of a range are on the allow list, so that a block of it leaves them alone. */
    public boolean isAllowed(AddressRange range) {
        return policy.allowed().overlaps(range);
    }

    /** A login from an address failed on this node: tells the others, and blocks when the limit is crossed. Never blocks the caller. */
    public void loginFailed(InetAddress peer, String name) {
        if (isCounted(FailureKind.LOGIN, peer)) {
            mistakes.failed(AddressRange.ofClient(peer), name);
        }
        failed(FailureKind.LOGIN, peer);
    }

    /** Somebody logged in from an address: what failed there before for the same name was a mistake. Never blocks. */
    public void loggedIn(InetAddress peer, String name) {
        if (isCounted(FailureKind.LOGIN, peer)) {
            mistakes.loggedIn(AddressRange.ofClient(peer), name);
        }
    }

    /** An address broke a protocol on this node: tells the others, and blocks when the limit is crossed. Never blocks the caller. */
    public void protocolBroken(InetAddress peer) {
        failed(FailureKind.PROTOCOL, peer);
    }

    private void failed(FailureKind kind, InetAddress peer) {
        if (!isCounted(kind, peer)) {
            return;
        }
        String client = AddressRange.ofClient(peer).toString();
        FailureLog.Report report = failures.failed(kind, client);
        publish.accept(new AuthenticationFailures(report.own()));
        if (report.total() >= policy.limit(kind)) {
            String reason = kind.reason(report.total());
            Thread.ofVirtual().name("block-proposal").start(() -> propose(peer, client, reason));
        }
    }

    /** Takes a block or unblock that the log brought; it may be an old one again. Called by the applying thread. */
    public void logged(BlockChange change) {
        if (late.isLate(change)) {
            late.look(); // The store holds it, or what followed it.
        } else {
            take(change, "the log");
        }
    }

    @Override
    public void event(EventPlace place, ClusterEvent event) {
        if (event instanceof AddressBlocked blocked && late.isLate(PeerWords.word(blocked))) {
            late.keep(PeerWords.word(blocked));
        } else {
            heard(place.origin(), event);
        }
    }

    private void heard(NodeId origin, ClusterEvent event) {
        switch (event) {
            case AddressBlocked blocked -> take(PeerWords.word(blocked), "node " + origin);
            case AddressUnblocked unblocked -> take(PeerWords.word(unblocked, clock.instant()), "node " + origin);
            case AuthenticationFailures told -> failures.told(told.counts());
            default -> {}
        }
    }

    @Override
    public void resync(NodeId origin, String reason) {
        // What this node knows stays in force; what it may lack is read again below.
    }

    @Override
    public void reread(SortedSet<NodeId> origins) {
        refresh();
    }

    /** Reads the stored blocks again, and asks the other nodes for what no store holds; at the start and after lost events. Does not wait. */
    public void refresh() {
        late.look();
        peers.ask(this::heard, lane);
    }

    @Override
    public void close() {
        lane.close();
    }

    private boolean isCounted(FailureKind kind, InetAddress peer) {
        return policy.limit(kind) > 0
                && !peer.isLoopbackAddress()
                && !policy.allowed().contains(peer)
                && !policy.trusted().contains(peer);
    }

    private void propose(InetAddress peer, String client, String reason) {
        Optional<AddressRange> range = blockable(peer);
        if (range.isEmpty() || inForce(range.get()).isPresent()) {
            return;
        }
        failures.forgive(client);
        if (maySpread()) {
            Optional<Duration> time = Optional.of(policy.blockFor()).filter(Duration::isPositive);
            var _ = say(blocking(range.get(), time, reason), BlockChange.NO_BLOCK);
        } else {
            blockHere(range.get(), reason);
        }
    }

    /** Whether one more automatic block may go to the other nodes and into the log, which attackers with many networks would fill. */
    private boolean maySpread() {
        long now = clock.millis();
        nextSpread.accumulateAndGet(now + PAUSE_MILLIS, Math::min); // The clock may have been far ahead.
        long earliest = now - (BURST - 1) * PAUSE_MILLIS;
        return nextSpread.getAndUpdate(next -> next <= now ? Math.max(next, earliest) + PAUSE_MILLIS : next) <= now;
    }

    private void blockHere(AddressRange range, String reason) {
        took(table.takeIfInState(blocking(range, Optional.of(HERE_FOR), reason), BlockChange.NO_BLOCK));
        long times = localBlocks.next();
        if (times > 0) {
            log.info(
                    "{} addresses are blocked on this node alone, for {}, as there are too many at once; the last one is {} after {}",
                    times,
                    HERE_FOR,
                    range,
                    reason);
        }
    }

    /** What is blocked of a client: all it can be, unless a protected address is among that; then itself. */
    private Optional<AddressRange> blockable(InetAddress peer) {
        return List.of(AddressRange.ofClient(peer), AddressRange.of(peer)).stream()
                .filter(range -> !policy.allowed().overlaps(range)
                        && !policy.trusted().overlaps(range)
                        && !holdsMember.test(range))
                .findFirst();
    }

    /** Puts a change in force here, tells the other nodes, and stores it. */
    private BlockAnswer say(BlockChange change) {
        table.take(change);
        return spread(change);
    }

    private Optional<BlockAnswer> say(BlockChange change, String ifInState) {
        return table.takeIfInState(change, ifInState) ? Optional.of(spread(change)) : Optional.empty();
    }

    private BlockAnswer spread(BlockChange change) {
        sweep.plan();
        publish.accept(PeerWords.event(change));
        note(change, "this node");
        boolean isStored = writer.write(change);
        BlockChange word = table.word(AddressRange.parse(change.range())).orElse(change);
        return new BlockAnswer(word, isStored);
    }

    private void take(BlockChange change, String from) {
        try {
            boolean isNews = table.take(change);
            took(isNews);
            if (isNews) {
                note(change, from);
            }
        } catch (IllegalArgumentException malformed) {
            log.warn("a block told by {} is left out: {}", from, malformed.getMessage());
        }
    }

    /** Where a client is blocked but for its neighbours, it is forgiven as a whole on all nodes, as on the one that blocked it. */
    private static String forgivenBy(BlockChange change) {
        AddressRange range = AddressRange.parse(change.range());
        AddressRange client = AddressRange.ofClient(range.first());
        return (client.prefix() <= range.prefix() ? client : range).toString();
    }

    private void note(BlockChange change, String from) {
        failures.forgive(forgivenBy(change));
        if (change.isBlocked()) {
            log.info("{} is blocked {}, says {}: {}", change.range(), change.end(), from, change.reason());
        } else {
            log.info("{} is not blocked any more, says {}", change.range(), from);
        }
    }

    private void took(boolean isNews) {
        if (isNews) {
            sweep.plan();
        }
    }
}
