package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.bus.EventPlace;
import dev.agora.core.event.ClusterEvent.AuthenticationFailures;
import dev.agora.core.model.NodeId;
import dev.agora.core.store.row.BlockChange;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocks on two nodes: by an administrator and by failed logins, with and without a quorum, with and without the bus. */
class AddressBlockingTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final InetAddress CLIENT = InetAddress.ofLiteral("192.0.2.7");
    private static final AddressRange RANGE = AddressRange.of(CLIENT);
    private static final AddressRange OTHER_RANGE = AddressRange.of(InetAddress.ofLiteral("192.0.2.8"));
    private static final AddressPolicy POLICY = new AddressPolicy(
            10,
            6,
            Duration.ofDays(1),
            Duration.ofHours(1),
            AddressRanges.parse(List.of("198.51.100.1")),
            AddressRanges.parse(List.of("198.51.100.2", "2001:db8:5::1")));

    @TempDir
    Path folder;

    private final List<SecurityNode> network = new CopyOnWriteArrayList<>();
    private SecurityNode one;
    private SecurityNode two;

    @BeforeEach
    void start() {
        one = new SecurityNode(1, folder, POLICY, network);
        two = new SecurityNode(2, folder, POLICY, network);
    }

    @AfterEach
    void stop() {
        List.copyOf(network).forEach(SecurityNode::close);
    }

    @Test
    void aGoodLoginMakesUpForMistakesOnAllNodes() {
        for (int day = 0; day < 5; day++) {
            for (int mistake = 0; mistake < 9; mistake++) {
                one.blocking.loginFailed(CLIENT, "Anna");
            }
            one.blocking.loggedIn(CLIENT, "anna");
        }
        for (int failure = 0; failure < 9; failure++) {
            two.blocking.loginFailed(CLIENT, "bert");
        }
        assertThat(one.blocked()).isEmpty();

        one.blocking.loggedIn(CLIENT, "anna");
        two.blocking.loginFailed(CLIENT, "carl");

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(one.blocked())
                        .as("who logs in himself may not guess the passwords of others")
                        .hasSize(1));
    }

    /** A client may send names of 24 KB. The 16,384 that are remembered would take 400 MB. */
    @Test
    void remembersNoNameThatIsTooLongForAnAccount() {
        String name = "a".repeat(255);
        one.blocking.loginFailed(CLIENT, name);

        one.blocking.loggedIn(CLIENT, name);

        assertThat(one.blocking.failures()).containsExactly(new FailureCount(RANGE.toString(), 1, 0));
    }

    @Test
    void listsTheFailuresOfAllNodesUntilTheClientIsBlocked() {
        two.blocking.protocolBroken(OTHER_RANGE.first());
        one.blocking.loginFailed(CLIENT, "anna");
        two.blocking.loginFailed(CLIENT, "bert");
        two.blocking.protocolBroken(CLIENT);
        FailureCount other = new FailureCount(OTHER_RANGE.toString(), 0, 1);

        assertThat(one.blocking.failures()).containsExactly(new FailureCount(RANGE.toString(), 2, 1), other);

        one.blocking.block(RANGE, Optional.empty(), "guessing");
        assertThat(two.blocking.failures()).containsExactly(other);
    }

    @Test
    void failedLoginsNeverKeepMailOutAndAnAdministratorDoes() {
        for (int failure = 0; failure < 10; failure++) {
            one.blocking.loginFailed(CLIENT, "anna");
        }
        Awaitility.await().atMost(LIMIT).until(() -> !two.blocking.mayConnect(CLIENT));

        assertThat(one.blocking.mayDeliver(CLIENT)).isTrue();
        assertThat(two.blocking.mayDeliver(CLIENT)).isTrue();

        one.blocking.block(RANGE, Optional.empty(), "open relay");
        assertThat(two.blocking.mayDeliver(CLIENT)).isFalse();
    }

    /** Tried from outside: bad lines from many IPv6 networks filled the table and the log, and then nobody was blocked any more. */
    @Test
    void manyNetworksAreBlockedHereWithoutFillingTheOtherNodes() {
        int networks = 300;
        for (int network = 1; network <= networks; network++) {
            InetAddress attacker = InetAddress.ofLiteral("2001:db8:77:" + Integer.toHexString(network) + "::1");
            for (int failure = 0; failure < 6; failure++) {
                one.blocking.protocolBroken(attacker);
            }
        }

        Awaitility.await().atMost(LIMIT).until(() -> one.blocked().size() == networks);
        // A block holds here before the others are told of it.
        Awaitility.await().atMost(LIMIT).until(() -> two.blocked().size() >= 60);
        assertThat(two.blocked()).hasSizeBetween(60, 70);
    }

    @Test
    void aBlockHoldsOnBothNodesAtOnceAndAfterARestart() {
        AtomicInteger sweeps = new AtomicInteger();
        two.blocking.onBlocked(sweeps::incrementAndGet);

        BlockAnswer answer = one.blocking.block(RANGE, Optional.of(Duration.ofHours(1)), "guessing");

        assertThat(answer.isStored()).isTrue();
        assertThat(two.blocking.mayConnect(CLIENT)).isFalse();
        Awaitility.await().atMost(LIMIT).untilAsserted(() -> assertThat(sweeps).hasPositiveValue());
        one.close();
        one = new SecurityNode(1, folder, POLICY, network);
        assertThat(one.blocking.mayConnect(CLIENT)).isFalse();
        assertThat(one.blocked()).containsExactly(answer.change());
    }

    @Test
    void whatOneBlocksTheOtherMayLift() {
        BlockAnswer blocked = one.blocking.block(RANGE, Optional.empty(), "guessing");

        assertThat(two.blocking.unblock(RANGE)).isPresent();

        assertThat(one.blocking.mayConnect(CLIENT)).isTrue();
        one.blocking.logged(blocked.change());
        assertThat(one.blocking.mayConnect(CLIENT)).isTrue();
        assertThat(two.blocking.unblock(RANGE)).isEmpty();
    }

    /** Seen: a client was cut off 19 minutes after the unblock, by a replica that applied the old entries again (issue 9). */
    @Test
    void letsTheAddressInWhileTheLogRepeatsALiftedBlock() {
        two.fallBehind(3);

        two.apply(wordOfThePast(RANGE, true, 1));

        assertThat(two.blocking.mayConnect(CLIENT)).isTrue();
        two.apply(wordOfThePast(RANGE, false, 2));
        two.apply(wordOfThePast(OTHER_RANGE, true, 3));
        Awaitility.await().atMost(LIMIT).until(() -> two.blocked().size() == 1);
        assertThat(two.blocking.mayConnect(CLIENT)).isTrue();
    }

    @Test
    void enforcesALateBlockOnceTheReplicaHasCaughtUp() {
        two.fallBehind(2);
        two.apply(wordOfThePast(RANGE, true, 1));
        assertThat(two.blocking.mayConnect(CLIENT)).isTrue();

        two.apply(wordOfThePast(OTHER_RANGE, false, 2));

        Awaitility.await().atMost(LIMIT).until(() -> !two.blocking.mayConnect(CLIENT));
    }

    @Test
    void withoutAQuorumABlockStillSpreadsAndIsStoredLater() {
        one.hasQuorum = false;

        BlockAnswer answer = one.blocking.block(RANGE, Optional.empty(), "guessing");

        assertThat(answer.isStored()).isFalse();
        assertThat(one.blocking.isStored(answer.change())).isFalse();
        assertThat(two.blocking.mayConnect(CLIENT)).isFalse();
        one.hasQuorum = true;
        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(one.blocking.isStored(answer.change())).isTrue());
        one.close();
        one = new SecurityNode(1, folder, POLICY, network);
        assertThat(one.blocking.mayConnect(CLIENT)).isFalse();
    }

    @Test
    void anAttackerWhoRotatesOverTheNodesIsBlockedByTheOneWhereTheLimitIsCrossed() {
        for (int failure = 0; failure < 9; failure++) {
            (failure % 2 == 0 ? one : two).blocking.loginFailed(CLIENT, "anna");
        }
        assertThat(one.blocking.mayConnect(CLIENT)).isTrue();

        two.blocking.loginFailed(CLIENT, "anna");

        Awaitility.await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(one.blocking.mayConnect(CLIENT)).isFalse();
            assertThat(two.blocking.mayConnect(CLIENT)).isFalse();
        });
        assertThat(one.blocked().getFirst().reason()).contains("10 failed logins");
    }

    @Test
    void protocolErrorsAreCountedOverAllNodesAndApartFromFailedLogins() {
        for (int failure = 0; failure < 5; failure++) {
            (failure % 2 == 0 ? one : two).blocking.protocolBroken(CLIENT);
            one.blocking.loginFailed(CLIENT, "anna");
        }
        assertThat(one.blocking.mayConnect(CLIENT)).isTrue();

        two.blocking.protocolBroken(CLIENT);

        Awaitility.await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(one.blocking.mayConnect(CLIENT)).isFalse();
            assertThat(two.blocking.mayConnect(CLIENT)).isFalse();
        });
        assertThat(one.blocked().getFirst().reason()).isEqualTo("6 protocol errors");
    }

    @Test
    void limitOfZeroNeverBlocksForThatKind() {
        AddressPolicy lenient =
                new AddressPolicy(1, 0, POLICY.window(), POLICY.blockFor(), POLICY.allowed(), POLICY.trusted());
        SecurityNode third = new SecurityNode(3, folder, lenient, network);
        InetAddress other = InetAddress.ofLiteral("192.0.2.8");
        for (int failure = 0; failure < 100; failure++) {
            third.blocking.protocolBroken(other);
        }

        third.blocking.loginFailed(CLIENT, "anna");

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(third.blocking.mayConnect(CLIENT)).isFalse());
        assertThat(third.blocking.mayConnect(other)).isTrue();
    }

    @Test
    void anAttackerIsCountedByTheNetworkOfItsIpv6Address() {
        for (int failure = 0; failure < 10; failure++) {
            one.blocking.loginFailed(InetAddress.ofLiteral("2001:db8::" + (failure + 1)), "anna");
        }

        InetAddress neighbour = InetAddress.ofLiteral("2001:db8::ffff");
        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(two.blocking.mayConnect(neighbour)).isFalse());
    }

    @Test
    void neverBlocksLoopbackTrustedAllowedOrMembersByItself() {
        List<InetAddress> spared = List.of(
                InetAddress.ofLiteral("127.0.0.1"),
                InetAddress.ofLiteral("::1"),
                InetAddress.ofLiteral("198.51.100.1"),
                InetAddress.ofLiteral("198.51.100.2"),
                InetAddress.ofLiteral("203.0.113.9"));
        for (int failure = 0; failure < 30; failure++) {
            spared.forEach(peer -> one.blocking.loginFailed(peer, "anna"));
            spared.forEach(one.blocking::protocolBroken);
        }
        InetAddress sentinel = InetAddress.ofLiteral("192.0.2.99");
        for (int failure = 0; failure < 10; failure++) {
            one.blocking.loginFailed(sentinel, "anna");
        }

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(one.blocking.mayConnect(sentinel)).isFalse());
        assertThat(one.blocked()).hasSize(1);
    }

    @Test
    void sparesATrustedNeighbourInTheNetworkOfAnAttacker() {
        InetAddress attacker = InetAddress.ofLiteral("2001:db8:5::bad");
        for (int failure = 0; failure < 10; failure++) {
            one.blocking.loginFailed(attacker, "anna");
        }

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(one.blocking.mayConnect(attacker)).isFalse());
        assertThat(one.blocking.mayConnect(InetAddress.ofLiteral("2001:db8:5::1")))
                .isTrue();
    }

    @Test
    void afterLostEventsANodeAsksForWhatNoStoreHolds() {
        one.hasBus = false;
        one.hasQuorum = false;
        one.blocking.block(RANGE, Optional.empty(), "guessing");
        InetAddress attacker = InetAddress.ofLiteral("192.0.2.50");
        for (int failure = 0; failure < 9; failure++) {
            one.blocking.loginFailed(attacker, "anna");
        }
        InetAddress scanner = InetAddress.ofLiteral("192.0.2.51");
        for (int failure = 0; failure < 5; failure++) {
            one.blocking.protocolBroken(scanner);
        }
        assertThat(two.blocking.mayConnect(CLIENT)).isTrue();

        two.blocking.reread(new TreeSet<>(List.of(new NodeId(1))));

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(two.blocking.mayConnect(CLIENT)).isFalse());
        Awaitility.await().atMost(LIMIT).until(() -> {
            two.blocking.loginFailed(attacker, "anna");
            return !two.blocking.mayConnect(attacker);
        });
        Awaitility.await().atMost(LIMIT).until(() -> {
            two.blocking.protocolBroken(scanner);
            return !two.blocking.mayConnect(scanner);
        });
        assertThat(two.blocked()).anyMatch(block -> block.reason().contains("failed logins"));
        assertThat(two.blocked()).anyMatch(block -> block.reason().contains("protocol errors"));
    }

    @Test
    void failuresOfWeeksOnAnotherNodeDoNotBlockAtTheFirstOneAfterARestart() {
        AtomicReference<Instant> time = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
        SecurityNode three = new SecurityNode(3, folder, POLICY, network, time::get);
        for (int failure = 0; failure < 9; failure++) {
            time.updateAndGet(then -> then.plus(Duration.ofDays(3)));
            three.blocking.loginFailed(CLIENT, "anna");
        }
        InetAddress guesser = InetAddress.ofLiteral("192.0.2.8");
        for (int failure = 0; failure < 9; failure++) {
            time.updateAndGet(then -> then.plus(Duration.ofHours(2)));
            three.blocking.loginFailed(guesser, "anna");
        }
        SecurityNode four = new SecurityNode(4, folder, POLICY, network, time::get);

        four.blocking.refresh();

        Awaitility.await().atMost(LIMIT).until(() -> four.failures(guesser) == 9);
        assertThat(four.failures(CLIENT)).isEqualTo(1);
        for (int failure = 0; failure < 8; failure++) {
            four.blocking.loginFailed(CLIENT, "anna");
        }
        four.blocking.loginFailed(guesser, "anna");
        Awaitility.await().atMost(LIMIT).until(() -> !four.blocking.mayConnect(guesser));
        assertThat(four.blocked()).singleElement().satisfies(block -> {
            assertThat(block.range()).isEqualTo("192.0.2.8/32");
            assertThat(block.reason()).isEqualTo("10 failed logins");
        });
    }

    @Test
    void aNodeThatBeganAnewLearnsFromTheOthersWhatItHadCounted() {
        for (int failure = 0; failure < 9; failure++) {
            one.blocking.loginFailed(CLIENT, "anna");
        }
        one.close();
        one = new SecurityNode(1, folder, POLICY, network);

        one.blocking.refresh();

        Awaitility.await().atMost(LIMIT).until(() -> one.failures(CLIENT) == 9);
        one.blocking.loginFailed(CLIENT, "anna");
        Awaitility.await()
                .atMost(LIMIT)
                .until(() -> !one.blocking.mayConnect(CLIENT) && !two.blocking.mayConnect(CLIENT));
        assertThat(one.blocked().getFirst().reason()).isEqualTo("10 failed logins");
    }

    @Test
    void aClientThatWasBlockedButForItsNeighboursIsForgivenOnAllNodes() {
        InetAddress attacker = InetAddress.ofLiteral("2001:db8:5::bad");
        for (int failure = 0; failure < 10; failure++) {
            one.blocking.loginFailed(attacker, "anna");
        }
        Awaitility.await()
                .atMost(LIMIT)
                .until(() -> !one.blocking.mayConnect(attacker) && !two.blocking.mayConnect(attacker));

        Awaitility.await().atMost(LIMIT).until(() -> two.failures(attacker) == 0 && one.failures(attacker) == 0);
    }

    @Test
    void asksAgainWhenANodeDidNotAnswer() {
        one.hasBus = false;
        one.hasQuorum = false;
        one.blocking.block(RANGE, Optional.empty(), "guessing");
        one.refusals.set(2);

        two.blocking.refresh();

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(two.blocking.mayConnect(CLIENT)).isFalse());
        assertThat(one.refusals).hasValue(0);
    }

    @Test
    void sparesATrustedAddressThatAnotherNodeHasBlocked() {
        InetAddress proxy = InetAddress.ofLiteral("198.51.100.2");
        AddressPolicy outdated =
                new AddressPolicy(1, 0, POLICY.window(), POLICY.blockFor(), AddressRanges.none(), AddressRanges.none());
        new SecurityNode(3, folder, outdated, network).blocking.loginFailed(proxy, "anna");
        Awaitility.await().atMost(LIMIT).until(() -> !one.blocked().isEmpty());

        assertThat(one.blocking.mayConnect(proxy)).isTrue();
        var _ = one.blocking.block(AddressRange.of(proxy), Optional.empty(), "taken over");
        assertThat(one.blocking.mayConnect(proxy)).isFalse();
    }

    @Test
    void aGoodLoginMakesUpForMistakesThatWereMadeOnAnotherNode() {
        one.blocking.loginFailed(CLIENT, "bert");
        for (int day = 0; day < 3; day++) {
            one.blocking.loginFailed(CLIENT, "Anna");
            two.blocking.loggedIn(CLIENT, "anna");

            assertThat(two.blocking.failures()).containsExactly(new FailureCount(RANGE.toString(), 1, 0));
        }
    }

    @Test
    void tellsAnotherNodeOnceOfManyGoodLogins() {
        one.blocking.loginFailed(CLIENT, "bert");
        one.refusals.set(100);

        for (int request = 0; request < 50; request++) {
            two.blocking.loggedIn(CLIENT, "anna");
        }

        assertThat(one.refusals).hasValue(99);
    }

    @Test
    void tellsANewNodeOfNoFailureThatABlockHasForgiven() {
        one.blocking.loginFailed(CLIENT, "anna");
        one.blocking.loggedIn(CLIENT, "anna");
        one.blocking.loginFailed(CLIENT, "bert");
        var _ = one.blocking.block(RANGE, Optional.empty(), "guessing");
        one.blocking.loginFailed(OTHER_RANGE.first(), "carl");
        two.close();
        two = new SecurityNode(2, folder, POLICY, network);

        two.blocking.refresh();

        Awaitility.await().atMost(LIMIT).until(() -> !two.blocking.failures().isEmpty());
        assertThat(two.blocking.failures()).containsExactly(new FailureCount(OTHER_RANGE.toString(), 1, 0));
    }

    @Test
    void forgivesWhatCameBeforeABlockThatItHearsOfLate() {
        long hourAgo = Instant.now().minus(Duration.ofHours(1)).toEpochMilli();
        String span = new FailureSpan(new NodeId(1), hourAgo).key(RANGE.toString());
        two.blocking.event(new EventPlace(new NodeId(1), 0, 0), new AuthenticationFailures(Map.of(span, 5L)));
        two.blocking.loginFailed(CLIENT, "anna");
        assertThat(two.blocking.failures()).containsExactly(new FailureCount(RANGE.toString(), 6, 0));

        two.apply(wordOfThePast(RANGE, true, 1));

        Awaitility.await()
                .atMost(LIMIT)
                .until(() -> two.blocking.failures().getFirst().logins() == 1);
    }

    /** A word said 19 minutes ago on what was then blocked for an hour. */
    private static BlockChange wordOfThePast(AddressRange range, boolean isBlocked, int ordinal) {
        Instant said = Instant.now().minus(Duration.ofMinutes(19));
        Instant until = isBlocked ? said.plus(Duration.ofHours(1)) : said;
        return new BlockChange(range.toString(), isBlocked, until, "guessing", (said.toEpochMilli() << 12) + ordinal);
    }
}
