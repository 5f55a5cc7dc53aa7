package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.util.List;
import java.util.regex.Pattern;

/** Kills a node three times. Each time an empty one with a new node id follows it, as a scheduler without volumes does it. */
final class SuccessorsDie implements Fault {
    private static final int SUCCESSORS = 3;
    private static final int MAILS_WITHOUT = 10;

    @Override
    public String name() {
        return "successors-die";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public boolean needsOwnCluster() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess victim = scene.anyNode();
        NodeProcess witness = scene.others(victim).getFirst();
        for (int successor = 0; successor < SUCCESSORS; successor++) {
            int id = scene.random().nextInt(1, Integer.MAX_VALUE); // The last one of an earlier run may still be there.
            victim.kill();
            scene.mark();
            scene.awaitMail(MAILS_WITHOUT);
            Disks.wipe(victim.data());
            victim.move(victim.site(), List.of("--seed-nodes=" + witness.site().seed(), "--cluster.node-id=" + id));
            victim.start();
            Patience.await(
                    "node " + id + " votes",
                    () -> witness.status()
                            .filter(status ->
                                    status.path("voters").valueStream().anyMatch(voter -> voter.asInt() == id))
                            .isPresent());
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("group changes");
    }
}
