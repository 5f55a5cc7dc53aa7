package dev.agora.core.node.metrics;

import dev.agora.core.bus.BusHealth;
import dev.agora.core.bus.PeerHealth;
import dev.agora.core.bus.engine.BusCounter;
import dev.agora.core.disk.DiskSpace;
import dev.agora.core.gossip.GossipCounters;
import dev.agora.core.mail.DeliveryService;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.membership.CoordinatorState;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.BootId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.push.Pushers;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.role.ClusterTotals;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/** Figures of a node that leads two others, of which one is down. */
final class SampleNode {
    static final NodeId SELF = new NodeId(1);
    private static final Instant BEGIN = Instant.parse("2026-12-21T10:00:00Z");

    final Deliveries deliveries = new Deliveries(new Refusing(), () -> 0);
    final LoginCounts logins = new LoginCounts();
    final Pushers.Counts pushes = new Pushers.Counts(new LongAdder(), new LongAdder());
    final History history = new History(
            new History.Parts(() -> 0, false, () -> 0, () -> true),
            new Sources(() -> BEGIN, () -> 0, RandomSource.seeded(1)));
    volatile List<Reading> readings = List.of(Reading.counter("opened_links", 2), Reading.gauge("lag_records", 9));

    MeterSources sources() {
        List<Member> members = List.of(
                member(1, MemberState.ALIVE, 500), member(2, MemberState.ALIVE, 470), member(3, MemberState.DOWN, 20));
        LogStatus log = new LogStatus(
                Optional.empty(),
                LogStatus.Role.LEADER,
                Optional.of(SELF),
                4,
                500,
                members.stream().map(Member::id).toList(),
                List.of());
        return new MeterSources(
                "0.1.0",
                () -> Map.of("majority", true, "space", false),
                () -> new DiskSpace(5L << 30, 20L << 30),
                new MeterSources.Clients(
                        deliveries,
                        history,
                        protocol -> protocol.equals("imap") ? 12 : 3,
                        logins,
                        pushes,
                        () -> 2,
                        () -> Optional.of(BEGIN)),
                new MeterSources.Cluster(
                        () -> new MembershipView(members.getFirst(), members),
                        () -> new GossipCounters(900, 1, 2, 3, 4, 5),
                        () -> log,
                        () -> Optional.of(new ClusterTotals(3, 40, 5000, 1))),
                new MeterSources.Bus(
                        counter -> Map.of(BusCounter.PUBLISHED, 31L, BusCounter.REPAIRED, 7L)
                                .getOrDefault(counter, 0L),
                        () -> List.of(peer(2, 6)),
                        () -> new BusHealth("Nats", new CoordinatorHealth.Up(BEGIN), readings, "")));
    }

    private static Member member(int id, MemberState state, long applied) {
        NodeMetadata metadata = new NodeMetadata(
                        new HostPort("10.0.0." + id, 7911),
                        new HostPort("10.0.0." + id, 8911),
                        ReplicaKind.VOTER,
                        Optional.empty(),
                        new DataId(id, id),
                        List.of(),
                        "0.1.0",
                        1)
                .withAppliedIndex(applied);
        return new Member(
                new NodeId(id), new BootId(id, id), state, metadata.withCoordinator(CoordinatorState.UNKNOWN));
    }

    private static PeerHealth peer(int id, long lag) {
        return new PeerHealth(
                new NodeId(id),
                PeerHealth.State.HEARD,
                "",
                BEGIN,
                Optional.of(BEGIN),
                40,
                lag,
                7,
                0,
                0,
                0,
                Optional.of(Duration.ofMillis(2)));
    }

    /** Has no leader and no space. */
    private static final class Refusing implements DeliveryService {
        @Override
        public Resolution resolve(String address) {
            return address.startsWith("nobody@")
                    ? new Resolution.NoSuchUser()
                    : new Resolution.Unavailable("no leader");
        }

        @Override
        public Optional<String> noSpace() {
            return Optional.of("the disk is full");
        }

        @Override
        public Spool spool() {
            throw new UnsupportedOperationException("nothing is stored here");
        }

        @Override
        public List<WriteResult<Delivered>> deliver(String sender, List<Recipient> recipients, Spool message) {
            return recipients.stream()
                    .<WriteResult<Delivered>>map(recipient -> new WriteResult.Unavailable<>("no leader"))
                    .toList();
        }
    }
}
