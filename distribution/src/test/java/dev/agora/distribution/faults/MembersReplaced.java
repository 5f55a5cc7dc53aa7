package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * One node is away while large mail comes. As soon as it is back, over a narrow link, the two that have that mail leave by
 * {@code agora cluster leave}. The one that stays is killed during the second change. Then the two join again with empty disks.
 */
final class MembersReplaced implements Fault {
    private static final int MEGABITS = 10;
    private static final int LARGE_MAILS = 100;
    private static final int BESIDE_THE_LOG = 256 * 1024;

    @Override
    public String name() {
        return "members-replaced";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess stays = scene.anyNode();
        List<NodeProcess> leaving = scene.others(stays);
        stays.kill();
        scene.deliverAtOnce(LARGE_MAILS, BESIDE_THE_LOG);
        try {
            scene.network().narrow(MEGABITS);
            stays.start();
            scene.awaitCaughtUp(stays);
            Patience.await("the first node has left", () -> leaves(leaving.getFirst()));
            CompletableFuture<Boolean> struck =
                    CompletableFuture.supplyAsync(() -> leaves(leaving.getLast()), Thread::startVirtualThread);
            scene.pauseUpTo(Duration.ofSeconds(4));
            stays.kill();
            stays.start();
            Patience.await("the second node has left", () -> struck.join() || leaves(leaving.getLast()));
        } finally {
            scene.network().heal();
        }
        scene.mark();
        for (NodeProcess node : leaving) {
            node.kill();
            Disks.wipe(node.data());
            node.start();
        }
        scene.awaitVoters(nodes());
    }

    /** The command fails while the others still need the node, and says so; an operator runs it again. */
    static boolean leaves(NodeProcess node) {
        try {
            node.run("cluster", "leave");
            return true;
        } catch (IOException notYet) {
            return hasEndedAsRemoved(node);
        }
    }

    /** A command that timed out may take effect later. The node then ends by itself. */
    private static boolean hasEndedAsRemoved(NodeProcess node) {
        try {
            return !node.isRunning()
                    && Files.readAllLines(node.log()).getLast().contains("was removed from the cluster");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("group changes");
    }
}
