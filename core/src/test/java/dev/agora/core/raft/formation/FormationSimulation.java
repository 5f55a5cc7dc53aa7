package dev.agora.core.raft.formation;

import dev.agora.core.model.ClusterId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Empty nodes, what they know of each other, and the messages between them. Two nodes meet when one names the other or has heard of it; then both
 * know what either knew, as gossip does. What is on a node's disk survives a crash; what it knew does not.
 */
final class FormationSimulation {
    private final RandomSource random;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Runnable> inFlight = new ArrayList<>();
    private final Set<Founding> formed = new HashSet<>();
    /** The side of each node; nodes of different sides do not hear each other. */
    private final Map<Integer, Integer> sides = new HashMap<>();

    /** Nodes with these seeds, numbered from 0. */
    FormationSimulation(List<Set<Integer>> seeds, long seed) {
        random = RandomSource.seeded(seed);
        for (int number = 0; number < seeds.size(); number++) {
            nodes.add(new Node(number, seeds.get(number)));
        }
    }

    Set<Founding> formed() {
        return formed;
    }

    boolean allSettled() {
        return nodes.stream().allMatch(node -> node.cluster != null);
    }

    /** One random event. */
    void trouble() {
        Node any = nodes.get(random.below(nodes.size()));
        switch (random.below(12)) {
            case 0 -> any.crash();
            case 1, 2 -> any.up = true;
            case 3 -> {
                sides.clear();
                if (random.below(2) == 0) {
                    nodes.forEach(node -> sides.put(node.number, random.below(3)));
                }
            }
            case 4 -> {
                if (!inFlight.isEmpty()) {
                    inFlight.remove(random.below(inFlight.size()));
                }
            }
            case 5, 6 -> any.beat();
            case 7, 8 -> any.meet(nodes.get(random.below(nodes.size())));
            default -> {
                if (!inFlight.isEmpty()) {
                    inFlight.remove(random.below(inFlight.size())).run();
                }
            }
        }
    }

    /** Any node comes back with an empty disk, unless a cluster has formed. */
    void wipe() {
        Node any = nodes.get(random.below(nodes.size()));
        if (formed.isEmpty()) {
            any.self = new Founder(any.self.node(), new DataId(any.number, random.nextLong()));
            any.disk = AcceptorState.EMPTY;
            any.crash();
        }
    }

    /** One heartbeat without any fault. */
    void calm() {
        sides.clear();
        nodes.forEach(node -> node.up = true);
        beats(1);
    }

    @SafeVarargs
    final void cut(Set<Integer>... groups) {
        for (int side = 0; side < groups.length; side++) {
            for (int number : groups[side]) {
                sides.put(number, side);
            }
        }
    }

    /** All that can meet do. */
    void meet() {
        for (int round = 0; round < nodes.size(); round++) {
            nodes.forEach(one -> nodes.forEach(one::meet));
        }
    }

    void beats(int count) {
        for (int beat = 0; beat < count; beat++) {
            meet();
            nodes.forEach(Node::beat);
            while (!inFlight.isEmpty()) {
                inFlight.removeFirst().run();
            }
        }
    }

    /** One node. */
    private final class Node {
        private final int number;
        private final Set<Integer> seeds;
        private Founder self;
        private AcceptorState disk = AcceptorState.EMPTY;
        private @Nullable ClusterId cluster; // Null until it is in one; on disk.
        private boolean up = true;
        /** Whom it met since its start, and whether they had a cluster when it last heard of them. */
        private final Map<Integer, Boolean> known = new HashMap<>();

        private Proposer proposer;

        Node(int number, Set<Integer> seeds) {
            this.number = number;
            this.seeds = seeds;
            this.self = new Founder(new NodeId(number + 1), new DataId(number, number));
            this.proposer = start();
        }

        private Proposer start() {
            known.clear();
            known.put(number, cluster != null);
            return new Proposer(self, disk.promised(), () -> new ClusterId(random.nextLong(), random.nextLong()));
        }

        void crash() {
            up = false;
            proposer = start();
        }

