package dev.agora.distribution.faults;

import java.time.Duration;
import java.util.regex.Pattern;

/** A firewall forgets all TCP connections between the nodes, and tells neither end. Gossip notices nothing; the nodes must take mail again by themselves. */
final class ConnectionsForgotten implements Fault {
    private static final Duration TIME = Duration.ofSeconds(40);

    @Override
    public String name() {
        return "connections-forgotten";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        try {
            scene.network().forgetConnections();
            scene.mark();
            scene.pause(TIME);
            if (!scene.first().isDone()) {
                scene.blame("no mail was taken within " + TIME + " although new connections passed");
            }
        } finally {
            scene.network().heal();
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("leads no more|takes no mail");
    }
}
