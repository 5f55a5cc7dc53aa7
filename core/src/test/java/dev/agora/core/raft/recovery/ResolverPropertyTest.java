package dev.agora.core.raft.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.ClusterId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.formation.Founder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each state in which up to four voters and a read-only replica can meet without a leader, with logs of two lengths. */
class ResolverPropertyTest {
    private static final ClusterId CLUSTER = new ClusterId(1, 1);

    private enum Disk {
        EMPTY,
        COPIED,
        DAMAGED,
        SOUND
    }

    private record Node(int id, boolean votes, Disk disk, long last) {
        Founder founder() {
            return new Founder(new NodeId(id), new DataId(0, id));
        }

        boolean isSoundVoter() {
            return votes && disk == Disk.SOUND;
        }

        boolean canGoOn() {
            return isSoundVoter() || (votes && disk == Disk.COPIED);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void letsOneNodeGoOnExactlyWhenNothingCanBeLost(int voters) {
        clusters(voters + 1, voters).forEach(nodes -> {
            long sound = nodes.stream().filter(Node::isSoundVoter).count();
            // Half of the voters share a member with each majority, so entries beyond theirs were not acknowledged.
            long needed = nodes.stream()
                    .filter(node -> 2 * sound < voters || node.isSoundVoter())
                    .mapToLong(Node::last)
                    .max()
                    .orElseThrow();
            boolean mustBegin =
                    2 * sound <= voters && nodes.stream().anyMatch(node -> node.canGoOn() && node.last >= needed);

            List<Node> beginners =
                    nodes.stream().filter(node -> begins(node, nodes)).toList();

            assertThat(beginners)
                    .as("%s", nodes)
                    .hasSize(mustBegin ? 1 : 0)
                    .allMatch(node -> node.canGoOn() && node.last >= needed);
        });
    }

    /** All states of the nodes 1 to {@code id}. */
    private static Stream<List<Node>> clusters(int id, int voters) {
        if (id == 0) {
            return Stream.of(List.of());
        }
        List<Node> states = Stream.of(Disk.values())
                .flatMap(disk -> (disk == Disk.EMPTY ? Stream.of(0) : Stream.of(1, 2))
                        .map(last -> new Node(id, id <= voters, disk, last)))
                .toList();
        return clusters(id - 1, voters)
                .flatMap(others -> states.stream()
                        .map(node ->
                                Stream.concat(others.stream(), Stream.of(node)).toList()));
    }

    /** The driver does not ask for an empty node, and lets a damaged one wait. */
    private static boolean begins(Node self, List<Node> nodes) {
        if (self.disk == Disk.EMPTY || self.disk == Disk.DAMAGED) {
            return false;
        }
        List<Founder> voters =
                nodes.stream().filter(Node::votes).map(Node::founder).toList();
        List<Resolver.Heard> others = nodes.stream()
                .filter(other -> other.id != self.id)
                .map(other -> new Resolver.Heard(standing(other, voters), 0, false, other.disk == Disk.DAMAGED))
                .toList();
        return Resolver.decide(standing(self, voters), 0, List.of(), others) instanceof Resolution.BeginEpoch;
    }

    private static Standing standing(Node node, List<Founder> voters) {
        boolean isEmpty = node.disk == Disk.EMPTY;
        Standing.Stage stage = switch (node.disk) {
            case EMPTY -> Standing.Stage.EMPTY;
            case COPIED, DAMAGED -> Standing.Stage.DOUBT;
            case SOUND -> Standing.Stage.LEADERLESS;
        };
        return new Standing(
                node.founder(),
                node.votes,
                isEmpty ? Optional.empty() : Optional.of(CLUSTER),
                0,
                stage,
                new Standing.Last(1, node.last),
                isEmpty ? List.of() : voters,
                new Standing.Counted(1, Instant.EPOCH));
    }
}
