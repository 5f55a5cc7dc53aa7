package dev.agora.core.wire.sasl;

import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.security.Authenticator;
import dev.agora.core.wire.net.LineReader;
import dev.agora.core.wire.net.LocalSocket;
import dev.agora.core.wire.net.PeerGate;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The socket on which the MTA asks for passwords ({@code imap.sasl-socket}). It is open to all who may enter its folder, as Postfix's own are. Safe for all
 * threads.
 */
public final class SaslServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SaslServer.class);

    /** Postfix has a connection for each of its processes, 100 unless told otherwise. */
    private static final int MOST_CONNECTIONS = 256;

    private static final int COOKIE_BYTES = 16;
    private static final int LONGEST_LINE = 16 * 1024;

    private final Authenticator accounts;
    private final PeerGate gate;
    private final RandomSource random;
    private final AtomicLong connections = new AtomicLong();
    private final Repeats deferrals = new Repeats(Duration.ofMinutes(1));
    private final LocalSocket socket;

    /** Listens at {@code place}, see {@link SaslDialogue}. @throws IOException when the socket cannot be made; the message says why */
    public SaslServer(Path place, Authenticator accounts, PeerGate gate, RandomSource random) throws IOException {
        this.accounts = accounts;
        this.gate = gate;
        this.random = random;
        this.socket = LocalSocket.listen(place, "rw-rw-rw-", MOST_CONNECTIONS, this::serve);
    }

    /** Why the MTA cannot ask; empty when it can. */
    public Optional<String> trouble() {
        return socket.trouble().map(words -> "mail programs cannot log in at the MTA, because " + words);
    }

    private void serve(SocketChannel connection) throws IOException {
        SaslDialogue dialogue = new SaslDialogue(accounts, gate, random);
        String cookie = HexFormat.of().formatHex(random.bytes(COOKIE_BYTES));
        LocalSocket.write(
                connection, dialogue.greeting(ProcessHandle.current().pid(), connections.incrementAndGet(), cookie));
        try {
            answer(dialogue, connection);
        } catch (UnavailableException later) {
            // Postfix and Exim take each FAIL for a wrong password, whatever its flags. A lost connection they take as
            // temporary.
            if (deferrals.next() > 0) {
                log.info("a login by the MTA is deferred: {}", later.getMessage());
            }
        }
    }

    private static void answer(SaslDialogue dialogue, SocketChannel connection) throws IOException {
        LineReader reader = new LineReader(connection, LONGEST_LINE);
        Optional<String> line = reader.line();
        Turns.takeFor(SaslServer.class);
        while (line.isPresent()) {
            Optional<String> answer = dialogue.answer(line.get());
            if (answer.isPresent()) {
                LocalSocket.write(connection, answer.get() + "\n");
            } else {
                Turns.next(); // A flood of such lines would keep a processor for good.
            }
            line = reader.line();
        }
    }

    /** Stops listening and ends the connections. Idempotent. */
    @Override
    public void close() {
        socket.close();
    }
}
