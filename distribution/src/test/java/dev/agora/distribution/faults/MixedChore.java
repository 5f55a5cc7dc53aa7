package dev.agora.distribution.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

/** Lets a {@link Nemesis} harm the nodes while an operator does one {@link Chore} again and again. */
record MixedChore(String name, Chore chore) implements NemesisFault {
    private static final Duration LONGEST_STEP = Duration.ofSeconds(5);

    @Override
    public void strike(Scene scene) throws IOException, InterruptedException {
        Operator operator = new Operator(scene);
        AtomicBoolean isOver = new AtomicBoolean();
        FutureTask<Integer> work = new FutureTask<>(() -> {
            int rounds = 0;
            for (; !isOver.get(); rounds++) {
                chore.run(scene, operator);
            }
            return rounds;
        });
        Thread.ofPlatform().name("operator").daemon().start(work);
        try {
            Nemesis nemesis = new Nemesis(scene);
            nemesis.strike(LONGEST_STEP);
            isOver.set(true);
            scene.mark();
            nemesis.awaitHealthy(nodes());
            scene.tell(work.get() + " rounds");
        } catch (ExecutionException failed) {
            scene.blame(String.valueOf(failed.getCause()));
        } finally {
            work.cancel(true);
        }
        scene.awaitAlike();
    }
}
