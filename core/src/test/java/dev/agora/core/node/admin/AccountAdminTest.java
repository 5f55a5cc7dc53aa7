package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.objects.AccountAccess;
import dev.agora.core.mail.objects.SharedAccount;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Listing;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.AccountEditor;
import dev.agora.core.security.AdminRole;
import dev.agora.core.security.AppPasswords;
import dev.agora.core.security.ReplicatedAccounts;
import dev.agora.core.security.Requester;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes of the accounts of a real store, with {@code ifInState} and without. */
class AccountAdminTest {
    private static final String ADA = "ada@example.org";

    private SingleNodeMail node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        node.useLatestFormat();
        node.addAccount(ADA, "a good password");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void refusesAPasswordOfFewerThanEightCharacters() throws AdminException {
        assertThat(AccountAdmin.password(given("12345678"))).isEqualTo("12345678");
        assertThatThrownBy(() -> AccountAdmin.password(given("1234567"))).hasMessageContaining("--force");
        assertThatThrownBy(() -> AccountAdmin.password(given("🔑".repeat(4)))).hasMessageContaining("--force");
    }

    @Test
    void acceptsAShortPasswordByForce() throws AdminException {
        assertThat(AccountAdmin.password(given("x").put("force", true))).isEqualTo("x");
    }

    @Test
    void addsAnAccountDuringARestoreOnlyByForce() throws AdminException {
        ObjectNode bob = given("a good password").put("address", "bob@example.org");
        node.write(new Command.PutSetting(MailReads.RESTORING, "0".repeat(32).getBytes(StandardCharsets.US_ASCII)));

        assertThatThrownBy(() -> call("add", bob)).hasMessageContaining("a restore has not ended");
        assertThatThrownBy(() -> call("setAlias", read())).hasMessageContaining("a restore has not ended");
        assertThat(call("add", bob.put("force", true)).has("id")).isTrue();
    }

    @Test
    void warnsOfAQuotaThatIsUsedUp() throws AdminException {
        node.deliver(ADA, "text");
        long used = ada().octets();

        assertThat(call("setQuota", read().put("octets", used)).path("warning").asText())
                .contains("no new mail");
        assertThat(call("setQuota", read().put("octets", used + 1)).has("warning"))
                .isFalse();
        assertThat(call("setQuota", read().put("octets", 0)).has("warning")).isFalse();
    }

    @Test
    void refusesArgumentsThatItWouldMisread() {
        BigInteger wraps = BigInteger.TWO.pow(64).add(BigInteger.ONE);
        ObjectNode share = given("unused").put("address", ADA).put("with", ADA).put("sharing", "read");

        assertThatThrownBy(() -> call("setQuota", read().put("octets", wraps))).hasMessageContaining("whole number");
        assertThatThrownBy(() -> call("setAlias", read().put("present", "yes"))).hasMessageContaining("true to add");
        assertThatThrownBy(() -> call("share", share)).hasMessageContaining("give READ, WRITE or NONE");
    }

    @Test
    void carriesOutCallsWithThePresentStateOrNone() throws AdminException {
        ObjectNode first = read();
        node.addAccount("bob@example.org", "a good password");

        call("setAlias", first);
        call("setRole", read().put("address", "Ada@example.org"));
        call("setQuota", first.putNull("ifInState"));

        assertThat(ada())
                .extracting(
                        ReplicatedAccounts.Account::aliases,
                        ReplicatedAccounts.Account::role,
                        ReplicatedAccounts.Account::quota)
                .containsExactly(List.of("info@example.org"), AdminRole.ADMIN, 9L);
    }

    @Test
    void listsAShareUntilItsOwnerIsDeleted() throws AdminException {
        ObjectNode bob = JsonNodeFactory.instance.objectNode();
        bob.putArray("ids").add(addBob().value());
        share(ADA, "READ");

        assertThat(new AccountList(node.accounts).get(bob).at("/list/0/shares"))
                .hasToString("[{\"address\":\"" + ADA + "\",\"sharing\":\"READ\"}]");

        call("delete", read());
        assertThat(new AccountList(node.accounts).get(bob).at("/list/0/shares")).hasToString("[]");
    }

