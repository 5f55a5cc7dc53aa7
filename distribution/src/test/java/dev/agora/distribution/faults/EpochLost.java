package dev.agora.distribution.faults;

import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Moves all nodes to new disks, so that one begins a new epoch, and wipes that one as soon as the others have set their data aside. The users pause: mail
 * that it took alone would be lost with it.
 *
 * @param returns whether it comes back empty at once; else an operator has to choose another node first
 */
record EpochLost(boolean returns) implements Fault {
    @Override
    public String name() {
        return returns ? "epoch-wiped" : "epoch-lost";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        scene.users().hold();
        List<Long> sizes = LogWords.sizes(scene.nodes());
        new DisksMoved().strike(scene);
        NodeProcess holder = scene.leader();
        List<NodeProcess> others = scene.others(holder);
        for (NodeProcess node : others) {
            long printed = sizes.get(scene.nodes().indexOf(node));
            Patience.await(
                    "node " + node.id() + " has set its data aside",
                    () -> LogWords.after(node.log(), printed).contains("is set aside in"));
        }
        holder.kill();
        Disks.wipe(holder.data());
        scene.mark();
        scene.users().resume();
        if (!returns) {
            NodeProcess chosen = others.get(scene.random().nextInt(others.size()));
            Patience.await("node " + chosen.id() + " is chosen", () -> chooses(chosen));
            scene.awaitMail(1);
        }
        holder.start();
        scene.awaitVoters(nodes());
        scene.tell(
                LogWords.find(scene.nodes(), sizes, words()).isEmpty()
                        ? "a copy was whole"
                        : "a replica was taken back");
    }

    /** The command is refused while a node starts, or the lost one still counts as running. */
    private static boolean chooses(NodeProcess node) throws IOException {
        String id = DataDirectory.read(node.data()).node().toString();
        try {
            LogWords.note("operator.log", node, node.run("cluster", "recover", "--use", id));
            return true;
        } catch (IOException notYet) {
            LogWords.note("operator.log", node, notYet.toString());
            return false;
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("is taken back");
    }
}
