package dev.agora.core.wire.lmtp;

import dev.agora.core.config.LmtpConfig;
import dev.agora.core.mail.DeliveryService;
import dev.agora.core.runtime.RecentTrouble;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Turns;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.wire.lmtp.LmtpAction.Close;
import dev.agora.core.wire.lmtp.LmtpAction.DeferSmtp;
import dev.agora.core.wire.lmtp.LmtpAction.Deliver;
import dev.agora.core.wire.lmtp.LmtpAction.Reply;
import dev.agora.core.wire.lmtp.LmtpAction.Resolve;
import dev.agora.core.wire.lmtp.LmtpAction.StartTls;
import dev.agora.core.wire.net.Connection;
import dev.agora.core.wire.net.ConnectionHandler;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives an {@link LmtpSession} on a connection. Confined to the connection's serial thread. */
final class LmtpConnection implements ConnectionHandler {
    private static final Logger log = LoggerFactory.getLogger(LmtpConnection.class);

    private static final Repeats strangers = new Repeats(Duration.ofSeconds(10));

    /** A transaction holds memory that all deliveries share. It may take this long, and ends within twice that. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMinutes(15);

    /** Each flush makes a record of TLS. Exim 4.96 reads 4,096 octets of one, and then waits five minutes for the rest that it already has. */
    private static final int MOST_IN_A_FLUSH = 4000;

    private final Connection connection;
    private final DeliveryService delivery;
    private final String hostName;
    private final LmtpSession session;
    private final boolean isTrusted;
    private final ReceivedLines receivedLines;
    private final RecentTrouble smtpClients;

    /** Octets since the last flush from here; the connection may have sent some of them already. */
    private int unflushed;

    LmtpConnection(
            Connection connection,
            LmtpConfig config,
            String hostName,
            AddressRanges trusted,
            DeliveryService delivery,
            ReceivedLines receivedLines,
            RecentTrouble smtpClients) {
        this.smtpClients = smtpClients;
        this.connection = connection;
        this.delivery = delivery;
        this.receivedLines = receivedLines;
        this.hostName = hostName;
        this.isTrusted = connection.peer().isLoopbackAddress() || trusted.contains(connection.peer());
        this.session = new LmtpSession(
                hostName,
                Math.toIntExact(config.maxSizeBytes()),
                config.refuseOverQuota(),
                delivery::spool,
                delivery::noSpace,
                Room.DELIVERIES.of(connection),
                delivery::putOff);
    }

    @Override
    public void opened() {
        if (!isTrusted) {
            long times = strangers.next();
            if (times > 0) {
                log.info(
                        "{} clients may not deliver, the last one of {}: an MTA belongs in lmtp.trusted-ips, a balancer in proxy.lmtp-ips",
                        times,
                        connection.peer());
            }
            // Not 554 (RFC 5321 §3.1): an Exim whose address is missing by mistake would bounce its whole queue.
            send("421 4.7.1 " + hostName + " Your address may not deliver here\r\n");
            connection.close();
            return;
        }
        connection.known();
        send(session.greeting());
        limit(0);
    }

    /** Ends the connection if that transaction is still open at the next look. A timer for each transaction would slow down each delivery. */
    private void limit(long transaction) {
        var _ = connection.after(BETWEEN_LOOKS, () -> {
            if (transaction != 0 && transaction == session.transaction()) {
                send("421 4.4.2 " + hostName + " The transaction takes too long\r\n");
                connection.close();
            } else {
                limit(session.transaction());
            }
        });
    }

    @Override
    public void received(ByteBuffer input) {
        while (!connection.isClosing()) {
            Optional<LmtpAction> action = session.next(input, connection.canStartTls());
            if (action.isEmpty()) {
                return;
            }
            switch (action.get()) {
                case Reply reply -> send(reply.text());
                case DeferSmtp defer -> {
                    smtpClients.note(
                            "the MTA at " + connection.peer().getHostAddress()
                                    + " speaks SMTP to the port of LMTP, so its mail is deferred: in Postfix begin the transport with 'lmtp:', in Exim set 'protocol = lmtp'");
                    send(defer.text());
                }
                case Resolve resolve ->
                    send(session.resolved(delivery.resolve(resolve.address())).text());
                case Deliver deliver -> send(deliver(deliver).text());
                case Close close -> {
                    send(close.text());
                    connection.close();
                }
                case StartTls tls -> {
                    session.tlsStarted();
                    connection.startTls(bytes(tls.text()));
                    return;
                }
            }
        }
    }

    private Reply deliver(Deliver mail) {
        Turns.takeFor("mail to " + mail.recipients().getFirst().account());
        mail.message().trace(receivedLines.line(session.clientName(), connection.peer()));
        return session.delivered(delivery.deliver(mail.sender(), mail.recipients(), mail.message()));
    }

    @Override
    public void idledOut() {
        send("421 4.4.2 " + hostName + " Nothing came for too long\r\n");
        connection.close();
    }

    @Override
    public void shutdown(String reason) {
        send("421 4.3.2 " + hostName + " " + reason + "\r\n");
    }

    @Override
    public void closed() {
        session.ended();
    }

    private void send(String text) {
        text.lines().map(line -> bytes(line + "\r\n")).forEach(line -> {
            if (unflushed + line.length > MOST_IN_A_FLUSH) {
                connection.flush();
                unflushed = 0;
            }
            unflushed += line.length;
            connection.send(line);
        });
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
