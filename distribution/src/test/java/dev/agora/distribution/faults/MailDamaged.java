package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Turns over a bit in a file of messages on every node. No replica is sound then, and each message still has sound copies. */
final class MailDamaged implements Fault {
    private static final Pattern FILES = Pattern.compile("raft/[^/]+/sm/snapshot.*\\.blob");

    @Override
    public String name() {
        return "bit-flipped-in-mail";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        List<String> flips = new ArrayList<>();
        for (NodeProcess node : scene.nodes()) {
            scene.awaitFile(node, FILES); // The store shares them with its snapshot.
            node.kill();
            flips.add(Disks.flipBit(node.data(), FILES, scene.random()));
            node.start();
            scene.awaitCaughtUp(node);
        }
        scene.mark();
        scene.tell(String.join(", ", flips));
    }

    @Override
    public Pattern words() {
        return Pattern.compile("damaged");
    }
}
