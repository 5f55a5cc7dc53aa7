package dev.agora.core.wire.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.AbstractSniHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the host name that a client asks for (SNI), then replaces itself in the pipeline by TLS with that host's
 * certificate. A client that sends no greeting of TLS within ten seconds is cut. Confined to the connection's event
 * loop.
 */
final class CertificateSelector extends AbstractSniHandler<SslContext> {
    private static final Logger log = LoggerFactory.getLogger(CertificateSelector.class);
    private static final int MOST_OCTETS = 16 * 1024;
    private static final int LONGEST_MILLIS = 10_000;

    /** An ACME server offers this protocol and no other (RFC 8737 §4); the greeting has its length before it (RFC 7301 §3.1). */
    private static final ByteBuf PROOF = Unpooled.unreleasableBuffer(
            Unpooled.copiedBuffer("\nacme-tls/1", StandardCharsets.US_ASCII).asReadOnly());

    private final TlsContextSource tls;
    private boolean wantsProof;
    private boolean awaitsProof;

    CertificateSelector(TlsContextSource tls) {
        super(MOST_OCTETS, LONGEST_MILLIS);
        this.tls = tls;
    }

    @Override
    protected Future<SslContext> lookup(ChannelHandlerContext context, @Nullable ByteBuf greeting) throws Exception {
        wantsProof = greeting != null && ByteBufUtil.indexOf(PROOF.duplicate(), greeting) >= 0;
        return super.lookup(context, greeting);
    }

    @Override
    protected Future<SslContext> lookup(ChannelHandlerContext context, @Nullable String host) {
        Promise<SslContext> choice = context.executor().newPromise();
        if (host == null) {
            choose(choice, tls.current());
        } else if (wantsProof) {
            awaitsProof = true;
            tls.proofOf(host).whenComplete((proof, failure) -> {
                if (failure != null) {
                    log.debug("no proof can be made for {}", host, failure);
                }
                choose(choice, proof == null ? Optional.empty() : proof);
            });
        } else {
            choose(choice, tls.forHost(host));
        }
        return choice;
    }

    /** Netty's decoder would ask for more, and keep all that the client sends while its proof is looked up. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
        if (awaitsProof) {
            context.fireChannelReadComplete();
        } else {
            super.channelReadComplete(context);
        }
    }

    private static void choose(Promise<SslContext> choice, Optional<SslContext> chosen) {
        chosen.ifPresentOrElse(
                choice::setSuccess,
                () -> choice.setFailure(new IllegalStateException("there is no certificate for this client")));
    }

    @Override
    protected void onLookupComplete(ChannelHandlerContext context, @Nullable String host, Future<SslContext> choice) {
        if (!choice.isSuccess()) {
            var _ = context.close();
        } else if (!context.isRemoved()) {
            context.pipeline().replace(this, null, choice.getNow().newHandler(context.alloc()));
        }
    }
}
