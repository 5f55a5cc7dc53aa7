package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * A node leaves, joins again empty, and then loses its disk. Within each of these changes of the voters, one node is cut off. Syncs are slow until then, so that
 * the cut falls before, between or behind the two entries of a change (Raft §6).
 */
final class ChangeCut implements IoFault {
    private static final Duration WITHIN_THE_CHANGE = Duration.ofSeconds(4);
    private static final Duration SHORTEST_CUT = Duration.ofSeconds(3);
    private static final Duration LONGEST_CUT = Duration.ofSeconds(8);

    @Override
    public String name() {
        return "change-cut";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess node = scene.anyNode();
        List<String> cuts = new ArrayList<>();
        CompletableFuture<Boolean> left =
                CompletableFuture.supplyAsync(() -> MembersReplaced.leaves(node), Thread::startVirtualThread);
        cuts.add(cutNextChange(scene, node));
        Patience.await("node " + node.id() + " has left", () -> left.join() || MembersReplaced.leaves(node));
        for (int join = 0; join < 2; join++) {
            node.kill();
            Disks.wipe(node.data());
            node.start();
            cuts.add(cutNextChange(scene, node));
            scene.mark();
            scene.awaitVoters(nodes());
        }
        scene.tell("node " + node.id() + " changed; cut off were " + String.join(", ", cuts));
    }

    /** Returns who was cut off, and when. */
    private String cutNextChange(Scene scene, NodeProcess changing) throws IOException {
        List<Long> sizes = LogWords.sizes(scene.nodes());
        for (NodeProcess node : scene.others(changing)) {
            IoErrors.begin(node, IoErrors.SLOW);
        }
        Patience.await(
                "a change has begun",
                () -> !LogWords.find(scene.nodes(), sizes, words()).isEmpty());
        NodeProcess victim = scene.random().nextBoolean() ? scene.leader() : scene.anyNode();
        long millis = scene.random().nextLong(WITHIN_THE_CHANGE.toMillis());
        scene.pause(Duration.ofMillis(millis));
        try {
            scene.isolate(victim);
            for (NodeProcess node : scene.others(changing)) {
                IoErrors.end(node);
            }
            scene.pauseBetween(SHORTEST_CUT, LONGEST_CUT);
        } finally {
            scene.network().heal();
        }
        return victim.id() + " after " + millis + " ms";
    }

    @Override
    public Pattern words() {
        return Pattern.compile("group changes");
    }
}