        boolean hears(Node other) {
            return up && other.up && sides.getOrDefault(number, 0).equals(sides.getOrDefault(other.number, 0));
        }

        void meet(Node other) {
            boolean hasAddress = seeds.contains(other.number) || known.containsKey(other.number);
            if (hasAddress && hears(other)) {
                other.known.forEach((id, settled) -> known.merge(id, settled, Boolean::logicalOr));
                known.forEach((id, settled) -> other.known.merge(id, settled, Boolean::logicalOr));
            }
        }

        void beat() {
            known.put(number, cluster != null);
            if (!up || cluster != null) {
                return;
            }
            Optional<Node> settled = nodes.stream()
                    .filter(other -> known.getOrDefault(other.number, false) && hears(other))
                    .findFirst();
            if (settled.isPresent()) {
                cluster = settled.get().cluster; // It asks to be taken in.
            } else {
                perform(random.below(2) == 0 ? proposer.look(view()) : proposer.beat(view()));
            }
        }

        private FormationView view() {
            List<Acquaintance> acquaintances = new ArrayList<>();
            List<UnmetSeed> unmet = new ArrayList<>();
            known.forEach((id, settled) -> {
                Node other = nodes.get(id);
                Set<NodeId> names = new HashSet<>();
                for (int seed : other.seeds) {
                    if (known.containsKey(seed)) {
                        names.add(nodes.get(seed).self.node());
                    } else {
                        unmet.add(new UnmetSeed("address " + seed, other.self.node()));
                    }
                }
                Acquaintance.Part part = settled ? Acquaintance.Part.SETTLED : Acquaintance.Part.FOUNDER;
                acquaintances.add(new Acquaintance(other.self, part, hears(other), names));
            });
            return new FormationView(self, acquaintances, unmet, OptionalInt.empty());
        }

        private void perform(List<FormationEffect> effects) {
            for (FormationEffect effect : effects) {
                switch (effect) {
                    case FormationEffect.Wait _ -> {}
                    case FormationEffect.SendPrepare send ->
                        send.targets()
                                .forEach(to -> ask(
                                        to,
                                        state -> {
                                            nodes.get(to.node().value() - 1)
                                                    .proposer
                                                    .heard(send.ballot());
                                            return state.prepare(send.ballot());
                                        },
                                        (asking, answer) -> asking.promised(to, send.ballot(), answer)));
                    case FormationEffect.SendAccept send ->
                        send.targets()
                                .forEach(to -> ask(
                                        to,
                                        state -> state.accept(send.ballot(), send.founding()),
                                        (asking, answer) -> asking.accepted(to, send.ballot(), answer)));
                    case FormationEffect.Formed done -> {
                        formed.add(done.founding());
                        settle(done.founding());
                        nodes.forEach(node -> inFlight.add(() -> {
                            if (hears(node)) {
                                node.settle(done.founding());
                            }
                        }));
                    }
                }
            }
        }

        private void settle(Founding founding) {
            if (cluster == null && founding.includes(self)) {
                cluster = founding.cluster();
            }
        }

        private void ask(Founder to, Request request, Reply reply) {
            Node target = nodes.get(to.node().value() - 1);
            Proposer asking = proposer;
            inFlight.add(() -> {
                if (hears(target) && target.cluster == null) {
                    AcceptorState.Step step =
                            target.self.equals(to) ? request.apply(target.disk) : target.disk.refuse();
                    target.disk = step.state();
                    inFlight.add(() -> answered(asking, () -> reply.take(asking, step.answer())));
                }
            });
        }

        private void answered(Proposer asking, Supplier<List<FormationEffect>> take) {
            if (up && asking == proposer) {
                perform(take.get());
            }
        }
    }

    /** What an acceptor makes of a request. */
    private interface Request {
        AcceptorState.Step apply(AcceptorState state);
    }

    /** What the proposer makes of the answer. */
    private interface Reply {
        List<FormationEffect> take(Proposer asking, AcceptorState.Answer answer);
    }
}
