package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.certificate.acme.AcmeMemory;
import dev.agora.core.certificate.acme.TestAcme;
import dev.agora.core.config.AcmeConfig;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.wireformat.certificate.AcmeFailureRow;
import dev.agora.core.wireformat.certificate.AcmeIssuedRow;
import dev.agora.core.wireformat.certificate.AcmeRow;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node tells of the cluster's orders. */
class CertificateRenewalTest {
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
        return new CertificateRenewal(settings, TestAcme.parts(node), node.writer, _ -> {});
    }
}
