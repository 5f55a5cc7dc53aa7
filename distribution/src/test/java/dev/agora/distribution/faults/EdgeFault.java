package dev.agora.distribution.faults;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import dev.agora.distribution.ProcessCluster;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Harms a cluster of three voters, a read-only replica and a front end, while users wait for news on the last two. It strikes twice: under load, and among the
 * last mails before all is quiet. Each account gets only one of these mails, so no later event makes up for one that was lost.
 *
 * @param victim chooses the node, anew for each strike
 */
record EdgeFault(String name, Function<Scene, NodeProcess> victim, Harm harm) implements Fault {
    private static final int NODES = 5;
    private static final int MAILS_MEANWHILE = 20;

    /** What is done to the victim. */
    enum Harm {
        KILLED,
        WIPED,
        FROZEN,
        CUT,
        CUT_FROM_LEADER,
        CUT_BUT_FROM_FRONT_END,
        HEARS_ONLY_FRONT_END
    }

    static NodeProcess readOnly(Scene scene) {
        return scene.nodes().get(NODES - 2);
    }

    static NodeProcess frontEnd(Scene scene) {
        return scene.nodes().getLast();
    }

    /** The replica whose rows the front end reads now. */
    static NodeProcess serving(Scene scene) {
        return Patience.find(
                "a replica serves the front end",
                () -> id(frontEnd(scene), "servedBy")
                        .flatMap(serving -> scene.nodes().stream()
                                .filter(node -> id(node, "node").equals(Optional.of(serving)))
                                .findFirst()));
    }

    private static Optional<Integer> id(NodeProcess node, String field) {
        return node.status().map(status -> status.get(field)).map(JsonNode::asInt);
    }

    @Override
    public int nodes() {
        return NODES;
    }

    @Override
    public List<String> nonVoters() {
        return List.of("read-only", "none");
    }

    /** Each node takes one of the last mails just before the harm, and one just after it. */
    @Override
    public int accounts() {
        return 2 * NODES;
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        try (Watchers watchers = new Watchers(scene)) {
            watchers.listenOn(List.of(readOnly(scene), frontEnd(scene)));
            NodeProcess first = strikeUnderLoad(scene);
            scene.users().hold();
            try {
                watchers.compare("after the load", voterBeside(scene, first), _ -> true);
                watchers.judge(List.of(first, strikeAmongLastMails(scene, watchers)));
            } finally {
                scene.users().resume();
            }
        }
    }

    private NodeProcess strikeUnderLoad(Scene scene) throws IOException {
        NodeProcess node = victim.apply(scene);
        begin(scene, node);
        try {
            scene.awaitMail(MAILS_MEANWHILE);
        } finally {
            end(scene, node);
        }
        scene.awaitMail(accounts());
        return node;
    }

    private NodeProcess strikeAmongLastMails(Scene scene, Watchers watchers) throws IOException, InterruptedException {
        NodeProcess node = victim.apply(scene);
        NodeProcess voter = voterBeside(scene, node);
        List<CompletableFuture<Void>> before = sendToEachNode(scene);
        // One is acknowledged, so the others are on their way through the log.
        awaitEnd(CompletableFuture.anyOf(before.toArray(CompletableFuture<?>[]::new)));
        begin(scene, node);
        try {
            scene.mark();
            sendToEachNode(scene).forEach(EdgeFault::awaitEnd);
            before.forEach(EdgeFault::awaitEnd);
            watchers.compare("during the harm", voter, other -> other != node);
        } finally {
            end(scene, node);
        }
        watchers.compare("after the harm", voter, _ -> true);
        return node;
    }

    private static List<CompletableFuture<Void>> sendToEachNode(Scene scene) {
        return Stream.generate(scene.users().mta()::sendNext).limit(NODES).toList();
    }

    /** Returns in the moment of the end, which a look now and then would miss. */
    private static void awaitEnd(CompletableFuture<?> sending) {
        CompletableFuture<Boolean> isOver = sending.thenApply(_ -> true);
        Patience.await(
                "the last mails are acknowledged",
                () -> isOver.copy()
                        .completeOnTimeout(false, 1, TimeUnit.SECONDS)
                        .join());
    }

    private static NodeProcess voterBeside(Scene scene, NodeProcess harmed) {
        return scene.others(harmed).getFirst();
    }

    private void begin(Scene scene, NodeProcess node) throws IOException {
        switch (harm) {
            case KILLED -> node.kill();
            case WIPED -> {
                node.kill();
                Disks.wipe(node.data());
            }
            case FROZEN -> node.signal("STOP");
            case CUT -> scene.isolate(node);
            case CUT_FROM_LEADER -> {
                scene.network().part(node.id(), scene.leader().id());
                Patience.await(
                        "the node says that it has no leader",
                        () -> node.status()
                                .filter(status -> status.toString().contains("no leader answers"))
                                .isPresent());
            }
            case HEARS_ONLY_FRONT_END -> {
                for (NodeProcess other : scene.others(node).subList(0, NODES - 2)) {
                    scene.network().cut(other.id(), node.id());
                }
            }
            case CUT_BUT_FROM_FRONT_END -> {
                for (NodeProcess other : scene.others(node)) {
                    if (other != frontEnd(scene)) {
                        scene.network().part(node.id(), other.id());
                    }
                }
            }
        }
    }

    private void end(Scene scene, NodeProcess node) throws IOException {
        switch (harm) {
            case KILLED, WIPED -> node.start();
            case FROZEN -> node.signal("CONT");
            case CUT, CUT_FROM_LEADER, CUT_BUT_FROM_FRONT_END, HEARS_ONLY_FRONT_END ->
                scene.network().heal();
        }
        ProcessCluster.awaitOpen(node);
    }

    @Override
    public Pattern words() {
        return Pattern.compile("DOWN after|Succession| (WARN|ERROR) ");
    }
}
