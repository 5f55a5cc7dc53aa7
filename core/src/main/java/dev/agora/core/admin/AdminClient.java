package dev.agora.core.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.wire.net.LineReader;
import dev.agora.core.wire.net.LocalSocket;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sends commands to a running node, one connection each. Safe for all threads. */
public final class AdminClient {
    private static final int MAX_REPLY_BYTES = 16 * 1024 * 1024;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path dataPath;
    private final Duration limit;

    /** Speaks to the node whose data is in {@code dataPath}; a command may take as long as {@code limit}. */
    public AdminClient(Path dataPath, Duration limit) {
        this.dataPath = dataPath;
        this.limit = limit;
    }

    /** Whether a node runs on that data directory. */
    public static boolean isRunning(Path dataPath) {
        try {
            return LocalSocket.answers(SocketPlace.find(dataPath));
        } catch (IOException | InvalidPathException unreadable) {
            return false;
        }
    }

    /** Carries out a command. @throws AdminException with the node's reason, or when no node answers */
    public JsonNode call(String command, ObjectNode arguments) throws AdminException {
        return stream(command, arguments, _ -> {});
    }

    /**
     * Carries out a streaming command; {@code items} gets each item as it comes, on this thread. The limit counts from item to item.
     *
     * @return the result that ended the stream
     * @throws AdminException with the node's reason, when no node answers, or when nothing comes within the limit
     */
    public JsonNode stream(String command, ObjectNode arguments, Consumer<JsonNode> items) throws AdminException {
        try (SocketChannel channel = send(command, arguments)) {
            LineReader reader = new LineReader(channel, MAX_REPLY_BYTES);
            while (true) {
                JsonNode line = parse(awaitLine(channel, reader)
                        .orElseThrow(() -> new AdminException("the node in " + dataPath + " ended before it finished '"
                                + command + "'; whether it was done is not known")));
                if (!line.has("item")) {
                    return result(line);
                }
                items.accept(line.path("item"));
            }
        } catch (ClosedChannelException late) {
            throw new AdminException(
                    "the node in " + dataPath + " did not answer '" + command + "' within " + limit.toSeconds()
                            + " s; whether it was done is not known",
                    late);
        } catch (IOException | IllegalArgumentException nobody) {
            throw noAnswer(nobody);
        }
    }

    /**
     * Begins a command that carries bytes; the caller closes what it gets. A part with {@code error} or {@code result} is the last one.
     *
     * @throws AdminException when no node answers
     */
    public PartChannel transfer(String command, ObjectNode arguments) throws AdminException {
        try {
            SocketChannel channel = send(command, arguments);
            return new PartChannel(channel, new LineReader(channel, MAX_REPLY_BYTES));
        } catch (IOException | IllegalArgumentException nobody) {
            throw noAnswer(nobody);
        }
    }

    /** Connects and sends the request; the caller closes the connection. */
    private SocketChannel send(String command, ObjectNode arguments) throws IOException {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(SocketPlace.find(dataPath)));
        try {
            ObjectNode request = JSON.createObjectNode().put("command", command).set("arguments", arguments);
            LocalSocket.write(channel, request + "\n");
            return channel;
        } catch (IOException failed) {
            channel.close();
            throw failed;
        }
    }

    private AdminException noAnswer(Exception failure) {
        // What lies below a closed directory seems to be absent.
        for (Path folder = dataPath; folder != null; folder = folder.getParent()) {
            if (Files.isDirectory(folder) && !Files.isExecutable(folder)) {
                String owner = owner(folder);
                return new AdminException(
                        "permission denied: the directory " + folder + " belongs to " + owner + "; run this command as "
                                + (owner.equals("root") ? owner : owner + " or root"),
                        failure);
            }
        }
        return new AdminException(
                "no node answers in " + dataPath
                        + "; start it, or name another one by --data.path. If it runs, its log says what its start waits for",
                failure);
    }

    private static String owner(Path folder) {
        try {
            return Files.getOwner(folder).getName();
        } catch (IOException | UnsupportedOperationException unknown) {
            return "the node's user";
        }
    }

    private Optional<String> awaitLine(SocketChannel channel, LineReader reader) throws IOException {
        // Blocking channels have no time-out of their own: closing the channel ends the read.
        CompletableFuture<Void> deadline = CompletableFuture.runAsync(
                () -> closeQuietly(channel),
                CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS));
        try {
            return reader.line();
        } finally {
            deadline.cancel(false);
        }
    }

    private static void closeQuietly(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException ignored) {
            // The reader meets the same failure and reports it.
        }
    }

    /** The result that a reply has. @throws AdminException with the node's reason, when it has one instead */
    public static JsonNode result(JsonNode reply) throws AdminException {
        if (reply.has("error")) {
            throw new AdminException(reply.path("error").asText());
        }
        return reply.path("result");
    }

    private JsonNode parse(String line) throws AdminException {
        try {
            return JSON.readTree(line);
        } catch (JsonProcessingException malformed) {
            throw new AdminException(
                    "the node in " + dataPath + " answered with something else than JSON; is it of another version?",
                    malformed);
        }
    }
}
