package dev.agora.distribution.faults;

import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.distribution.Archive;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import dev.agora.distribution.ProcessCluster;
import dev.agora.distribution.Site;
import dev.agora.distribution.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Work of an operator that must come out right whatever happens to the nodes meanwhile. Runs on a thread of its own. */
@FunctionalInterface
interface Chore {
    /** Does it once. Throws when the outcome is wrong. */
    void run(Scene scene, Operator operator) throws IOException;

    /** Moves an account in and out again. */
    static void moveMail(Scene scene, Operator operator) throws IOException {
        ImportedAccount.create(operator, 1_000).exportAndDelete(operator);
    }

    /** Renews one backup. A failed try must leave the former one whole. A new node must get from it all that was promised before it began. */
    static void backUp(Scene scene, Operator operator) throws IOException {
        Path backup = operator.file("backup");
        Ledger.Promises promised = scene.ledger().promises();
        boolean hasFormer = Files.exists(backup.resolve("SHA256SUMS"));
        if (!operator.tries(scene.nodes(), "backup", backup.toString()).isDone()) {
            if (hasFormer) {
                Tool.run(Archive.home().resolve("bin/agora").toString(), "backup", "verify", backup.toString());
            }
            return;
        }
        Path folder = Files.createDirectory(operator.file(operator.newName("restored")));
        NodeProcess spare = new NodeProcess(0, Site.loopback(1).getFirst(), folder, "", List.of());
        try (ProcessCluster alone = new ProcessCluster(List.of(spare))) {
            alone.start();
            alone.awaitFormed();
            operator.insistOn(alone.nodes(), "restore", backup.toString());
            Audit audit = Audit.of(
                    scene.ledger(), promised, alone.nodes(), scene.users().accounts());
            if (!audit.isClean()) {
                throw new IOException("the backup lacks what was promised before it: " + audit);
            }
        }
        DurableFiles.deleteTree(folder);
    }

    /** Changes the cluster key as docs/cluster-key.md says. A node that loses its disk meanwhile gets the key again. */
    static void changeKey(Scene scene, Operator operator) throws IOException {
        Path file = operator.file("cluster.key");
        String old = Files.exists(file) ? Files.readString(file) : NodeProcess.CLUSTER_KEY;
        String key = ClusterKey.generate(RandomSource.secure().bytes(ClusterKey.BYTES));
        Files.writeString(file, key);
        Patience.await("the new key is in use", () -> {
            addKey(scene, operator, file);
            return operator.tries(scene.nodes(), "cluster", "key", "use", fingerprint(key))
                    .isDone();
        });
        scene.nodes().forEach(node -> node.environment("AGORA_CLUSTER_KEY", key));
        addKey(scene, operator, file);
        operator.insistUnless("is removed here", "cluster", "key", "remove", fingerprint(old));
    }

    private static void addKey(Scene scene, Operator operator, Path file) throws IOException {
        for (NodeProcess node : scene.nodes()) {
            operator.insistOn(List.of(node), "cluster", "key", "add", file.toString());
        }
    }

    private static String fingerprint(String key) {
        return ClusterKey.ofSecret(key).fingerprint().toString();
    }
}
