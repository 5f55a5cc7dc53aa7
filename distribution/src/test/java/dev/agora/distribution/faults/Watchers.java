package dev.agora.distribution.faults;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.Imap;
import dev.agora.distribution.Jmap;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** A {@link Watcher} for each account on some nodes, compared with what a voter shows. Confined to the test's thread. */
final class Watchers implements AutoCloseable {
    private static final Duration TOLD_WITHIN = Duration.ofSeconds(30);

    private final Scene scene;
    private final List<Watcher> all = new ArrayList<>();
    private Duration longest = Duration.ZERO;

    /** What an account holds: messages in its inbox, and the state of its mail. */
    private record Truth(int messages, long state) {}

    Watchers(Scene scene) {
        this.scene = scene;
    }

    /** Connects them one after another, because a first login is dear. Then waits, while mail comes in, until each of them listens. */
    void listenOn(List<NodeProcess> nodes) {
        for (String account : scene.users().accounts()) {
            for (NodeProcess node : nodes) {
                all.add(new Watcher(node, account));
            }
            Patience.await(
                    "the watchers of " + account + " idle", () -> all.stream().allMatch(Watcher::isIdling));
        }
        Patience.await("all watchers listen", () -> all.stream().allMatch(Watcher::isListening));
    }

    /** Blames each watcher on the chosen nodes that is not told in time of all that the voter shows. The users are to be held, so that no later event helps. */
    void compare(String when, NodeProcess voter, Predicate<NodeProcess> isChosen) throws InterruptedException {
        long begun = Ticker.system().nanos();
        for (String account : scene.users().accounts()) {
            Truth truth = Patience.find("node " + voter.id() + " shows " + account, () -> read(voter, account));
            List<Watcher> chosen = all.stream()
                    .filter(watcher -> watcher.account().equals(account) && isChosen.test(watcher.node()))
                    .toList();
            for (Watcher watcher : chosen) {
                Patience.await(
                        "the time is up",
                        () -> watcher.knows(truth.messages, truth.state)
                                || since(begun).compareTo(TOLD_WITHIN) > 0);
                if (!watcher.knows(truth.messages, truth.state)) {
                    scene.blame(when + ", " + watcher + " instead of " + truth);
                }
            }
        }
        Duration taken = since(begun);
        longest = taken.compareTo(longest) > 0 ? taken : longest;
    }

    private static Optional<Truth> read(NodeProcess voter, String account) throws InterruptedException {
        try (Jmap jmap = new Jmap(voter, account);
                Imap imap = new Imap(voter, account, TOLD_WITHIN)) {
            OptionalLong state = jmap.emailState();
            return state.isPresent() && imap.nextUid().isPresent()
                    ? Optional.of(new Truth(imap.exists(), state.getAsLong()))
                    : Optional.empty();
        } catch (IOException notNow) {
            return Optional.empty();
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(Ticker.system().nanos() - nanos);
    }

    /** Blames states that came out of order, and sessions that broke on a node that was not harmed. */
    void judge(List<NodeProcess> harmed) {
        for (Watcher watcher : all) {
            watcher.disorders().forEach(scene::blame);
            if (!harmed.contains(watcher.node())) {
                watcher.breaks().forEach(scene::blame);
            }
        }
        scene.tell("nodes " + harmed.stream().map(NodeProcess::id).toList() + " harmed; the longest comparison of "
                + all.size() + " watchers took " + longest.toMillis() + " ms");
    }

    @Override
    public void close() throws IOException {
        for (Watcher watcher : all) {
            watcher.close();
        }
    }
}
