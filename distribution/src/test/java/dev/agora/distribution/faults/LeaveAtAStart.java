package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** A voter misses large mail. Another one asks to leave while the first starts again. As soon as it has left, the third loses its disk. */
final class LeaveAtAStart implements Fault {
    @Override
    public String name() {
        return "leave-at-a-start";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess leader = scene.leader();
        List<NodeProcess> others = scene.others(leader);
        NodeProcess late = others.getFirst();
        NodeProcess leaving = others.getLast();
        FarReplica.missLargeMail(scene, late);

        var left = CompletableFuture.runAsync(() -> leave(leaving), Thread::startVirtualThread);
        late.start();
        left.join();

        leader.kill();
        leaving.kill();
        scene.mark();
        for (NodeProcess node : List.of(leader, leaving)) {
            Disks.wipe(node.data());
            node.start();
        }
        scene.awaitVoters(nodes());
    }

    private static void leave(NodeProcess node) {
        Patience.await("the node has left", () -> MembersReplaced.leaves(node));
    }

    @Override
    public Pattern words() {
        return Pattern.compile("group changes");
    }
}
