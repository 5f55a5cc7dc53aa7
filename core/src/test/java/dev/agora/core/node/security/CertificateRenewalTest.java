package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.TestChain;
import dev.agora.core.certificate.acme.AcmeMemory;
import dev.agora.core.certificate.acme.TestAcme;
import dev.agora.core.config.AcmeConfig;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.wireformat.certificate.AcmeFailureRow;
import dev.agora.core.wireformat.certificate.AcmeIssuedRow;
import dev.agora.core.wireformat.certificate.AcmeRow;
import dev.agora.spi.TlsMaterial;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node tells of the cluster's orders. */
class CertificateRenewalTest {
    private static final TlsMaterial MADE = SelfSigned.certificate(
            List.of("mail.example.org", "imap.example.org"), WallClock.system(), RandomSource.seeded(1));
    private static final KeyedChain SHOWN = KeyedChain.of(MADE.chainPem(), MADE.privateKeyPem());

    @Test
    void stopsWarningOfAFailedOrderWhenNoNamesAreSet(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            failOrder(node);

            assertThat(renewal(node, "mail.example.org").outlook().problem()).isPresent();
            assertThat(renewal(node).outlook().problem()).isEmpty();
        }
    }

    @Test
    void tellsOfAFailedOrderWithoutReadingTheStore(@TempDir Path folder) {
        CertificateRenewal renewal;
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            failOrder(node);
            renewal = renewal(node, "mail.example.org");
            renewal.look();
        }

        renewal.look();

        assertThat(renewal.problem()).get().asString().contains("no new certificate");
    }

    @Test
    void wakesTheTaskOnceWhenItsTimeHasCome(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            AtomicInteger runs = new AtomicInteger();
            CertificateRenewal renewal = renewal(node, "mail.example.org");
            renewal.wakeBy(runs::incrementAndGet);

            renewAt(node, Long.MAX_VALUE);
            renewal.look();
            assertThat(runs).hasValue(0);

            renewAt(node, 1);
            renewal.look();
            renewal.look();
            assertThat(runs).hasValue(1);
        }
    }

    @Test
    void wakesTheTaskOnceWhenTheCertificateIsRemoved(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            AtomicInteger runs = new AtomicInteger();
            List<KeyedChain> shown = new ArrayList<>(List.of(TestChain.trusted("mail.example.org")));
            AcmeConfig settings = TestAcme.settings("https://acme.example/directory", "mail.example.org");
            var renewal = new CertificateRenewal(settings, TestAcme.parts(node), () -> shown, node.writer, _ -> {});
            renewal.wakeBy(runs::incrementAndGet);
            renewal.look();
            assertThat(runs).hasValue(0);

            shown.set(0, SHOWN);
            renewal.look();
            renewal.look();

            assertThat(runs).hasValue(1);
        }
    }

    @Test
    void makesANewWishOnAReplicaThatIsBehind(@TempDir Path folder) throws Exception {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            node.log.commitElsewhere(AcmeMemory.wish(1));

            renewal(node, "mail.example.org").wish();

            assertThat(TestAcme.parts(node).memory().lastWish()).isEqualTo(2);
        }
    }

    @Test
    void warnsWhenItWouldOrderFromAnotherServer(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            var issued = AcmeIssuedRow.newBuilder().setDirectory("https://other.example/");
            node.write(new Command.PutSetting(
                    "Acme", RowCodec.seal(AcmeRow.newBuilder().setIssued(issued).build())));
            CertificateRenewal renewal = renewal(node, "mail.example.org");

            renewal.look();

            assertThat(renewal.problem()).get().asString().contains("other.example", "acme.example", "acme.directory");
        }
    }

    @Test
    void warnsWhenItWouldRenewWithoutAName(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            var issued = AcmeIssuedRow.newBuilder()
                    .setDirectory("https://acme.example/directory")
                    .setFingerprint(SHOWN.fingerprint());
            node.write(new Command.PutSetting(
                    "Acme", RowCodec.seal(AcmeRow.newBuilder().setIssued(issued).build())));
            CertificateRenewal missed = renewal(node, "mail.example.org");
            CertificateRenewal sound = renewal(node, "imap.example.org", "mail.example.org");

            missed.look();
            sound.look();

            assertThat(missed.problem()).get().asString().contains("without imap.example.org", "acme.names");
            assertThat(sound.problem()).isEmpty();
        }
    }

    private static void renewAt(SingleNodeMail node, long millis) {
        var issued = AcmeIssuedRow.newBuilder().setRenewMillis(millis).setAskMillis(Long.MAX_VALUE);
        node.write(new Command.PutSetting(
                "Acme", RowCodec.seal(AcmeRow.newBuilder().setIssued(issued).build())));
    }

    private static void failOrder(SingleNodeMail node) {
        AcmeRow failed = AcmeRow.newBuilder()
                .setFailure(AcmeFailureRow.newBuilder().setCount(1))
                .build();
        node.write(new Command.PutSetting("Acme", RowCodec.seal(failed)));
    }

    private static CertificateRenewal renewal(SingleNodeMail node, String... names) {
        AcmeConfig settings = TestAcme.settings("https://acme.example/directory", names);
        return new CertificateRenewal(settings, TestAcme.parts(node), () -> List.of(SHOWN), node.writer, _ -> {});
    }
}
