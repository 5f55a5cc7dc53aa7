package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.DeliveryService.Recipient;
import dev.agora.core.mail.DeliveryService.Resolution;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A domain has one spelling in Unicode and one in ASCII (RFC 5890 §2.3.2.1), and an MTA may send either. */
class InternationalDomainTest {
    private SingleNodeMail node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void deliversToEitherSpellingAndPrefersTheExactOne() {
        AccountId ann = create("ann@bücher.example");
        AccountId bob = create("bob@xn--bcher-kva.example");

        assertThat(owner("Ann+shop@XN--bcher-kva.example")).isEqualTo(ann);
        assertThat(owner("bob@BÜCHER.example")).isEqualTo(bob);

        AccountId twin = create("ann@xn--bcher-kva.example"); // As an earlier version allowed.
        assertThat(owner("ann@xn--bcher-kva.example")).isEqualTo(twin);
        assertThat(owner("ann@bücher.example")).isEqualTo(ann);
    }

    @Test
    void findsTheFolderOfASubAddressWithDecomposedLetters() {
        AccountId ann = create("ann@example.org");
        node.write(new Command.CreateMailbox(ann, "Büro"));
        MailboxId folder = node.mail.mailbox(ann, "Büro").orElseThrow().id();
        String address = Normalizer.normalize("ann+Büro@example.org", Normalizer.Form.NFD);

        assertThat(node.delivery.resolve(address))
                .isEqualTo(new Resolution.Found(new Recipient(address, ann, "ann@example.org", Optional.of(folder))));
    }

    @Test
    void findsAUserByDecomposedLetters() {
        AccountId joerg = create("jörg@xn--bcher-kva.example");

        assertThat(owner(Normalizer.normalize("Jörg@bücher.example", Normalizer.Form.NFD)))
                .isEqualTo(joerg);
    }

    @Test
    void findsAUserByATurkishCapital() {
        AccountId ipek = create("ipek@example.org");

        assertThat(owner("İpek@example.org")).isEqualTo(ipek);
    }

    @ParameterizedTest
    @ValueSource(strings = {"iğde@xn--bcher-kva.example", "ig\u0306de@bu\u0308cher.example", "İğde@bücher.example"})
    void logsInByEachSpellingThatGetsMail(String name) {
        var _ = node.accounts.add("iğde@bücher.example", "a password");

        assertThat(node.logins.verify(name, "a password"))
                .isInstanceOfSatisfying(
                        LoginOutcome.Accepted.class,
                        user -> assertThat(user.name()).isEqualTo("iğde@bücher.example"));
        assertThat(node.logins.verify(name, "another")).isInstanceOf(LoginOutcome.Denied.class);
    }

    @Test
    void takesNoOtherDomainForASpelling() {
        create("ann@fass.example");

        assertThat(node.delivery.resolve("ann@faß.example")).isInstanceOf(Resolution.NoSuchUser.class);
        assertThat(node.delivery.resolve("ann@ü..example")).isInstanceOf(Resolution.NoSuchUser.class);
    }

    @Test
    void findsNoSpellingOfADomainThatIsTooLong() {
        create("ann@example.org");
        String plain = "ann@" + "ü".repeat(2_000);
        String expanding = "ann@" + "㌖".repeat(200); // Each stands for six letters.

        assertThat(node.delivery.resolve(plain)).isInstanceOf(Resolution.NoSuchUser.class);
        assertThat(node.delivery.resolve(expanding)).isInstanceOf(Resolution.NoSuchUser.class);
        assertThat(node.accounts.add(plain, "a password")).asString().contains("no account address");
    }

    @Test
    void givesTheOtherSpellingToNoOtherAccount() {
        String other = "ann@xn--bcher-kva.example";
        create("ann@bücher.example");
        create("bob@example.org");

        assertThat(node.accounts.add(other, "a password")).asString().contains("Refused", "ann@bücher.example");
        assertThat(node.accounts.edit("bob@example.org").setAlias(other, true)).isInstanceOf(WriteResult.Refused.class);
        assertThat(node.accounts.edit("ann@bücher.example").setAlias(other, true))
                .isInstanceOf(WriteResult.Done.class);
    }

    private AccountId create(String address) {
        return ((OperationResult.AccountChanged) node.write(new Command.CreateAccount(address, "hash"))).account();
    }

    private AccountId owner(String address) {
        Resolution resolution = node.delivery.resolve(address);
        assertThat(resolution).isInstanceOf(Resolution.Found.class);
        return ((Resolution.Found) resolution).recipient().account();
    }
}
