package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Reason;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.StoredAppPassword;
import dev.agora.core.store.row.StoredObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** App passwords on a real store: how they are kept, whom they let in, and what ends them. */
final class AppPasswordsTest {
    private static final String ANN = "ann@example.org";
    private static final String MAIN = "a good password";
    private static final Instant NOW = Instant.parse("2026-12-24T18:00:00Z");

    private SingleNodeMail node;
    private ReplicatedAccounts accounts;
    private PasswordLogins logins;
    private AppPasswords passwords;
    private AccountId ann;
    private String phone;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder, Duration.ofSeconds(2));
        node.useLatestFormat();
        accounts = node.accounts;
        logins = node.logins;
        passwords = new AppPasswords(
                node.store, node.writer, new Sources(() -> NOW, Ticker.system(), RandomSource.secure()));
        ann = done(accounts.add(ANN, MAIN));
        phone = done(passwords.add(ANN, "phone"));
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void storesNameTimeAndHashAlone() {
        List<StoredObject> stored = node.store.read(reads -> reads.objects(ann, ObjectKind.APP_PASSWORD));

        assertThat(phone).matches("[a-km-z]{4}(-[a-km-z]{4}){5}");
        assertThat(HexFormat.of().formatHex(stored.getFirst().value()))
                .isEqualTo("01" + "000000006b2d5da0" + AppSecret.hash(phone) + "70686f6e65");
        assertThat(AppSecret.hash("abc")).startsWith("ba7816bf8f01cfea"); // SHA-256, FIPS 180-2 appendix B.1.
        assertThat(done(passwords.list(ANN))).containsExactly(new AppPasswords.Listed("phone", NOW));
    }

    @Test
    void refusesANameThatIsTakenOrMalformed() {
        assertThat(refusal(passwords.add(ANN, "phone"))).isEqualTo(Reason.EXISTS);
        assertThat(List.of("", " phone", "two\nlines", "x".repeat(65)))
                .allMatch(name -> refusal(passwords.add(ANN, name)) == Reason.INVALID);
        assertThat(done(passwords.list(ANN))).hasSize(1);
    }

    @Test
    void refusesWhatIsNotThere() {
        assertThat(refusal(passwords.add("bob@example.org", "phone"))).isEqualTo(Reason.NOT_FOUND);
        assertThat(refusal(passwords.remove(ANN, "laptop"))).isEqualTo(Reason.NOT_FOUND);
    }

    @Test
    void boundsTheirNumber() {
        IntStream.range(1, StoredAppPassword.MOST).forEach(number -> done(passwords.add(ANN, "device " + number)));

        assertThat(refusal(passwords.add(ANN, "one more"))).isEqualTo(Reason.OVER_QUOTA);
        done(passwords.remove(ANN, "phone"));
        assertThat(passwords.add(ANN, "one more")).isInstanceOf(WriteResult.Done.class);
    }

    @Test
    void logsInHoweverItIsTyped() {
        LoginOutcome.Accepted login = accepted(phone);

        assertThat(login.account()).isEqualTo(ann);
        assertThat(accepted(phone.replace("-", ""))).isEqualTo(login);
        assertThat(accepted(phone.replace("-", " ").toUpperCase(Locale.ROOT))).isEqualTo(login);
    }

    @Test
    void opensNoOtherAccount() {
        AccountId bob = done(accounts.add("bob@example.org", MAIN));

        assertThat(logins.verify("bob@example.org", phone)).isEqualTo(new LoginOutcome.Denied());
        assertThat(logins.isCurrent(bob, accepted(phone).credential())).isFalse();
    }

    @Test
    void takesNeitherHashNorCredentialAsPassword() {
        assertThat(logins.verify(ANN, AppSecret.hash(phone))).isEqualTo(new LoginOutcome.Denied());
        assertThat(logins.verify(ANN, accepted(phone).credential())).isEqualTo(new LoginOutcome.Denied());
    }

    @Test
    void endsItsOwnCredentialAloneWhenRemoved() {
        List<String> credentials = Stream.of(phone, done(passwords.add(ANN, "laptop")), MAIN)
                .map(password -> accepted(password).credential())
                .toList();

        done(passwords.remove(ANN, "phone"));
        done(passwords.add(ANN, "phone"));

        assertThat(credentials).map(one -> logins.isCurrent(ann, one)).containsExactly(false, true, true);
    }

    @Test
    void countsARemovedOneAsOneGuess() {
        accepted(phone);

        done(passwords.remove(ANN, "phone"));

        assertThat(logins.verify(ANN, phone)).isEqualTo(new LoginOutcome.Denied(false));
        assertThat(logins.verify(ANN, phone)).isEqualTo(new LoginOutcome.Denied(true));
    }

    @Test
    void endsItsLinkTokensWhenRemoved() {
        SecretSealer sealer = new SecretSealer(
                KeyRing.of(TestKeys.named("a key of the tests of tokens")), RandomSource.secure()::bytes);
        AccessTokens tokens = new AccessTokens(sealer, logins, WallClock.system());
        LoginOutcome.Accepted login = accepted(phone);
        String link = tokens.issue(ann, login.credential(), AccessTokens.Use.LINK, Duration.ofDays(1));
        assertThat(tokens.verify(link, AccessTokens.Use.LINK)).isEqualTo(login);

        done(passwords.remove(ANN, "phone"));

        assertThat(tokens.verify(link, AccessTokens.Use.LINK)).isEqualTo(new LoginOutcome.Denied());
    }

    @Test
    void tellsTheBusOfARemovalAlone() {
        List<AccountId> revoked = new CopyOnWriteArrayList<>();
        node.writer.onCommitted(change -> revoked.addAll(change.revoked()));

        done(passwords.add(ANN, "laptop"));
        done(passwords.remove(ANN, "phone"));

        assertThat(revoked).containsExactly(ann);
    }

    @Test
    void tellsListenersOfTheLogOfARemovalAlone() {
        done(passwords.remove(ANN, "phone"));

        assertThat(node.revoked).containsExactly(ann);
    }

    @Test
    void survivesAChangeOfTheMainPassword() {
        LoginOutcome.Accepted login = accepted(phone);

        done(accounts.edit(ANN).setPassword("another password"));

        assertThat(logins.isCurrent(ann, login.credential())).isTrue();
        assertThat(accepted(phone)).isEqualTo(login);
    }

    @Test
    void restsWhileTheAccountIsDisabled() {
        LoginOutcome.Accepted login = accepted(phone);

        done(accounts.edit(ANN).setEnabled(false));

        assertThat(logins.isCurrent(ann, login.credential())).isFalse();
        assertThat(logins.verify(ANN, phone)).as("no guess").isEqualTo(new LoginOutcome.Denied(true));
        done(accounts.edit(ANN).setEnabled(true));
        assertThat(accepted(phone)).isEqualTo(login);
    }

    @Test
    void endsWithTheAccount() {
        String credential = accepted(phone).credential();

        done(accounts.edit(ANN).delete());
        done(accounts.add(ANN, MAIN));

        assertThat(logins.isCurrent(ann, credential)).isFalse();
        assertThat(logins.verify(ANN, phone)).isEqualTo(new LoginOutcome.Denied());
    }

    @Test
    void acceptsOnlyWhatItVerifiedBeforeWhileCutOff() {
        String laptop = done(passwords.add(ANN, "laptop"));
        LoginOutcome.Accepted before = accepted(phone);

        cutOff();

        assertThat(accepted(phone)).isEqualTo(before);
        assertThat(logins.verify(ANN, laptop)).isInstanceOf(LoginOutcome.Unavailable.class);
        assertThat(logins.verify(ANN, AppSecret.generate(RandomSource.secure())))
                .isInstanceOf(LoginOutcome.Unavailable.class);
        assertThat(passwords.list(ANN)).isInstanceOf(WriteResult.Unavailable.class);
    }

    @Test
    void acceptsItWhileCutOffWhenTheSettingAllows() {
        logins = new PasswordLogins(
                node.store,
                node.writer,
                RandomSource.secure(),
                new PasswordLogins.Policy(() -> true, false),
                () -> false);

        cutOff();

        assertThat(accepted(phone).account()).isEqualTo(ann);
    }

    @Test
    void callsNoneWrongThatAnImportMayStillBring() {
        logins = new PasswordLogins(
                node.store, node.writer, RandomSource.secure(), PasswordLogins.Policy.STANDARD, () -> true);

        assertThat(logins.verify(ANN, AppSecret.generate(RandomSource.seeded(1))))
                .isInstanceOf(LoginOutcome.Unavailable.class);
        assertThat(logins.verify(ANN, "abcd-efgh-ijkm-nopq-rstu-vwx4")).isInstanceOf(LoginOutcome.Denied.class);
        assertThat(logins.verify(ANN, "not " + MAIN)).isInstanceOf(LoginOutcome.Denied.class);
        assertThat(accepted(phone).account()).isEqualTo(ann);
    }

    @Test
    void waitsForTheLogFormatThatKnowsIt() {
        List<ObjectChange> removal = List.of(new ObjectChange(2, Optional.empty()));

        assertThat(LogFormats.CURRENT.of(new Command.SetObjects(ann, ObjectKind.APP_PASSWORD, removal)))
                .isEqualTo(LogFormats.EXACT_CHANGES);
        assertThat(LogFormats.CURRENT.of(new Command.SetObjects(ann, ObjectKind.IDENTITY, removal)))
                .isLessThan(LogFormats.EXACT_CHANGES);
    }

    private void cutOff() {
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no majority is in sight");
        logins.doubtVerified();
    }

    private LoginOutcome.Accepted accepted(String password) {
        return (LoginOutcome.Accepted) logins.verify(ANN, password);
    }

    private static <T> T done(WriteResult<T> result) {
        assertThat(result).isInstanceOf(WriteResult.Done.class);
        return ((WriteResult.Done<T>) result).value();
    }

    private static Reason refusal(WriteResult<?> result) {
        return ((WriteResult.Refused<?>) result).reason();
    }
}
