package dev.agora.core.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.wire.net.LineReader;
import dev.agora.core.wire.net.LocalSocket;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's admin socket. Requests and replies are JSON objects of one line: {@code {"command":…,"arguments":{…}}} is answered by
 * {@code {"result":…}} or {@code {"error":"…"}}; a streaming command's answer has lines {@code {"item":…}} before that, and ends its
 * connection; a transfer goes on in parts, see {@link PartChannel}. Only the user that runs the node may connect. Safe for all threads.
 */
public final class AdminServer implements AutoCloseable {
    static final int MAX_REQUEST_BYTES = 64 * 1024;
    private static final int MAX_CONNECTIONS = 64;
    private static final Logger log = LoggerFactory.getLogger(AdminServer.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(10);
    private static final String TOO_SLOW =
            "what reads this stream is too slow: it was dropped, and what came after the last item is missing; start it again";

    private final Commands commands;
    private final AdminTrail trail;
    private final Path socket;
    private final Path pointer;
    private final LocalSocket listener;

    private AdminServer(Commands commands, AdminTrail trail, Path socket, Path pointer) throws IOException {
        this.commands = commands;
        this.trail = trail;
        this.socket = socket;
        this.pointer = pointer;
        this.listener = LocalSocket.listen(socket, "rw-------", MAX_CONNECTIONS, this::serve);
    }

    /**
     * Listens in {@code dataPath}, which must exist. A socket left by a node that died is removed. {@code trail} is told of each command.
     *
     * @throws AdminException when another node answers there, or the socket cannot be made
     */
    public static AdminServer start(Path dataPath, Commands commands, AdminTrail trail) throws AdminException {
        Path pointer = SocketPlace.pointer(dataPath);
        try {
            if (LocalSocket.answers(SocketPlace.find(dataPath))) {
                throw new AdminException(
                        "another node already runs in " + dataPath + "; stop it, or give this one its own --data.path");
            }
            Files.deleteIfExists(pointer);
            Path socket = place(dataPath);
            AdminServer server = new AdminServer(commands, trail, socket, pointer);
            if (!socket.equals(SocketPlace.direct(dataPath))) {
                Files.writeString(pointer, socket + "\n");
            }
            log.info("admin socket listens at {}", socket);
            return server;
        } catch (IOException failed) {
            throw new AdminException(
                    "the admin socket in " + dataPath + " cannot be made (" + failed + "); is the directory writable?",
                    failed);
        }
    }

    private static Path place(Path dataPath) throws IOException, AdminException {
        Path direct = SocketPlace.direct(dataPath);
        if (LocalSocket.fits(direct)) {
            return direct;
        }
        Path temporary = Files.createTempDirectory("agora-").resolve(direct.getFileName());
        if (!LocalSocket.fits(temporary)) {
            throw new AdminException("the path of the admin socket is longer than " + LocalSocket.MAX_PATH_BYTES
                    + " bytes, also in the temporary directory (" + temporary + "); set a shorter data.path");
        }
        return temporary;
    }

    /** Where the socket is. */
    public Path socket() {
        return socket;
    }

    private void serve(SocketChannel connection) throws IOException {
        LineReader reader = new LineReader(connection, MAX_REQUEST_BYTES);
        Optional<String> line = next(reader, connection);
        while (line.isPresent()) {
            JsonNode request = parse(line.get());
            String command = request.path("command").asText("");
            AdminTransfer transfer = commands.transfers.get(command);
            if (transfer != null) {
                PartChannel parts = new PartChannel(connection, reader);
                parts.send(answer(request, () -> transfer.transfer(arguments(request), parts)));
                return;
            }
            AdminStream stream = commands.streams.get(command);
            if (stream != null) {
                stream(connection, reader, stream, request);
                return;
            }
            write(connection, answer(request));
            line = next(reader, connection);
        }
    }

    private static Optional<String> next(LineReader reader, SocketChannel connection) throws IOException {
        try {
            return reader.line();
        } catch (LineReader.TooLongException tooLong) {
            write(connection, error("the request is longer than " + MAX_REQUEST_BYTES + " bytes"));
            return Optional.empty();
        }
    }

    /** The request; missing when the line is no JSON. */
    private static JsonNode parse(String line) {
        try {
            return JSON.readTree(line);
        } catch (JsonProcessingException malformed) {
            return MissingNode.getInstance();
        }
    }

    private ObjectNode answer(JsonNode request) {
        if (!request.isObject()) {
            return error("the request is no JSON object of one line");
        }
        String command = request.path("command").asText("");
        @Nullable AdminHandler handler = commands.handlers.get(command);
        if (handler == null) {
            Set<String> known = new TreeSet<>(commands.handlers.keySet());
            known.addAll(commands.streams.keySet());
            known.addAll(commands.transfers.keySet());
            return error("this node has no command '" + command + "'; it has " + known);
        }
        return answer(request, () -> handler.handle(arguments(request)));
    }

    private ObjectNode answer(JsonNode request, Work work) {
        String command = request.path("command").asText();
        ObjectNode reply = answer(command, work);
        Optional<String> refusal = Optional.ofNullable(reply.get("error"))
                .map(JsonNode::asText)
                .or(() -> AdminTrail.refusalIn(reply.path("result")));
        trail.called("the command line", command, arguments(request), refusal);
        return reply;
    }

    private static ObjectNode answer(String command, Work work) {
        try {
            ObjectNode reply = JSON.createObjectNode();
            reply.set("result", work.run());
            return reply;
        } catch (AdminException refused) {
            return error(refused.reason());
        } catch (IOException failed) {
            return error(Causes.words(failed));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return error("the node stops; whether '" + command + "' was done is not known");
        } catch (RuntimeException fault) {
            log.error("admin command {} failed", command, fault);
            return error("the node failed in '" + command + "' (" + fault + "); its log has more");
        }
    }

    /** Runs a streaming command: one thread writes, one waits for the reader to go away, this one carries it out. */
    private void stream(SocketChannel connection, LineReader reader, AdminStream stream, JsonNode request)
            throws IOException {
        String command = request.path("command").asText("");
        StreamReply items = new StreamReply();
        Thread writing = Thread.ofVirtual().name("admin-stream").start(() -> {
            try {
                items.write(line -> write(connection, line));
            } catch (InterruptedException interrupted) {
                items.readerGone();
            }
        });
        Thread.ofVirtual().name("admin-reader").start(() -> awaitEnd(reader, items));
        ObjectNode last = answer(request, () -> stream.stream(arguments(request), items));
        items.end();
        if (!Deadline.endsWithin(DRAIN_LIMIT, writing)) {
            log.warn("admin command {}: its reader reads nothing and is dropped", command);
            return;
        }
        if (items.isOverflowed()) {
            log.warn("admin command {}: its reader was too slow and is dropped", command);
        }
        write(connection, items.isOverflowed() ? error(TOO_SLOW) : last);
    }

    private static void awaitEnd(LineReader reader, StreamReply items) {
        try {
            Optional<String> line = reader.line();
            while (line.isPresent()) {
                line = reader.line();
            }
        } catch (IOException gone) {
            log.debug("admin stream: its reader is gone: {}", gone.toString());
        } finally {
            items.readerGone();
        }
    }

    private static JsonNode arguments(JsonNode request) {
        JsonNode arguments = request.path("arguments");
        return arguments.isObject() ? arguments : JSON.createObjectNode();
    }

    private static ObjectNode error(String reason) {
        return JSON.createObjectNode().put("error", reason);
    }

    private static void write(SocketChannel connection, ObjectNode reply) throws IOException {
        LocalSocket.write(connection, reply + "\n");
    }

    /** The body of a command. */
    private interface Work {
        JsonNode run() throws AdminException, InterruptedException, IOException;
    }

    /** The commands by name: those with one answer, those with a stream of answers, and those that transfer bytes. */
    public record Commands(
            Map<String, AdminHandler> handlers,
            Map<String, AdminStream> streams,
            Map<String, AdminTransfer> transfers) {
        /** Copies the maps. */
        public Commands {
            handlers = Map.copyOf(handlers);
            streams = Map.copyOf(streams);
            transfers = Map.copyOf(transfers);
        }
    }

    /** Stops listening, ends the connections, removes the socket. Idempotent. */
    @Override
    public void close() {
        listener.close();
        try {
            if (Files.deleteIfExists(pointer)) {
                Files.deleteIfExists(socket.toAbsolutePath().getParent());
            }
        } catch (IOException failed) {
            log.warn("admin socket {} was not removed cleanly: {}", socket, failed.toString());
        }
    }
}