    @Test
    void renamesToAFreeAddressAndBackToAnAlias() throws AdminException {
        ReplicatedAccounts.Account before = ada();

        call("rename", read().put("to", "Lovelace@example.org"));
        assertThat(ada().address()).isEqualTo("lovelace@example.org");
        assertThat(ada().aliases()).containsExactly(ADA);
        assertThat(ada().state()).isNotEqualTo(before.state());

        call("rename", read().put("address", "lovelace@example.org").put("to", ADA));
        assertThat(ada().address()).isEqualTo(ADA);
        assertThat(ada().aliases()).containsExactly("lovelace@example.org");
        assertThat(ada().id()).isEqualTo(before.id());
        assertThat(node.revoked).isEmpty();
    }

    @Test
    void renamesToNoAddressThatIsTakenOrGetsNoMail() throws AdminException {
        addBob();

        assertThatThrownBy(() -> call("rename", read().put("to", "bob@example.org")))
                .hasMessageContaining("of an account already");
        assertThatThrownBy(() -> call("rename", read().put("to", "a+b@example.org")))
                .hasMessageContaining("without '+'");
        assertThat(ada().address()).isEqualTo(ADA);
    }

    @Test
    void refusesToDeleteAnAccountByItsAlias() throws AdminException {
        call("setAlias", read());

        assertThatThrownBy(() -> call("delete", read().put("address", "Info@example.org")))
                .hasMessageContainingAll("is an alias of " + ADA, "--remove");

        assertThat(ada().aliases()).containsExactly("info@example.org");
    }

    @Test
    void changesNoAccountThatIsNamedByItsAlias() throws AdminException {
        call("setAlias", read());
        ReplicatedAccounts.Account before = ada();

        for (String method : List.of("setPassword", "disable", "enable", "setQuota", "setAlias", "setRole")) {
            assertThatThrownBy(() -> call(method, read().put("address", "Info@example.org")), method)
                    .hasMessageContaining("is an alias of " + ADA);
        }
        assertThat(new AppPasswords(node.store, node.writer, Sources.system()).add("info@example.org", "phone"))
                .asString()
                .contains("is an alias of " + ADA);

        assertThat(ada()).isEqualTo(before);
    }

    @Test
    void refusesToShareAnAccountByItsAlias() throws AdminException {
        call("setAlias", read());
        AccountId bob = addBob();

        assertThatThrownBy(() -> share("Info@example.org", "READ")).hasMessageContaining("is an alias of " + ADA);

        assertThat(node.objects.accounts(bob)).hasSize(1);
    }

    /** Two calls at once both find no share, so each stores one. */
    @Test
    void changesAndEndsAShareThatWasStoredTwice() throws AdminException {
        AccountId bob = addBob();
        ObjectChange share = new ObjectChange(0, Optional.of(new SharedAccount(ada().id(), false).encode()));
        Command twice = new Command.SetObjects(bob, ObjectKind.SHARED_ACCOUNT, List.of(share, share));

        node.write(twice);
        share(ADA, "NONE");
        assertThat(node.objects.accounts(bob)).hasSize(1);

        node.write(twice);
        share(ADA, "READ");
        assertThat(node.objects.accounts(bob))
                .extracting(AccountAccess::isReadOnly)
                .containsExactly(false, true);
    }

    @Test
    void refusesAShareBeyondTheMostThatAUserHas() throws AdminException {
        AccountId bob = addBob();
        byte[] other = new SharedAccount(new AccountId(99), false).encode();
        node.write(new Command.SetObjects(
                bob, ObjectKind.SHARED_ACCOUNT, Collections.nCopies(10_000, new ObjectChange(0, Optional.of(other)))));

        assertThatThrownBy(() -> share(ADA, "READ")).hasMessageContainingAll("bob@example.org", "at most 10000");
    }

    @Test
    void takesAddressesWhoseLettersHaveMarks() throws AdminException {
        call("add", given("a good password").put("address", "Çağla@example.org"));

        call("setPassword", given("another password").put("address", "Çağla@example.org"));
        call("setAlias", read().put("alias", "संपर्क@डाटामेल.भारत"));

        assertThat(ada().aliases()).hasSize(1);
        assertThatThrownBy(() -> call("setAlias", read().put("alias", "ju\u0308rgen@example.org")))
                .hasMessageContaining("no account address");
    }

