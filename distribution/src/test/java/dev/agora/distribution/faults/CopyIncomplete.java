package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Moves all nodes to new disks, and breaks off the copy of the leader, whose log is the longest: some of its files are absent or cut short. */
final class CopyIncomplete implements Fault {
    private static final int MAILS = 40;
    private static final int MOST_FILES = 3;

    /** A node without its identity or its keys does not start, and says why. */
    private static final List<Pattern> KINDS_OF_FILES = Stream.of(
                    "log-mark",
                    "raft/.*/log_.*",
                    "raft/.*/raft-meta.*",
                    "raft/.*/sm/.*",
                    "store/.*\\.sst",
                    "store/.*\\.blob",
                    "store/.*(\\.log|MANIFEST.*|CURRENT)",
                    "store/[^/]*",
                    "blobs/.*",
                    "search/.*")
            .map(Pattern::compile)
            .toList();

    @Override
    public String name() {
        return "copy-incomplete";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        scene.awaitMail(MAILS);
        NodeProcess leader = scene.leader();
        scene.others(leader).forEach(NodeProcess::kill);
        scene.pause(Duration.ofMillis(500)); // It writes entries that nobody else has.
        leader.kill();
        for (NodeProcess node : scene.nodes()) {
            Disks.save(node.data());
            Disks.restoreWithoutSync(node.data());
        }
        Disks.save(leader.data());
        scene.tell(breakOff(leader.data(), scene.random()));
        scene.mark();
        for (NodeProcess node : scene.nodes()) {
            node.start();
        }
        Patience.await(
                "mail is taken, or the damage is named", () -> scene.first().isDone() || asksForAnotherCopy(leader));
        if (!scene.first().isDone()) {
            scene.tell(scene.told() + "; copied again, as the node asked");
            leader.kill();
            Disks.restore(leader.data());
            leader.start();
        }
        scene.awaitVoters(nodes());
        scene.awaitAlike();
    }

    private static boolean asksForAnotherCopy(NodeProcess node) {
        return node.status()
                .filter(status -> status.path("troubles").toString().contains("copy it again"))
                .isPresent();
    }

    /** Returns what was done. */
    private static String breakOff(Path copy, Random random) throws IOException {
        List<String> done = new ArrayList<>();
        int count = 1 + random.nextInt(MOST_FILES);
        while (done.size() < count) {
            List<Path> files = Disks.find(copy, KINDS_OF_FILES.get(random.nextInt(KINDS_OF_FILES.size())));
            if (!files.isEmpty()) {
                Path file = files.get(random.nextInt(files.size()));
                done.add(copy.relativize(file) + spoil(file, random));
            }
        }
        return String.join(", ", done);
    }

    private static String spoil(Path file, Random random) throws IOException {
        if (random.nextBoolean()) {
            Files.delete(file);
            return " is absent";
        }
        byte[] whole = Files.readAllBytes(file);
        int kept = random.nextInt(whole.length);
        Files.write(file, Arrays.copyOf(whole, kept));
        return " has " + kept + " of " + whole.length + " bytes";
    }

    @Override
    public Pattern words() {
        return Pattern.compile("goes on from");
    }
}
