package dev.agora.core.certificate.acme;

import dev.agora.core.certificate.StoredCertificates;
import dev.agora.core.config.AcmeConfig;
import dev.agora.core.config.PortSetting;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** What tests of orders need that have no real ACME server. */
public final class TestAcme {
    private TestAcme() {}

    /** Settings that order these names from a directory, proven by HTTP-01. */
    public static AcmeConfig settings(String directory, String... names) {
        return new AcmeConfig(
                List.of(names),
                URI.create(directory),
                Optional.empty(),
                AcmeConfig.Challenge.HTTP_01,
                new PortSetting(0, false),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The parts of a renewal that keeps its state in this node. */
    public static AcmeRenewal.Parts parts(SingleNodeMail node) {
        SecretSealer sealer =
                new SecretSealer(KeyRing.of(TestKeys.named("a key of these tests")), RandomSource.secure()::bytes);
        var stored = new StoredCertificates(node.store, node.writer, sealer, WallClock.system());
        return new AcmeRenewal.Parts(stored, new AcmeMemory(node.store, sealer), _ -> {}, Sources.system());
    }
}