    @ParameterizedTest
    @CsvSource({
        "İpek@example.org, ipek@example.org",
        "J\u030Cane@example.org, ǰane@example.org",
        "taro@ｅｘａｍｐｌｅ.jp, taro@example.jp",
        "taro@ﾒｰﾙ.jp, taro@メール.jp"
    })
    void refusesAnAddressThatSendersWriteOtherwise(String typed, String usual) throws AdminException {
        assertThatThrownBy(() -> call("add", given("a good password").put("address", typed)))
                .hasMessageContainingAll(typed, "give '" + usual + "'");

        call("add", given("a good password").put("address", usual));
    }

    @Test
    void countsTheLengthOfAnAddressInOctets() {
        assertThatThrownBy(() -> call("setAlias", read().put("alias", "あ".repeat(200) + "@example.jp")))
                .hasMessageContaining("at most 254 octets");
    }

    @Test
    void setsThePasswordOfAnAddressThatIsRefusedToday() {
        node.write(new Command.CreateAccount("j\u030Cane@example.org", "no hash"));

        assertThat(node.accounts.edit("j\u030Cane@example.org").setPassword("a good password"))
                .isInstanceOf(WriteResult.Done.class);
    }

    @Test
    void endsSessionsAfterAChangeWithAState() throws AdminException {
        call("disable", read());

        assertThat(node.revoked).containsExactly(ada().id());
    }

    @Test
    void refusesEachMethodAfterEachKindOfChange() {
        AccountEditor other = node.accounts.edit(ADA);
        List<Runnable> changes = List.of(
                () -> other.setQuota(7),
                () -> other.setAlias("sales@example.org", true),
                () -> other.setRole(AdminRole.VIEWER),
                () -> other.setPassword("another password"),
                () -> other.setEnabled(false),
                other::delete);

        for (Runnable change : changes) {
            ObjectNode read = read();
            change.run();
            var changed = node.accounts.list(Listing.Request.FIRST);

            for (String method :
                    List.of("setPassword", "disable", "enable", "setQuota", "setAlias", "setRole", "delete")) {
                assertThatThrownBy(() -> call(method, read))
                        .hasFieldOrPropertyWithValue("type", "stateMismatch")
                        .hasMessageContainingAll(ADA, "repeat your change");
            }
            assertThat(node.accounts.list(Listing.Request.FIRST)).isEqualTo(changed);
        }
    }

    /** Goal: no change is lost. Method: the log takes nothing until both writers, who saw the same state, wait for it. */
    @Test
    void letsOneOfTwoRacingWritersPass() {
        List<ObjectNode> calls = List.of(read().put("octets", 1), read().put("octets", 2));
        List<String> answers = new CopyOnWriteArrayList<>();

        synchronized (node.log) {
            for (ObjectNode arguments : calls) {
                Thread writer = Thread.ofPlatform().start(() -> answers.add(setQuota(arguments)));
                await().until(() -> writer.getState() == Thread.State.TIMED_WAITING);
            }
        }

        await().until(() -> answers.size() == 2);
        assertThat(answers).containsExactlyInAnyOrder("quota " + ada().quota(), "stateMismatch");
    }

