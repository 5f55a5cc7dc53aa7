package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.certificate.acme.TestAcme;
import dev.agora.core.config.AcmeConfig;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.wireformat.certificate.AcmeFailureRow;
import dev.agora.core.wireformat.certificate.AcmeRow;
import java.nio.file.Path;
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
