package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Any node leaves by {@code agora cluster leave} and joins again empty. During each of the two changes one of the other nodes is killed or frozen. */
final class GroupChanged implements Fault {
    private static final Duration LEAVING = Duration.ofSeconds(3);
    private static final Duration JOINING = Duration.ofSeconds(10);
    private static final Duration LONGEST_HARM = Duration.ofSeconds(5);

    @Override
    public String name() {
        return "group-changed";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess node = scene.anyNode();
        CompletableFuture<Boolean> left =
                CompletableFuture.supplyAsync(() -> MembersReplaced.leaves(node), Thread::startVirtualThread);
        scene.pauseUpTo(LEAVING);
        String first = harm(scene, scene.others(node));
        Patience.await("node " + node.id() + " has left", () -> left.join() || MembersReplaced.leaves(node));

        node.kill();
        Disks.wipe(node.data());
        node.start();
        scene.pauseUpTo(JOINING);
        String second = harm(scene, scene.others(node));
        scene.mark();
        scene.tell("node " + node.id() + " left while " + first + ", and joined while " + second);
        scene.awaitVoters(nodes());
    }

    /** Harms one of these nodes for a while; returns what was done. */
    private static String harm(Scene scene, List<NodeProcess> nodes) throws Exception {
        NodeProcess victim = nodes.get(scene.random().nextInt(nodes.size()));
        if (scene.random().nextBoolean()) {
            victim.kill();
            victim.start();
            return victim.id() + " was killed";
        }
        victim.signal("STOP");
        try {
            scene.pauseUpTo(LONGEST_HARM);
        } finally {
            victim.signal("CONT");
        }
        return victim.id() + " was frozen";
    }

    @Override
    public Pattern words() {
        return Pattern.compile("group changes");
    }
}
