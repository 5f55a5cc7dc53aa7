package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Refuses a store new files although its disk shows room, as when inodes have run out, until a write has failed for that. Nobody restarts the node. */
final class FilesRefused implements IoFault {
    @Override
    public String name() {
        return "files-refused";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws IOException {
        NodeProcess victim = scene.anyNode();
        List<Long> printed = LogWords.sizes(List.of(victim));
        Operator operator = new Operator(scene);
        IoErrors.begin(victim, IoErrors.NO_NEW_FILES, victim.data() + "/store/");
        scene.mark();
        try {
            // A backup flushes the store, which begins a new write-ahead log for that.
            var _ = operator.tries(
                    List.of(victim), "backup", operator.file("backup").toString());
            Patience.await(
                    "a write fails",
                    () -> !LogWords.find(List.of(victim), printed, words()).isEmpty());
        } finally {
            IoErrors.end(victim);
        }
        scene.awaitCaughtUp(victim);
    }

    @Override
    public Pattern words() {
        return Pattern.compile("the store finds no space");
    }
}
