package dev.agora.core.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Makes the JDK's trust managers from the certificates of authorities (RFC 5280 §6.1.1). Safe for all threads. */
public final class TrustAnchors {
    private TrustAnchors() {}

    /** The certificates in a PEM file. Blocks. */
    public static List<Certificate> read(Path file) throws IOException, GeneralSecurityException {
        try (InputStream pem = Files.newInputStream(file)) {
            return List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(pem));
        }
    }

    /** The authorities that the JDK trusts by itself. */
    public static List<X509Certificate> ofJdk() throws GeneralSecurityException {
        return List.of(managerOf(null).getAcceptedIssuers());
    }

    /** Trusts these authorities and no others. */
    public static X509ExtendedTrustManager manager(Collection<? extends Certificate> authorities)
            throws IOException, GeneralSecurityException {
        return managerOf(storeOf(authorities));
    }

    /** The same, but it judges each certificate's validity at {@code time}, whatever the machine's clock shows. */
    public static X509ExtendedTrustManager managerAt(Instant time, Collection<? extends Certificate> authorities)
            throws IOException, GeneralSecurityException {
        PKIXBuilderParameters rules = new PKIXBuilderParameters(storeOf(authorities), null);
        rules.setDate(Date.from(time));
        rules.setRevocationEnabled(false);
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(new CertPathTrustManagerParameters(rules));
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    private static KeyStore storeOf(Collection<? extends Certificate> authorities)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (Certificate authority : authorities) {
            store.setCertificateEntry("authority-" + store.size(), authority);
        }
        return store;
    }

    /** The context of a client that shows no certificate of its own. */
    public static SSLContext client(TrustManager trust) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {trust}, null);
        return context;
    }

    /** Null stands for the authorities of the JDK. */
    private static X509ExtendedTrustManager managerOf(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }
}
