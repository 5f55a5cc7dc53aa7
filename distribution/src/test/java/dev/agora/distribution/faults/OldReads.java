package dev.agora.distribution.faults;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.Imap;
import dev.agora.distribution.Jmap;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.ProcessCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Reads on a sound node and then on a hindered one, again and again, by IMAP and JMAP. The hindered node may refuse, or say that its answer may be old. It must not
 * show less than the sound one without a word. Confined to the test's thread.
 */
final class OldReads implements AutoCloseable {
    private static final Duration READ_LIMIT = Duration.ofSeconds(30);
    private static final Duration PACE = Duration.ofMillis(100);

    private final Reader sound;
    private final Reader hindered;
    private int answered;
    private int unanswered;

    /** Logs in on both nodes, which is to be done before the harm. */
    OldReads(NodeProcess sound, NodeProcess hindered) throws IOException, InterruptedException {
        this.sound = new Reader(sound);
        this.hindered = new Reader(hindered);
    }

    /** Compares for so long, and tells the scene what came of it. */
    void compare(Scene scene, Duration time) throws InterruptedException {
        long begun = Ticker.system().nanos();
        while (Ticker.system().nanos() - begun < time.toNanos()) {
            compare(scene, "IMAP, UIDNEXT", sound.nextUid(), hindered.nextUid());
            compare(scene, "JMAP, state", sound.state(), hindered.state());
            scene.pause(PACE);
        }
        scene.tell(answered + " reads of the hindered node compared, " + unanswered + " refused or marked as old");
    }

    private void compare(Scene scene, String what, OptionalLong earlier, OptionalLong later) {
        if (earlier.isEmpty() || later.isEmpty()) {
            unanswered++;
            return;
        }
        answered++;
        if (later.getAsLong() < earlier.getAsLong()) {
            scene.blame(what + ": " + later.getAsLong() + " after another node had shown " + earlier.getAsLong());
        }
    }

    @Override
    public void close() throws IOException {
        sound.close();
        hindered.close();
    }

    /** One user's clients on one node. Each number only grows; there is none when the node refuses or is in doubt. */
    private static final class Reader {
        private final Imap imap;
        private final Jmap jmap;

        Reader(NodeProcess node) throws IOException, InterruptedException {
            imap = new Imap(node, ProcessCluster.ADDRESS, READ_LIMIT);
            jmap = new Jmap(node, ProcessCluster.ADDRESS);
        }

        OptionalLong nextUid() {
            try {
                return imap.nextUid();
            } catch (IOException refused) {
                return OptionalLong.empty();
            }
        }

        OptionalLong state() throws InterruptedException {
            try {
                return jmap.emailState();
            } catch (IOException refused) {
                return OptionalLong.empty();
            }
        }

        void close() throws IOException {
            jmap.close();
            imap.close();
        }
    }
}
