package dev.agora.core.wire.net;

import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.HeldFile;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Repeats;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A Unix domain socket that serves each connection on a virtual thread, and comes back when its file is removed. Safe for all threads. */
public final class LocalSocket implements AutoCloseable {
    /** Longest path of such a socket that Java binds on Linux, in bytes. */
    public static final int MAX_PATH_BYTES = 106;

    private static final Logger log = LoggerFactory.getLogger(LocalSocket.class);

    /** Without a free descriptor, the next try would fail at once. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(3);

    private final Path place;
    private final String permissions;
    private final Lane lane = new Lane("local-socket");
    private final int most;
    private final Service service;
    private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();
    private final Repeats refusals = new Repeats(Duration.ofSeconds(10));
    private final Repeats losses = new Repeats(Duration.ofMinutes(10));

    /** Replaced by the lane; published to the thread that closes. */
    private volatile Bound bound;

    /** Why its file is gone for now; published to the health checks. */
    private volatile Optional<String> loss = Optional.empty();

    /** The channel that listens, its file, and the user of this process. */
    private record Bound(ServerSocketChannel listener, HeldFile file, UserPrincipal owner) {}

    /** Serves one connection, which is closed when this returns. */
    @FunctionalInterface
    public interface Service {
        /** Serves it. @throws IOException when the other side is gone */
        void serve(SocketChannel connection) throws IOException;
    }

    private LocalSocket(Path place, String permissions, int most, Service service) throws IOException {
        this.place = place;
        this.permissions = permissions;
        this.most = most;
        this.service = service;
        this.bound = bind();
    }

    /**
     * Listens at a path, in place of a socket that a dead process left there.
     *
     * @param permissions who may connect, as {@code rw-------}
     * @param most connections at a time; one more is closed
     * @throws IOException when somebody listens there, something else is there, or the socket cannot be made
     */
    public static LocalSocket listen(Path place, String permissions, int most, Service service) throws IOException {
        LocalSocket socket = new LocalSocket(place, permissions, most, service);
        var _ = socket.lane.every(BETWEEN_LOOKS, socket::keepPlace);
        return socket;
    }

    private Bound bind() throws IOException {
        requireUsable(place);
        if (answers(place)) {
            throw new IOException("another process listens at " + place);
        }
        Files.deleteIfExists(place);
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            listener.bind(UnixDomainSocketAddress.of(place));
            Files.setPosixFilePermissions(place, PosixFilePermissions.fromString(permissions));
            Bound fresh = new Bound(listener, HeldFile.at(place), Files.getOwner(place));
            Thread.ofVirtual().name("accept-" + place.getFileName()).start(() -> accept(listener));
            return fresh;
        } catch (IOException failed) {
            listener.close();
            throw failed;
        }
    }

    /** Only in a folder of this user: the owner of another one could slip a link in before the permissions are set, as often as it likes. */
    private void keepPlace() {
        Bound former = bound;
        if (!former.file.isDisplaced()) {
            loss = Optional.empty();
            return;
        }
        try {
            if (!Files.getOwner(place.toAbsolutePath().resolveSibling(".")).equals(former.owner)) {
                throw new IOException("its folder belongs to another user; restart the node");
            }
            bound = bind();
            loss = Optional.empty();
            former.listener.close();
            log.warn("the socket {} was removed or replaced, and is made again", place);
        } catch (IOException failed) {
            String words = "the socket " + place + " is gone, and cannot be made again: " + Causes.words(failed);
            loss = Optional.of(words);
            if (losses.next() > 0) {
                log.warn("{}", words);
            }
        }
    }

    /** Why nobody can connect; empty when its file is in place. */
    public Optional<String> trouble() {
        return loss;
    }

    /** Changes nothing. @throws IOException when the path is too long, or something else than a socket is there */
    public static void requireUsable(Path place) throws IOException {
        if (!fits(place)) {
            throw new IOException(
                    "the path " + place + " is longer than the " + MAX_PATH_BYTES + " bytes of a socket's");
        }
        if (Files.exists(place, LinkOption.NOFOLLOW_LINKS)
                && !Files.readAttributes(place, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                        .isOther()) {
            throw new IOException(place + " is there already, and is no socket");
        }
    }

    /** Whether a path is short enough. */
    public static boolean fits(Path place) {
        return place.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_PATH_BYTES;
    }

    /** Whether somebody listens at a path. */
    public static boolean answers(Path place) {
        if (!fits(place) || !Files.exists(place)) {
            return false;
        }
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return channel.connect(UnixDomainSocketAddress.of(place));
        } catch (IOException nobody) {
            return false;
        }
    }

    /** Sends the whole of a text in UTF-8; blocks while the other side reads nothing. */
    public static void write(SocketChannel connection, String text) throws IOException {
        Channels.newOutputStream(connection).write(text.getBytes(StandardCharsets.UTF_8));
    }

    private void accept(ServerSocketChannel listener) {
        while (listener.isOpen()) {
            try {
                SocketChannel connection = listener.accept();
                if (connections.size() >= most) {
                    long times = refusals.next();
                    if (times > 0) {
                        log.warn("{} has {} connections, so {} more were refused", place, most, times);
                    }
                    connection.close();
                    continue;
                }
                connections.add(connection);
                Thread.ofVirtual().name("serve-" + place.getFileName()).start(() -> serve(connection));
            } catch (IOException failed) {
                if (listener.isOpen()) {
                    log.warn("{} cannot accept a connection: {}", place, failed.toString());
                    LockSupport.parkNanos(PAUSE_AFTER_FAILURE.toNanos());
                }
            }
        }
    }

    private void serve(SocketChannel connection) {
        try (connection) {
            service.serve(connection);
        } catch (IOException gone) {
            log.debug("a connection of {} ended: {}", place, gone.toString());
        } finally {
            connections.remove(connection);
        }
    }

    /** Stops listening, ends the connections, removes the socket. Idempotent. */
    @Override
    public void close() {
        lane.close();
        Bound last = bound;
        if (!last.listener.isOpen()) {
            return;
        }
        try {
            boolean isOwn = !last.file.isDisplaced(); // Else another process may listen there by now.
            last.listener.close();
            for (SocketChannel connection : connections) {
                connection.close();
            }
            if (isOwn) {
                Files.deleteIfExists(place);
            }
        } catch (IOException failed) {
            log.warn("socket {} was not removed cleanly: {}", place, failed.toString());
        }
    }
}
