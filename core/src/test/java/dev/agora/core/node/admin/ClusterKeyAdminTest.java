package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.Keychain;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.membership.FakeMembership;
import dev.agora.core.membership.KeyReport;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.membership.SampleMembers;
import dev.agora.core.model.BootId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.node.keys.ClusterSecret;
import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.node.keys.StoreSecretTest;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What node 1 does and refuses when an operator leads the cluster to the next key. */
class ClusterKeyAdminTest {
    private static final String SECRET =
            ClusterKey.generate(RandomSource.seeded(2).bytes(ClusterKey.BYTES));
    private static final ClusterKey OLD = TestKeys.named("the key of the first year");
    private static final ClusterKey NEW = ClusterKey.ofSecret(SECRET);
    private static final String OLD_NAME = OLD.fingerprint().toString();
    private static final String NEW_NAME = NEW.fingerprint().toString();
    private static final KeyRing ADDED = KeyRing.of(OLD).add(NEW);
    private static final List<NodeId> REPLICAS = List.of(new NodeId(1), new NodeId(2), new NodeId(3));

    private final Map<Integer, Member> members = new TreeMap<>();
    private final List<Command> written = new ArrayList<>();
    private final Keychain keychain = new Keychain(KeyRing.of(OLD), _ -> {});
    private CommitOutcome<Applied> outcome =
            new CommitOutcome.Committed<>(new Applied(new OperationResult.Done(), new Position(0), 0));

    private List<NodeId> listeners = REPLICAS;
    private List<NodeId> voters = REPLICAS.subList(0, 1);
    private boolean isCaughtUp = true;
    private boolean isForced;
    private UnaryOperator<List<NodeId>> removal = _ -> List.of();
    private Ticker ticker = Ticker.system();
    private Store store = StoreSecretTest.EMPTY;
    private Function<Command, CommitOutcome<Applied>> writer = this::write;

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void threeNodesHaveTheOldKey() {
        for (int id = 1; id <= 3; id++) {
            say(id, MemberState.ALIVE, KeyRing.of(OLD));
        }
    }

    @Test
    void usesTheNewKeyOnceEachNodeHasIt() throws Exception {
        assertThat(ask("add", "key", SECRET + "\n").path("lacking").toString()).isEqualTo("[2,3]");
        say(2, MemberState.ALIVE, ADDED);
        say(3, MemberState.STOPPED, KeyRing.of(OLD));

        assertThatThrownBy(() -> ask("use", "fingerprint", NEW_NAME))
                .isInstanceOf(AdminException.class)
                .hasMessageContaining("lack the key " + NEW_NAME)
                .hasMessageContaining(": 3 (not running). Run 'agora cluster key add' on each");
        assertThat(keychain.ring().primary()).isEqualTo(OLD);
        assertThat(written).isEmpty();

        say(2, MemberState.ALIVE, ADDED.use(NEW.fingerprint()));
        JsonNode row = ask("use", "fingerprint", NEW_NAME, 3);

        assertThat(keychain.ring().primary()).isEqualTo(NEW);
        assertThat(row.path("sealing").toString()).isEqualTo("[1,2]");
        assertThat(written)
                .singleElement()
                .isInstanceOfSatisfying(
                        Command.PutSetting.class, put -> assertThat(put.key()).isEqualTo(StoreSecret.FORMER));
    }

    @Test
    void removesTheOldKeyOnlyWhenNobodyIsCutOffByMistake() throws Exception {
        keychain.change(_ -> ADDED.use(NEW.fingerprint()));
        KeyRing alone = keychain.ring().remove(OLD.fingerprint());
        say(2, MemberState.ALIVE, alone);

        assertThatThrownBy(() -> ask("remove", "fingerprint", OLD_NAME)).hasMessageContaining("cut off: 3. Run");
        assertThatThrownBy(() -> ask("remove", "fingerprint", NEW_NAME)).hasMessageContaining("while it is in use");
        ask("remove", "fingerprint", OLD_NAME, 3);

        assertThat(keychain.ring()).isEqualTo(alone);
    }

    @Test
    void takesARemovalAgainWhoseAnswerWasLost() throws Exception {
        keychain.change(_ -> ADDED.use(NEW.fingerprint()).remove(OLD.fingerprint()));
        say(2, MemberState.ALIVE, keychain.ring());
        say(3, MemberState.ALIVE, keychain.ring());

        assertThat(ask("remove", "fingerprint", OLD_NAME).path("having")).isEmpty();
    }

    @Test
    void countsAReplicaThatNobodyHasSeenAsLackingTheKey() throws Exception {
        members.remove(3);
        say(2, MemberState.ALIVE, ADDED.use(NEW.fingerprint()));

        assertThat(ask("add", "key", SECRET).path("lacking").toString()).isEqualTo("[3]");
        assertThatThrownBy(() -> ask("use", "fingerprint", NEW_NAME)).hasMessageContaining("cut off: 3 (not running");
        ask("use", "fingerprint", NEW_NAME, 3);

        assertThat(keychain.ring().primary()).isEqualTo(NEW);
    }

