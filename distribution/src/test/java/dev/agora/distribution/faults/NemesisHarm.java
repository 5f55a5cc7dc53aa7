package dev.agora.distribution.faults;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.distribution.LoopDisk;
import dev.agora.distribution.NodeProcess;
import java.io.Closeable;
import java.io.IOException;
import java.util.Random;
import java.util.regex.Pattern;

/** What a {@link Nemesis} can do to a node that has a disk of its own. Confined to the test's thread. */
enum NemesisHarm {
    KILLED(Layer.MACHINE),
    STOPPED(Layer.MACHINE),
    FROZEN(Layer.MACHINE),
    DISK_FAILED(Layer.MACHINE),
    DISK_STALLED(Layer.MACHINE),
    DISK_FULL(Layer.MACHINE),
    STARTED_ON_FULL_DISK(Layer.MACHINE),
    WIPED(Layer.MACHINE),
    LEFT(Layer.MACHINE),
    COPY_RESTORED(Layer.MACHINE),
    BIT_FLIPPED(Layer.MACHINE),
    IO_ERRORS(Layer.CALLS),
    DISK_SLOW(Layer.CALLS),
    CLOCK_OFF(Layer.CLOCK),
    COORDINATOR_SWITCHED(Layer.COORDINATOR),
    ISOLATED(Layer.NETWORK),
    ONE_LINK_CUT(Layer.NETWORK),
    PACKETS_LOST(Layer.NETWORK);

    private static final Pattern CHECKED_FILES =
            Pattern.compile("identity|log-mark|raft/.*/log_\\d.*|store/.*(\\.sst|MANIFEST.*)");

    /** A node suffers one harm of each layer at most. */
    enum Layer {
        MACHINE,
        CALLS,
        CLOCK,
        COORDINATOR,
        NETWORK
    }

    private final Layer layer;

    NemesisHarm(Layer layer) {
        this.layer = layer;
    }

    Layer layer() {
        return layer;
    }

    boolean losesData() {
        return this == WIPED || this == LEFT || this == COPY_RESTORED || this == BIT_FLIPPED;
    }

    /** Does the harm; returns what ends it. */
    Closeable begin(Scene scene, NodeProcess node) throws IOException {
        LoopDisk disk = DiskFault.disk(node);
        NodeProcess other = scene.nodes().get(node.id() % scene.nodes().size());
        Network network = scene.network();
        return switch (this) {
            case KILLED -> until(node::kill, node::start);
            case STOPPED -> until(() -> signal(node, "TERM"), () -> restart(node, () -> {}));
            case FROZEN -> until(() -> signal(node, "STOP"), () -> signal(node, "CONT"));
            case DISK_FAILED -> until(disk::fail, () -> restart(node, disk::remount));
            case DISK_STALLED -> until(disk::stall, disk::resume);
            case DISK_FULL -> until(() -> DiskFull.fill(node), () -> DiskFull.free(node));
            case STARTED_ON_FULL_DISK ->
                until(() -> restart(node, () -> DiskFull.fill(node)), () -> DiskFull.free(node));
            case WIPED -> until(node::kill, () -> restart(node, () -> Disks.wipe(node.data())));
            case LEFT ->
                until(beside(() -> MembersReplaced.leaves(node)), () -> restart(node, () -> Disks.wipe(node.data())));
            case COPY_RESTORED ->
                until(
                        () -> restart(node, () -> Disks.save(node.data())),
                        () -> restart(node, () -> Disks.restore(node.data())));
            case BIT_FLIPPED -> until(node::kill, () -> restart(node, () -> flipBit(node, scene.random())));
            case IO_ERRORS ->
                until(
                        () -> IoErrors.begin(
                                node,
                                IoErrors.choose(scene.random(), scene.random().nextBoolean())),
                        () -> IoErrors.end(node));
            case DISK_SLOW -> until(() -> IoErrors.begin(node, IoErrors.SLOW), () -> IoErrors.end(node));
            case CLOCK_OFF -> until(() -> ClockJump.begin(node, scene.random()), () -> ClockJump.end(node));
            case COORDINATOR_SWITCHED ->
                until(beside(() -> switches(node, "Disabled")), beside(() -> switches(other, "Default"))::run);
            case ISOLATED -> until(() -> scene.isolate(node), network::heal);
            case ONE_LINK_CUT -> until(() -> network.cut(node.id(), other.id()), network::heal);
            case PACKETS_LOST -> until(() -> network.lose(node.id(), other.id(), Network.Loss.LARGE), network::heal);
        };
    }

    /** Whether the cluster took this coordinator. It refuses while it has no leader, or is being switched. */
    static boolean switches(NodeProcess node, String type) {
        try {
            node.ask("x:Coordinator/set", JsonNodeFactory.instance.objectNode().put("type", type));
            return true;
        } catch (AdminException refused) {
            return false;
        }
    }

    private static Step beside(Runnable command) {
        return () -> Thread.startVirtualThread(command);
    }

    private interface Step {
        void run() throws IOException;
    }

    private static Closeable until(Step harm, Closeable remedy) throws IOException {
        harm.run();
        return remedy;
    }

    private static void restart(NodeProcess node, Step meanwhile) throws IOException {
        node.kill();
        meanwhile.run();
        node.start();
    }

    /** A node may end by itself at any moment. */
    private static void signal(NodeProcess node, String name) throws IOException {
        try {
            node.signal(name);
        } catch (IOException failed) {
            if (node.isRunning()) {
                throw failed;
            }
        }
    }

    private static void flipBit(NodeProcess node, Random random) throws IOException {
        if (!Disks.find(node.data(), CHECKED_FILES).isEmpty()) {
            Disks.flipBit(node.data(), CHECKED_FILES, random);
        }
    }
}
