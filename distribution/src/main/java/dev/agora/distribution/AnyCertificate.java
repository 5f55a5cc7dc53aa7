package dev.agora.distribution;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** A client of TLS that takes each server's certificate: both ends are processes of one machine. Safe for all threads. */
final class AnyCertificate {
    private AnyCertificate() {}

    /** Makes sockets that trust each server. */
    static SSLSocketFactory sockets() {
        return context().getSocketFactory();
    }

    /** Makes connections that trust each server. */
    static SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("each JDK has TLS", impossible);
        }
    }
}
