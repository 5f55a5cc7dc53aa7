package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.certificate.StoredCertificates;
import dev.agora.core.certificate.acme.AcmeMemory;
import dev.agora.core.certificate.acme.AcmeRenewal;
import dev.agora.core.config.AcmeConfig;
import dev.agora.core.config.PortSetting;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.wireformat.certificate.AcmeFailureRow;
import dev.agora.core.wireformat.certificate.AcmeRow;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node tells of the cluster's orders. */
class CertificateRenewalTest {
    @Test
    void stopsWarningOfAFailedOrderWhenNoNamesAreSet(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            AcmeRow failed = AcmeRow.newBuilder()
                    .setFailure(AcmeFailureRow.newBuilder().setCount(1))
                    .build();
            node.write(new Command.PutSetting("Acme", RowCodec.seal(failed)));

            assertThat(renewal(node, "mail.example.org").outlook().problem()).isPresent();
            assertThat(renewal(node).outlook().problem()).isEmpty();
        }
    }

    private static CertificateRenewal renewal(SingleNodeMail node, String... names) {
        SecretSealer sealer =
                new SecretSealer(KeyRing.of(TestKeys.named("a key of these tests")), RandomSource.secure()::bytes);
        AcmeConfig settings = new AcmeConfig(
                List.of(names),
                URI.create("https://acme.example/directory"),
                Optional.empty(),
                AcmeConfig.Challenge.HTTP_01,
                new PortSetting(0, false),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        var stored = new StoredCertificates(node.store, node.writer, sealer, WallClock.system());
        var parts = new AcmeRenewal.Parts(stored, new AcmeMemory(node.store, sealer), _ -> {}, Sources.system());
        return new CertificateRenewal(settings, parts, node.writer, _ -> {});
    }
}
