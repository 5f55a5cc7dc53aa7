package dev.agora.core.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.admin.AdminException;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.command.Command;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of certificates that name the state which their author saw. */
class StoredCertificatesTest {
    private SingleNodeMail node;
    private StoredCertificates stored;

    @BeforeEach
    void open(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        SecretSealer sealer =
                new SecretSealer(KeyRing.of(TestKeys.named("secret".repeat(8))), RandomSource.secure()::bytes);
        stored = new StoredCertificates(node.store, node.writer, sealer, WallClock.system());
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void replacesWhatItCoversInOneEntry() throws IOException {
        stored.put(chain("a.example"));
        stored.put(chain("b.example"));
        KeyedChain both = chain("a.example", "b.example");
        int entries = node.log.entries.size();

        stored.put(both, stored.state());

        assertThat(stored.all()).extracting(StoredCertificate::chain).containsExactly(Optional.of(both));
        assertThat(node.log.entries).hasSize(entries + 1);
    }

    @Test
    void keepsACertificateThatWasRenewedMeanwhile() throws IOException {
        stored.put(chain("a.example"));
        String seen = stored.state();
        StoredCertificate old = stored.all().getFirst();
        KeyedChain renewed = chain("a.example");
        stored.put(renewed);

        assertThatThrownBy(() -> stored.put(chain("a.example"), seen)).isInstanceOf(CertificatesChangedException.class);
        assertThatThrownBy(() -> stored.remove(old, seen)).isInstanceOf(CertificatesChangedException.class);

        assertThat(stored.all()).extracting(StoredCertificate::chain).containsExactly(Optional.of(renewed));
    }

    @Test
    void letsNoFileBringBackWhatWasRemoved() throws IOException {
        KeyedChain file = chain("a.example");
        stored.put(file);

        stored.remove(stored.all().getFirst(), stored.state());

        assertThat(stored.offer(file)).isFalse();
        assertThat(stored.all()).isEmpty();
    }

    /** The digest is part of the log's format. */
    @Test
    void keepsItsDigestOverVersions() {
        node.write(new Command.PutSetting("Certificate/a", new byte[] {1}));
        node.write(new Command.PutSetting("colour", new byte[] {2}));

        assertThat(stored.state()).isEqualTo("6f1ae2139a8d8048e8977cb60a7f3e2f");
    }

    @Test
    void endsAnOfferThatWasInterrupted() throws IOException {
        KeyedChain file = chain("a.example");
        node.log.mostEntries = node.log.entries.size() + 1;
        assertThatThrownBy(() -> stored.offer(file)).isInstanceOf(IOException.class);
        node.log.mostEntries = Integer.MAX_VALUE;

        assertThat(stored.offer(file)).as("to be announced").isTrue();
    }

    @Test
    void callsAHalfDoneChangeNoRefusal() throws IOException {
        stored.put(chain("a.example"));
        node.log.mostEntries = node.log.entries.size() + 1;

        assertThatThrownBy(() -> stored.put(chain("a.example", "b.example")))
                .isInstanceOfSatisfying(
                        IOException.class,
                        failed -> assertThat(AdminException.of(failed).type()).isEqualTo("serverPartialFail"));
    }

    /** Two nodes that store their files at the same moment leave two rows for one name, and a backup has both. */
    @Test
    void restoresTheBetterOfTwoCertificatesForOneName() throws IOException {
        List<KeyedChain> twins = List.of(chain("a.example"), chain("a.example"));
        KeyedChain better = CertificateRank.best(twins).getFirst();
        KeyedChain worse = twins.get(1 - twins.indexOf(better));

        stored.restore(List.of(better, worse));

        assertThat(stored.all()).extracting(StoredCertificate::chain).containsExactly(Optional.of(better));
    }

    private static KeyedChain chain(String... names) {
        TlsMaterial made = SelfSigned.certificate(List.of(names), WallClock.system(), RandomSource.secure());
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }
}
