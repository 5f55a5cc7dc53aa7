package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.time.Duration;

/** Lets a {@link Nemesis} harm three empty nodes while they form their cluster. */
final class MixedAtFirstStart implements NemesisFault {
    private static final Duration LONGEST_STEP = Duration.ofMillis(1500);

    @Override
    public String name() {
        return "mixed-at-first-start";
    }

    @Override
    public boolean strikesAtFirstStart() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws IOException {
        for (NodeProcess node : scene.nodes()) {
            node.start();
        }
        Nemesis nemesis = new Nemesis(scene);
        nemesis.strike(LONGEST_STEP);
        nemesis.awaitHealthy(nodes());
    }
}
