package dev.agora.core.wire.net;

import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.TlsMaterial;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Both ends of TLS for tests of listeners. */
public final class TestTls {
    private TestTls() {}

    /** Shows a self-signed certificate. */
    public static TlsContextSource server() {
        TlsMaterial made = SelfSigned.certificate(List.of("mail.example"), WallClock.system(), RandomSource.secure());
        PemTlsContext tls = new PemTlsContext(_ -> Optional.empty());
        tls.load(List.of(KeyedChain.of(made.chainPem(), made.privateKeyPem())));
        return tls;
    }

    /** Goes on with TLS on an open connection, and accepts any certificate. */
    public static Socket client(Socket plain) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
            return context.getSocketFactory().createSocket(plain, "mail.example", plain.getPort(), true);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
