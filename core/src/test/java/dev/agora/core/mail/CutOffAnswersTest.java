package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.DeliveryService.Resolution;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.Freshness;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.PasswordLogins;
import dev.agora.core.security.ReplicatedAccounts;
import dev.agora.core.store.command.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node answers about users, passwords and mailboxes when no majority confirms that it knows the newest state. */
class CutOffAnswersTest {
    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final String REASON = "no majority of the voters 1, 2, 3 is in sight; missing: 2, 3";

    @TempDir
    Path directory;

    private SingleNodeMail node;
    private ReplicatedMail mail;
    private ReplicatedDelivery delivery;
    private ReplicatedAccounts accounts;
    private PasswordLogins logins;

    @BeforeEach
    void start() {
        node = new SingleNodeMail(directory, LIMIT);
        mail = node.mail;
        delivery = node.delivery;
        accounts = node.accounts;
        logins = node.logins;
    }

    @AfterEach
    void close() {
        node.close();
    }

    private AccountId addAnn() {
        return ((WriteResult.Done<AccountId>) accounts.add("ann@example.org", "secret")).value();
    }

    private void cutOff() {
        node.log.hasMajority = false;
        node.log.isolation = Optional.of(REASON);
    }

    @Test
    void callsAUserUnknownOnlyWhenAMajorityConfirms() {
        addAnn();
        assertThat(delivery.resolve("new@example.org")).isInstanceOf(Resolution.NoSuchUser.class);

        node.log.hasMajority = false;

        assertThat(delivery.resolve("new@example.org")).isInstanceOf(Resolution.Unavailable.class);
        assertThat(delivery.resolve("ann@example.org")).isInstanceOf(Resolution.Found.class);
    }

    @Test
    void takesNoMailForAnybodyWhileItIsCutOffAndSaysWhy() {
        addAnn();
        cutOff();

        assertThat(delivery.resolve("ann@example.org")).isEqualTo(new Resolution.Unavailable(REASON));
        assertThat(delivery.resolve("new@example.org")).isEqualTo(new Resolution.Unavailable(REASON));
    }

    @Test
    void writeThatOutlivesItsNodeMayHaveHappened() {
        SingleNodeMail stopping = new SingleNodeMail(directory.resolve("stopping"), Duration.ofMillis(100));
        stopping.close();

        assertThat(stopping.writer.write(new Command.CreateAccount("late@example.org", "hash")))
                .isInstanceOf(CommitOutcome.Unknown.class);
    }

    @Test
    void bouncesNothingWhileThereIsNoAccount() {
        assertThat(delivery.resolve("ann@example.org")).isInstanceOf(Resolution.Unavailable.class);
    }

    @Test
    void deniesNoLoginWhileItIsCutOff() {
        addAnn();
        cutOff();

        assertThat(logins.verify("ann@example.org", "wrong")).isEqualTo(new LoginOutcome.Unavailable(REASON));
        assertThat(logins.verify("ann@example.org", "secret")).isEqualTo(new LoginOutcome.Unavailable(REASON));
        assertThat(logins.verify("new@example.org", "secret")).isEqualTo(new LoginOutcome.Unavailable(REASON));
        assertThat(accounts.catchUp()).isFalse();
    }

    @Test
    void acceptsALoginThatItVerifiedBeforeItWasCutOff() {
        addAnn();
        LoginOutcome before = logins.verify("ann@example.org", "secret");
        cutOff();
        logins.doubtVerified(); // As when the connections to the other nodes break.

        assertThat(logins.verify("ann@example.org", "secret"))
                .isEqualTo(before)
                .isInstanceOf(LoginOutcome.Accepted.class);
        assertThat(logins.verify("ann@example.org", "wrong")).isInstanceOf(LoginOutcome.Unavailable.class);
        logins.forgetVerified();
        assertThat(logins.verify("ann@example.org", "secret")).isInstanceOf(LoginOutcome.Unavailable.class);
    }

    @Test
    void forgetsOnlyTheLoginsOfTheAccountThatWasRevoked() {
        AccountId ann = addAnn();
        var _ = accounts.add("bob@example.org", "secret");
        var _ = logins.verify("ann@example.org", "secret");
        LoginOutcome bob = logins.verify("bob@example.org", "secret");
        cutOff();

        logins.forgetVerified(ann);

        assertThat(logins.verify("ann@example.org", "secret")).isInstanceOf(LoginOutcome.Unavailable.class);
        assertThat(logins.verify("bob@example.org", "secret")).isEqualTo(bob).isInstanceOf(LoginOutcome.Accepted.class);
    }

    @Test
    void acceptsAnyPasswordThatFitsWhenTheSettingAllowsIt() {
        addAnn();
        cutOff();
        PasswordLogins lenient = new PasswordLogins(
                node.store,
                node.writer,
                RandomSource.secure(),
                new PasswordLogins.Policy(() -> true, false),
                () -> false);

        assertThat(lenient.verify("ann@example.org", "secret")).isInstanceOf(LoginOutcome.Accepted.class);
        assertThat(lenient.verify("ann@example.org", "wrong")).isInstanceOf(LoginOutcome.Unavailable.class);
    }

    @Test
    void tellsBeingBehindFromBeingCutOff() {
        assertThat(mail.catchUp()).isEqualTo(Freshness.NEWEST);
        node.log.unapplied = 1;
        assertThat(mail.catchUp()).isEqualTo(Freshness.BEHIND);
        cutOff();
        assertThat(mail.catchUp()).isEqualTo(Freshness.UNCONFIRMED);
    }

    @Test
    void doesNotSayThatNothingIsLeftToExpungeWhenItMayHaveMissedTheMarks() {
        AccountId ann = addAnn();
        MailboxId inbox = node.inbox(ann).id();
        assertThat(mail.expunge(ann, inbox, UidSet.of(1))).isInstanceOf(WriteResult.Done.class);
        cutOff();

        assertThat(mail.expunge(ann, inbox, UidSet.of(1))).isInstanceOf(WriteResult.Unavailable.class);
    }

    @Test
    void acceptsNoDoubtedLoginWhileItIsBehind() {
        addAnn();
        assertThat(logins.verify("ann@example.org", "secret")).isInstanceOf(LoginOutcome.Accepted.class);
        logins.doubtVerified();
        node.log.unapplied = 1;

        assertThat(logins.verify("ann@example.org", "secret")).isInstanceOf(LoginOutcome.Unavailable.class);
    }

    @Test
    void remembersNoLoginThatARevocationOvertook() {
        AccountId ann = addAnn();
        node.counted.afterRead = _ -> logins.forgetVerified(ann);
        var _ = logins.verify("ann@example.org", "secret");
        node.counted.afterRead = _ -> {};
        cutOff();

        assertThat(logins.verify("ann@example.org", "secret")).isInstanceOf(LoginOutcome.Unavailable.class);
    }
}
