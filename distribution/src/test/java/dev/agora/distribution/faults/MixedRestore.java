package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;

/** All nodes lose their disks, and a backup is restored while a {@link Nemesis} harms the new cluster. The mail server goes on delivering meanwhile. */
final class MixedRestore implements NemesisFault {
    /** Enough for a restore to outlast some harms. */
    private static final int MESSAGES = 4_000;

    @Override
    public String name() {
        return "mixed-restore";
    }

    @Override
    public void strike(Scene scene) throws IOException, InterruptedException {
        Operator operator = new Operator(scene);
        ImportedAccount account = ImportedAccount.create(operator, MESSAGES);
        String backup = operator.file(operator.newName("backup")).toString();
        scene.users().hold();
        operator.insist("backup", backup);
        scene.nodes().forEach(NodeProcess::kill);
        for (NodeProcess node : scene.nodes()) {
            Disks.wipe(node.data());
            node.start();
        }
        scene.users().mta().resume();
        scene.awaitVoters(nodes());
        try {
            new MixedChore(name(), (_, restoring) -> restoring.insistUnless("that has ended", "restore", backup))
                    .strike(scene);
        } finally {
            // Until its account is back, the reader would be told that its password is wrong.
            scene.users().reader().resume();
        }
        account.exportAndDelete(operator);
    }
}
