package dev.agora.distribution.faults;

import dev.agora.distribution.faults.EdgeFault.Harm;
import java.util.List;
import java.util.stream.Collectors;

/** All faults that there are. */
final class Faults {
    private static final List<Fault> ALL = List.of(
            new NodeKilled(),
            new LeaderKilled(),
            new LeaderKilledOnRecord(),
            new MinorityKilled(),
            new PowerOff(),
            new PowerCut(false),
            new PowerCut(true),
            new ElectionPowerCut(true),
            new ElectionPowerCut(false),
            new CrashPoints("crash-points", 3),
            new CrashPoints("crash-points-one", 1),
            new RollingRestart(),
            new NodeFrozen(),
            new NodeSlow(false),
            new NodeSlow(true),
            NodeCut.briefly(),
            NodeCut.atLength(),
            new HalvesCut(),
            new OneWayCut(),
            new FlappingCut(),
            new ConnectionsForgotten(),
            new PacketsLost(Network.Loss.RANDOM, false),
            new PacketsLost(Network.Loss.RANDOM, true),
            new PacketsLost(Network.Loss.LARGE, false),
            new PacketsLost(Network.Loss.LARGE, true),
            new PacketsLost(Network.Loss.RPC, false),
            new PacketsLost(Network.Loss.RPC, true),
            new GossipLost(false),
            new GossipLost(true),
            new CallsRefused(true),
            new CallsRefused(false),
            new AdminDismissed(),
            new NarrowLinks(),
            new FarReplica(),
            new ReplicaPromoted(),
            new LeaveAtAStart(),
            new CutAtFirstStart(),
            new DiskWiped(),
            new SlowJoiner(),
            new LargeStore(),
            new DisksSlow(),
            new CopyRestored(),
            new CopyIncomplete(),
            new DisksMoved(),
            new DisksMovedPowerCut(),
            new EpochLost(true),
            new EpochLost(false),
            new MembersReplaced(),
            new ReplicaChanged(),
            new GroupChanged(),
            new ChangeCut(),
            new ClusterLife(),
            new SuccessorsDie(),
            new ClosedReplicaReplaced(false),
            new ClosedReplicaReplaced(true),
            new SeedsGone(),
            new DiskFull(false),
            new DiskFull(true),
            new FilesRefused(),
            new FilesCleaned(),
            new SystemRefuses(SystemRefuses.Resource.DESCRIPTORS),
            new SystemRefuses(SystemRefuses.Resource.THREADS),
            new SystemRefuses(SystemRefuses.Resource.CLASSES),
            new DiskFailed(),
            new IoErrors(false),
            new IoErrors(true),
            new DiskStalled(false),
            new DiskStalled(true),
            new BitFlipped(BitFlipped.Place.LOG),
            new BitFlipped(BitFlipped.Place.SNAPSHOT),
            new BitFlipped(BitFlipped.Place.TABLE),
            new BitFlipped(BitFlipped.Place.IDENTITY),
            new LeadersLogDamaged(),
            new MailDamaged(),
            new ClockJump(),
            new AddressesChanged(),
            new TaskHolderFrozen(),
            new NodeExpelled(),
            new WrongKey(),
            new TwinCluster(),
            new BrokerKilled(),
            new JarMissing(),
            new Mixed("mixed", 3, List.of()),
            new MixedAtFirstStart(),
            new Mixed("mixed-one", 1, List.of()),
            new Mixed("mixed-two", 2, List.of()),
            new Mixed("mixed-two-edge", 4, List.of("read-only", "none")),
            new Mixed("mixed-five", 5, List.of()),
            new Mixed("mixed-edge", 5, List.of("read-only", "none")),
            new MixedChore("mixed-import", Chore::moveMail),
            new MixedChore("mixed-backup", Chore::backUp),
            new MixedChore("mixed-keys", Chore::changeKey),
            new MixedRestore(),
            new EdgeFault("edge-leader-killed", Scene::leader, Harm.KILLED),
            new EdgeFault("serving-killed", EdgeFault::serving, Harm.KILLED),
            new EdgeFault("serving-frozen", EdgeFault::serving, Harm.FROZEN),
            new EdgeFault("serving-cut", EdgeFault::serving, Harm.CUT_BUT_FROM_FRONT_END),
            new EdgeFault("follower-deaf", scene -> scene.others(scene.leader()).getFirst(), Harm.HEARS_ONLY_FRONT_END),
            new EdgeFault("front-end-cut", EdgeFault::frontEnd, Harm.CUT),
            new EdgeFault("front-end-cut-from-leader", EdgeFault::frontEnd, Harm.CUT_FROM_LEADER),
            new EdgeFault("read-only-killed", EdgeFault::readOnly, Harm.KILLED),
            new EdgeFault("read-only-wiped", EdgeFault::readOnly, Harm.WIPED));

    private Faults() {}

    static List<Fault> all() {
        return ALL;
    }

    /** The fault of that name. */
    static Fault named(String name) {
        return ALL.stream()
                .filter(fault -> fault.name().equals(name))
                .findFirst()
                .orElseThrow(() -> {
                    String known = ALL.stream().map(Fault::name).collect(Collectors.joining(", "));
                    return new IllegalArgumentException("no fault is named " + name + "; there are " + known);
                });
    }
}