    @Test
    void changesNothingWhileTheClusterTakesNoChanges() throws Exception {
        ask("add", "key", SECRET);
        outcome = new CommitOutcome.Unknown<>("no leader");

        assertThatThrownBy(() -> ask("use", "fingerprint", NEW_NAME, 2, 3))
                .hasMessageContaining("agora cluster status");

        assertThat(keychain.ring()).isEqualTo(ADDED);
    }

    @Test
    void keepsFormerKeysReadableWhenTheOutcomeOfUseIsUnknown() throws Exception {
        ClusterKey first = TestKeys.named("the key of the founding");
        try (SingleNodeMail node = new SingleNodeMail(directory.resolve("node"))) {
            store = node.store;
            byte[] former = secret(KeyRing.of(first).add(OLD)).sealFormer(store, OLD);
            node.write(new Command.PutSetting(StoreSecret.FORMER, former));
            ask("add", "key", SECRET);
            writer = command -> {
                CommitOutcome<Applied> committed = node.writer.write(command);
                return ((Command.PutSetting) command).key().equals(StoreSecret.FORMER)
                        ? new CommitOutcome.Unknown<>("the answer was lost")
                        : committed;
            };

            assertThatThrownBy(() -> ask("use", "fingerprint", NEW_NAME, 2, 3))
                    .hasMessageContaining("stay as they were");

            assertThat(secret(KeyRing.of(OLD)).oldest(store)).isEqualTo(first);
            assertThat(secret(KeyRing.of(NEW)).oldest(store)).isEqualTo(first);
        }
    }

    private StoreSecret secret(KeyRing ring) throws IOException {
        return StoreSecretTest.secret(ring, true, directory, RandomSource.secure());
    }

    @Test
    void withdrawsAWaitingKeyOnANodeThatIsShutOut() throws Exception {
        ask("add", "key", SECRET);
        members.keySet().retainAll(List.of(1));
        isCaughtUp = false;

        ask("remove", "fingerprint", NEW_NAME);

        assertThat(keychain.ring()).isEqualTo(KeyRing.of(OLD));
        assertThat(written).isEmpty();
    }

