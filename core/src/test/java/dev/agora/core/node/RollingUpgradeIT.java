package dev.agora.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.rocks.StoreException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes are updated one after the other to a version that knows one command more, while mail flows; then one goes back. The older version is
 * this one without the command that disables an account.
 */
class RollingUpgradeIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String ADDRESS = "ann@example.org";
    private static final AccountId ACCOUNT = new AccountId(1);
    private static final int FRONT_END = 4;
    private static final Command NEW_COMMAND = new Command.SetEnabled(ADDRESS, false);
    private static final Map<Class<? extends Command>, Integer> SINCE = Map.of(Command.SetEnabled.class, 3);
    private static final LogFormats OLD = new LogFormats(2, SINCE);
    private static final LogFormats NEW = new LogFormats(3, SINCE);

    @TempDir
    Path home;

    private final AtomicInteger delivered = new AtomicInteger();
    private VersionedNodes nodes;

    @BeforeEach
    void start() throws Exception {
        nodes = new VersionedNodes(home, 3);
        for (int number = 1; number <= 3; number++) {
            nodes.start(number, OLD);
        }
        Awaitility.await().atMost(LIMIT).until(nodes::isFormed);
        commit(1, new Command.CreateAccount(ADDRESS, "hash"));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void switchesOnTheNewCommandOnceTheLastNodeIsUpdated() throws Exception {
        for (int number = 1; number <= 3; number++) {
            nodes.stop(number);
            deliver(number % 3 + 1);
            if (number == 3) {
                nodes.start(FRONT_END, OLD);
            }
            nodes.start(number, NEW);
            deliver(number);
            if (number < 3) {
                assertThat(nodes.node(number).writer().write(NEW_COMMAND))
                        .isEqualTo(new CommitOutcome.Rejected<>(
                                "the cluster runs format 2 until " + (number == 1 ? "nodes 2 and 3 are" : "node 3 is")
                                        + " updated, or taken out by 'agora cluster remove'"));
            }
        }

        assertThat(nodes.node(1).writer().write(NEW_COMMAND))
                .isEqualTo(new CommitOutcome.Rejected<>(
                        "the cluster runs format 2 until node 4 is updated, or taken out by 'agora cluster remove'"));
        assertThat(nodes.node(FRONT_END).writer().isolation()).isEmpty();
        nodes.stop(FRONT_END);
        awaitFormat(3);
        commit(1, NEW_COMMAND);
        assertOldFrontEndStaysOut();
        nodes.stop(3);
        assertThatThrownBy(() -> nodes.start(3, OLD))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("the cluster runs log format 3, this version of Agora applies up to 2");
        deliver(1);
        nodes.start(3, NEW);
        awaitAllMail();
    }

    @Test
    void stopsTheReplicaOfANodeThatWentBackBeforeTheSwitch() throws Exception {
        for (int number = 1; number <= 3; number++) {
            nodes.stop(number);
            nodes.start(number, number == 3 ? OLD : NEW);
        }
        nodes.stop(3);
        nodes.announce(3, 3, false);
        awaitFormat(3);
        deliver(1);

        VersionedNodes.Node old = nodes.start(3, OLD);

        Awaitility.await("node 3 stops by itself")
                .atMost(LIMIT)
                .until(() ->
                        old.raft().failure().isPresent() && old.raft().status().role() == LogStatus.Role.NONE);
        assertThat(old.raft().failure().orElseThrow()).contains("log format 3", "applies up to 2");
        // Of others it may speak too: a node that has just started does not know the voters' clocks yet.
        assertThat(nodes.warnings(3))
                .filteredOn(warning -> warning.contains("votes no more"))
                .singleElement()
                .asString()
                .contains("node 1 has version 3");
        deliver(2);
        nodes.stop(3);
        assertThatThrownBy(() -> nodes.start(3, OLD)).hasMessageContaining("log format 3");
        nodes.start(3, NEW);
        awaitAllMail();
    }

    @Test
    void leavesTheWayBackOpenWhenTheNewVersionFailsToStartOnTheLastNode() throws Exception {
        LogFormats next = new LogFormats(4, Map.of(Command.SetEnabled.class, 4));
        restart(NEW, 1, 2, 3);
        awaitFormat(3);
        restart(next, 1, 2);
        nodes.stop(3);

        nodes.announce(3, 4, true);
        deliver(1);

        assertThat(nodes.node(1).writer().write(NEW_COMMAND))
                .isEqualTo(new CommitOutcome.Rejected<>(
                        "the cluster runs format 3 until node 3 is updated, or taken out by 'agora cluster remove'"));
        nodes.start(3, NEW);
        deliver(3);
        awaitAllMail();
        restart(next, 3);
        awaitFormat(4);
    }

    private void restart(LogFormats version, int... numbers) throws Exception {
        for (int number : numbers) {
            nodes.stop(number);
            nodes.start(number, version);
        }
    }

    private void assertOldFrontEndStaysOut() throws Exception {
        VersionedNodes.Node old = nodes.start(FRONT_END, OLD);
        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(
                                old.raft().readiness().now().isolation().orElse(""))
                        .contains("up to log format 2", "runs format 3"));
        assertThat(old.writer().commit(new Command.CreateAccount("bea@example.org", "hash")))
                .isInstanceOf(CommitOutcome.NotLeader.class);
        nodes.stop(FRONT_END);
    }

    private void awaitFormat(int format) {
        Awaitility.await("the log has format " + format)
                .atMost(LIMIT)
                .until(() ->
                        nodes.running().stream().allMatch(node -> node.store().read(MailReads::logFormat) == format));
    }

    private void awaitAllMail() {
        Awaitility.await("each of the three replicas has all mail, once")
                .atMost(LIMIT)
                .until(() -> nodes.running().stream()
                                .filter(node -> messages(node) == delivered.get())
                                .count()
                        == 3);
    }

    private static long messages(VersionedNodes.Node node) {
        return node.store()
                .read(reads -> reads.mailbox(ACCOUNT, "INBOX"))
                .map(inbox -> inbox.totals().messages())
                .orElse(0L);
    }

    /** Delivers one message through a node, as an MTA does that tries again until it is taken. */
    private void deliver(int number) {
        byte[] fingerprint = RandomSource.secure().bytes(32);
        var target = new Command.Deliver.Target(ACCOUNT, "", Optional.empty(), new byte[0], fingerprint);
        var message = new NewMessage(new Body.Inline(BlobId.of(fingerprint), fingerprint), new byte[0], List.of());
        commit(number, new Command.Deliver(message, List.of(target)));
        delivered.incrementAndGet();
    }

    private void commit(int number, Command command) {
        Awaitility.await("node " + number + " writes " + command)
                .atMost(LIMIT)
                .until(() -> nodes.node(number).writer().write(command)
                                instanceof CommitOutcome.Committed<Applied>(Applied applied)
                        && !(applied.result() instanceof OperationResult.Refused));
    }
}
