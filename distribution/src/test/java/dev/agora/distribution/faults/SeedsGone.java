package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.util.List;
import java.util.regex.Pattern;

/** Kills all nodes, and starts them with a seed at which nobody answers, as after years in which each machine was replaced. */
final class SeedsGone implements Fault {
    /** Enough for the two seconds in which a node notes the voters. */
    private static final int MAILS_BEFORE = 50;

    @Override
    public String name() {
        return "seeds-gone";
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
        scene.awaitMail(MAILS_BEFORE);
        scene.nodes().forEach(NodeProcess::kill);
        scene.mark();
        for (NodeProcess node : scene.nodes()) {
            node.move(node.site(), List.of("--seed-nodes=127.0.0.1:9"));
            node.start();
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("joined as boot");
    }
}