    @Test
    void overwritesNoFormerKeysFromAReplicaThatIsBehind() throws Exception {
        ask("add", "key", SECRET);
        isCaughtUp = false;

        assertThatThrownBy(() -> ask("use", "fingerprint", NEW_NAME, 2, 3)).hasMessageContaining("stay as they were");

        assertThat(written).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"STOPPED", "LEFT"})
    void namesAnExceptedNodeThatHasTheNewKey(MemberState state) throws Exception {
        ask("add", "key", SECRET);
        say(2, state, ADDED);

        JsonNode row = ask("use", "fingerprint", NEW_NAME, 2, 3);

        assertThat(row.path("notCutOff").toString()).isEqualTo("[2]");
    }

    @Test
    void namesARemovedNodeThatHasTheNewKeyThoughNobodyExceptedIt() throws Exception {
        ask("add", "key", SECRET);
        say(2, MemberState.LEFT, ADDED);

        assertThat(ask("use", "fingerprint", NEW_NAME, 3).path("notCutOff")).hasToString("[2]");
    }

    @Test
    void cutsOffTheMajorityOnlyByForce() throws Exception {
        voters = REPLICAS;
        ask("add", "key", SECRET);
        say(3, MemberState.STOPPED, ADDED);

        assertThatThrownBy(() -> ask("use", "fingerprint", NEW_NAME, 2))
                .hasMessageContaining("only [1] of the voters [1, 2, 3]");
        assertThat(keychain.ring()).isEqualTo(ADDED);

        isForced = true;
        assertThat(ask("use", "fingerprint", NEW_NAME).path("warning").asText()).contains("no majority");
    }

    @Test
    void removesTheOldKeyAlsoWhileItsOwnerDisturbsTheLog() throws Exception {
        keychain.change(_ -> ADDED.use(NEW.fingerprint()));
        outcome = new CommitOutcome.Unknown<>("no leader");

        ask("remove", "fingerprint", OLD_NAME, 2, 3);

        assertThat(keychain.ring().all()).containsExactly(NEW);
    }

    @Test
    void takesNoKeyThatIsEasyToGuess() {
        assertThatThrownBy(() -> ask("add", "key", "changeme changeme"))
                .hasMessageContaining("easy to guess")
                .hasMessageContaining("agora cluster key generate");
    }

    @Test
    void overwritesNoFormerKeysWhenItKnowsNone() throws Exception {
        ask("use", "fingerprint", OLD_NAME);

        assertThat(written).isEmpty();
    }

    @Test
    void believesNoGossipThatNodesHaveRemovedTheKeyOrLeft() throws Exception {
        keychain.change(_ -> ADDED.use(NEW.fingerprint()));
        say(2, MemberState.ALIVE, keychain.ring().remove(OLD.fingerprint()));
        say(3, MemberState.LEFT, keychain.ring());
        AtomicLong seconds = new AtomicLong();
        ticker = () -> TimeUnit.SECONDS.toNanos(seconds.addAndGet(5));
        removal = silent -> silent;

        assertThat(ask("remove", "fingerprint", OLD_NAME).path("unconfirmed")).hasToString("[2,3]");
    }

    @Test
    void promisesNothingOfTheOthersWhileItsReplicaIsClosed() throws Exception {
        keychain.change(_ -> ADDED.use(NEW.fingerprint()));
        voters = List.of();
        listeners = List.of();
        isForced = true;

        assertThat(ask("remove", "fingerprint", OLD_NAME).path("groupUnknown").asBoolean())
                .isTrue();
        assertThat(keychain.ring().all()).containsExactly(NEW);
    }

    @Test
    void callsAgainUntilEachRunningNodeHasConfirmed() throws Exception {
        keychain.change(_ -> ADDED.use(NEW.fingerprint()));
        say(2, MemberState.ALIVE, keychain.ring().remove(OLD.fingerprint()));
        say(3, MemberState.ALIVE, keychain.ring().remove(OLD.fingerprint()));
        removal = nodes -> {
            assertThat(keychain.ring().all())
                    .as("keys that can prove an answer")
                    .containsExactly(NEW);
            return nodes.subList(1, nodes.size());
        };

        assertThat(ask("remove", "fingerprint", OLD_NAME).path("unconfirmed")).hasToString("[]");
    }

    @Test
    void letsNoInventedMemberHoldUpAForcedChange() throws Exception {
        ask("add", "key", SECRET);
        say(666, MemberState.ALIVE, KeyRing.of(OLD));
        isForced = true;

        ask("use", "fingerprint", NEW_NAME);
        ask("remove", "fingerprint", OLD_NAME);

        assertThat(keychain.ring().all()).containsExactly(NEW);
    }

    @Test
    void refusesAFormerKeyThatThisNodeNeverHad() throws Exception {
        try (SingleNodeMail node = new SingleNodeMail(directory.resolve("node"))) {
            store = node.store;
            ClusterKey stolen = ClusterKey.ofSecret(SECRET);
            node.write(new Command.PutSetting(
                    StoreSecret.FORMER, secret(KeyRing.of(stolen).add(OLD)).sealFormer(store, OLD)));

            assertThatThrownBy(() -> ask("add", "key", SECRET)).hasMessageContaining("never goes back");
            assertThat(keychain.ring().all()).containsExactly(OLD);
        }
    }

    @Test
    void namesARunningNodeThatDoesNotUseTheNewKeyYet() throws Exception {
        keychain.change(_ -> ADDED);
        say(2, MemberState.ALIVE, ADDED.use(NEW.fingerprint()));
        say(3, MemberState.ALIVE, ADDED);
        AtomicLong seconds = new AtomicLong();
        ticker = () -> TimeUnit.SECONDS.toNanos(seconds.addAndGet(5));

        assertThat(ask("use", "fingerprint", NEW_NAME).path("unconfirmed")).hasToString("[3]");
    }

    private JsonNode ask(String verb, String name, String value, int... except) throws Exception {
        StoreSecret stored =
                StoreSecret.open(new ClusterSecret(keychain, Optional.of(OLD)), directory, RandomSource.secure());
        ObjectNode arguments =
                JsonNodeFactory.instance.objectNode().put(name, value).put("force", isForced);
        for (int node : except) {
            arguments.withArray("except").add(Integer.toString(node));
        }
        ClusterKeyAdmin admin = new ClusterKeyAdmin(
                stored,
                store,
                writer,
                () -> isCaughtUp,
                FakeMembership.of(this::view),
                () -> new LogStatus(Optional.empty(), LogStatus.Role.LEADER, Optional.empty(), 1, 1, voters, listeners),
                removal,
                ticker);
        return Objects.requireNonNull(admin.handlers().get("x:ClusterKey/" + verb))
                .handle(arguments);
    }

    private CommitOutcome<Applied> write(Command command) {
        written.add(command);
        return outcome;
    }

    private void say(int id, MemberState state, KeyRing ring) {
        NodeMetadata metadata = SampleMembers.metadata(new NodeId(id), ReplicaKind.VOTER, Optional.empty())
                .withKeys(KeyReport.of(ring));
        members.put(id, new Member(new NodeId(id), new BootId(id, id), state, metadata));
    }

    /** The nodes as node 1 sees them. */
    private MembershipView view() {
        return new MembershipView(Objects.requireNonNull(members.get(1)), List.copyOf(members.values()));
    }
}