    @ParameterizedTest
    @CsvSource({"disable", "delete", "setRole"})
    void letsNobodyLockHerselfOut(String method) throws AdminException {
        Requester ada = node.accounts.requester(ada().id()).orElseThrow();
        ObjectNode own = read().put("address", "Ada@example.org").put("role", "viewer");

        assertThatThrownBy(() -> ada.call(() -> call(method, own))).hasMessageContaining("your own account");

        assertThat(ada().state()).isEqualTo(ada.state());
        assertThat(node.accounts
                        .requester(addBob())
                        .orElseThrow()
                        .call(() -> call(method, own))
                        .has("id"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"add, eve", "setPassword, bob", "enable, bob", "setRole, bob", "share, ada", "delete, ada"})
    void changesNothingForARequesterWhoseAccountHasChanged(String method, String user) throws AdminException {
        Requester bob = node.accounts.requester(addBob()).orElseThrow();
        node.accounts.edit(bob.address()).setEnabled(false);
        ObjectNode arguments = read().put("address", user + "@example.org")
                .put("with", bob.address())
                .put("sharing", "READ");
        arguments.remove("ifInState");
        var before = node.accounts.list(Listing.Request.FIRST).rows();

        assertThatThrownBy(() -> bob.call(() -> call(method, arguments)))
                .hasMessageContaining("has changed the account bob@");

        assertThat(node.accounts.list(Listing.Request.FIRST).rows()).isEqualTo(before);
    }

    @Test
    void deletesNoAccountWhoseAliasTheAddressBecomesMeanwhile() throws AdminException {
        var _ = addBob();
        node.log.before(Command.class, () -> {
            node.log.commitElsewhere(new Command.DeleteAccount(ADA));
            node.log.commitElsewhere(new Command.SetAlias("bob@example.org", ADA, true));
        });

        assertThatThrownBy(() -> call("delete", given("unused").put("address", ADA)))
                .hasMessageContaining("meanwhile");

        assertThat(node.accounts.list(Listing.Request.FIRST).rows()).hasSize(1);
    }

    @Test
    void movesAnAliasInOneEntry() throws AdminException {
        call("setAlias", read());
        var _ = addBob();
        int entries = node.log.entries.size();

        call("setAlias", move(ADA));

        assertThat(node.log.entries).hasSize(entries + 1);
        assertThat(ownerOfAlias()).isEqualTo("bob@example.org");
        assertThat(node.store.read(reads -> reads.account(ADA)).orElseThrow().aliases())
                .isEmpty();
    }

    @Test
    void leavesAnAliasWhereItIsWhenItsMoveIsRefused() throws AdminException {
        call("setAlias", read());
        var _ = addBob();
        node.writeMany(1000, number -> new Command.SetAlias("bob@example.org", number + "@example.org", true));

        assertThatThrownBy(() -> call("setAlias", move(ADA))).hasMessageContaining("at most 1000 aliases");
        assertThatThrownBy(() -> call("setAlias", move("bob@example.org"))).hasMessageContaining("is no alias of");
        assertThatThrownBy(() -> call("setAlias", move(ADA).put("present", false)))
                .hasMessageContaining("either removed or taken");

        assertThat(ownerOfAlias()).isEqualTo(ADA);
    }

    private static ObjectNode move(String from) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("address", "bob@example.org")
                .put("alias", "Info@example.org")
                .put("present", true)
                .put("from", from);
    }

    private String ownerOfAlias() {
        return node.store
                .read(reads -> reads.account("info@example.org"))
                .orElseThrow()
                .address();
    }

    @Test
    void refusesToShareWithAnAlias() throws AdminException {
        call("setAlias", read());
        var _ = addBob();

        assertThatThrownBy(() -> call(
                        "share",
                        read().put("address", "bob@example.org")
                                .put("with", "info@example.org")
                                .put("sharing", "READ")))
                .hasMessageContaining("is an alias of " + ADA);
    }

    private static ObjectNode given(String password) {
        return JsonNodeFactory.instance.objectNode().put("password", password);
    }

    private AccountId addBob() throws AdminException {
        JsonNode added = call("add", given("a good password").put("address", "bob@example.org"));
        return new AccountId(added.path("id").asLong());
    }

    private void share(String address, String sharing) throws AdminException {
        call(
                "share",
                read().put("address", address).put("with", "bob@example.org").put("sharing", sharing));
    }

    private ReplicatedAccounts.Account ada() {
        return node.accounts.list(Listing.Request.FIRST).rows().getFirst();
    }

    /** Arguments that fit each method, with the present state. */
    private ObjectNode read() {
        return given("a third password")
                .put("address", ADA)
                .put("octets", 9)
                .put("alias", "info@example.org")
                .put("present", true)
                .put("role", "admin")
                .put("ifInState", ada().state());
    }

    private String setQuota(ObjectNode arguments) {
        try {
            call("setQuota", arguments);
            return "quota " + arguments.path("octets");
        } catch (AdminException refused) {
            return refused.type();
        }
    }

    /** Each call has handlers of its own, as if it were made on another node. */
    private JsonNode call(String method, ObjectNode arguments) throws AdminException {
        return Objects.requireNonNull(new AccountAdmin(node.accounts).handlers().get("x:Account/" + method))
                .handle(arguments);
    }
}
