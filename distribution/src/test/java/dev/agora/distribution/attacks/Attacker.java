package dev.agora.distribution.attacks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agora.core.runtime.RandomSource;
import dev.agora.distribution.Imap;
import dev.agora.distribution.Jmap;
import dev.agora.distribution.LineConnection;
import dev.agora.distribution.NodePorts;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import dev.agora.distribution.ProcessCluster;
import dev.agora.distribution.Site;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The clients of one account, and what they were answered. Each new client goes to the next node. Safe for all threads. */
final class Attacker implements AutoCloseable {
    /** The header of a message whose text is UTF-8, without its empty line. */
    static final String UTF8 = "MIME-Version: 1.0\r\nContent-Type: text/plain; charset=utf-8\r\n";

    /** A strike ends after this time, also when the node has not answered. */
    private static final Duration STRIKE = Duration.ofSeconds(20);

    private static final Duration READ_LIMIT = Duration.ofSeconds(90);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> USING = Stream.of("core", "mail", "blob", "submission", "vacationresponse")
            .map(name -> "urn:ietf:params:jmap:" + name)
            .toList();
    private static final Pattern REFUSAL = Pattern.compile("NO \\[[A-Z]+]|status \\d+|^[45]\\d\\d");

    private final List<NodeProcess> nodes;
    private final String address;
    private final String accountId;
    private final CountDownLatch preparing;
    private final AtomicBoolean isPrepared = new AtomicBoolean();
    private final AtomicInteger clients = new AtomicInteger();
    private final Queue<AutoCloseable> held = new ConcurrentLinkedQueue<>();
    private final Map<String, Integer> answers = new ConcurrentHashMap<>();

    /** One request of the client with that number; returns a word for its answer. */
    interface Request {
        String send(int client) throws IOException, InterruptedException;
    }

    /** The clients of the cluster's account with that number, counted from 1. They strike when no attacker is {@code preparing} any more. */
    Attacker(List<NodeProcess> nodes, int account, CountDownLatch preparing) {
        this.preparing = preparing;
        this.nodes = nodes;
        this.address = "mallory" + account + "@agora.example";
        this.accountId = "a" + account;
    }

    String address() {
        return address;
    }

    NodeProcess node() {
        return nodes.get(clients.getAndIncrement() % nodes.size());
    }

    /** Keeps a client open until the attack has ended. */
    <T extends AutoCloseable> T hold(T client) {
        held.add(client);
        return client;
    }

    Imap imap() throws IOException {
        return hold(new Imap(node(), address, READ_LIMIT));
    }

    /** A connection to a port, from one of 40 addresses that the other user does not have. */
    LineConnection connect(ToIntFunction<NodePorts> port) throws IOException {
        InetAddress from = InetAddress.getByName("127.0.9." + (1 + clients.get() % 40));
        return hold(LineConnection.from(from, port.applyAsInt(node().site().ports()), READ_LIMIT));
    }

    /** Selects the inbox and sends commands, whose answers it does not read. */
    String sendAndStall(String commands) throws IOException {
        LineConnection connection = connect(NodePorts::imap);
        hold(new Imap(connection, address));
        connection.write(commands);
        return "sent";
    }

    /** A connection to the port of JMAP. */
    LineConnection encrypted() throws IOException {
        Site site = node().site();
        return hold(LineConnection.encrypted(
                new InetSocketAddress(site.address(), site.ports().jmap()), READ_LIMIT));
    }

    /** Sends the head of an HTTP request with the account's password, and its body if it has one. Nothing of the answer is read. */
    LineConnection http(String head, String body) throws IOException {
        LineConnection connection = encrypted();
        String login = Base64.getEncoder()
                .encodeToString((address + ":" + ProcessCluster.PASSWORD).getBytes(StandardCharsets.UTF_8));
        String rest = body.isEmpty()
                ? ""
                : "Content-Type: application/json\r\nContent-Length: "
                        + (octets(body).length() + 2) + "\r\n\r\n" + octets(body);
        connection.write(head + "\r\nHost: agora.example\r\nAuthorization: Basic " + login + "\r\n" + rest);
        return connection;
    }

    /** Appends a message to the inbox, and doubles the inbox so many times. */
    void append(String flags, String message, int doublings) throws IOException {
        Imap session = imap();
        session.append("INBOX (" + flags + ")", octets(message));
        for (int done = 0; done < doublings; done++) {
            session.command("NOOP");
            session.command("COPY 1:* INBOX");
        }
    }

    /** Sends mail as a stranger does, to so many sub-addresses of the account; returns what became of the first. */
    String deliver(String message, int recipients) throws IOException {
        try (LineConnection connection = LineConnection.from(
                InetAddress.getLoopbackAddress(), node().site().ports().lmtp(), READ_LIMIT)) {
            connection.read();
            connection.write("LHLO stranger.example\r\nMAIL FROM:<x@stranger.example>\r\n"
                    + joined(recipients, number -> "RCPT TO:<" + address.replace("@", "+" + number + "@") + ">\r\n")
                    + "DATA");
            String line = connection.read();
            while (line.startsWith("250")) {
                line = connection.read();
            }
            if (!line.startsWith("354")) {
                throw new IOException(line);
            }
            connection.write(octets(message) + "\r\n.");
            return connection.read().startsWith("250") ? "delivered" : "refused";
        }
    }

    /** A call of JMAP. */
    List<Object> invocation(String method, Map<String, ?> arguments, String id) {
        Map<String, Object> own = new HashMap<>(arguments);
        own.put("accountId", accountId);
        return List.of(method, own, id);
    }

    static String request(List<?> invocations) throws IOException {
        return JSON.writeValueAsString(Map.of("using", USING, "methodCalls", invocations));
    }

    /** Sends calls, and returns the arguments of the last response. */
    JsonNode post(List<?> invocations) throws IOException, InterruptedException {
        try (Jmap client = new Jmap(node(), address)) {
            return client.post(request(invocations))
                    .path("methodResponses")
                    .path(invocations.size() - 1)
                    .path(1);
        }
    }

    /** Sends one call; returns the type of its first error, or {@code ok}. */
    String call(String method, Map<String, ?> arguments) throws IOException, InterruptedException {
        return outcome(post(List.of(invocation(method, arguments, "c"))));
    }

    static String outcome(JsonNode response) {
        return response.path("type")
                .asText(response.path("notCreated").findPath("type").asText("ok"));
    }

    /** Creates objects with up to twelve clients, and returns their ids in order. Throws when one is refused. */
    List<String> create(String type, int count, IntFunction<Map<String, ?>> object) {
        return IntStream.range(0, count)
                .boxed()
                .gather(Gatherers.windowFixed(200))
                .gather(Gatherers.mapConcurrent(12, numbers -> create(type, numbers, object)))
                .flatMap(List::stream)
                .toList();
    }

    private List<String> create(String type, List<Integer> numbers, IntFunction<Map<String, ?>> object) {
        Map<String, ?> objects = numbers.stream().collect(Collectors.toMap(number -> "c" + number, object::apply));
        try {
            JsonNode response = post(List.of(invocation(type + "/set", Map.of("create", objects), "c")));
            if (response.path("created").size() != numbers.size()) {
                throw new IOException(outcome(response));
            }
            return numbers.stream()
                    .map(number -> response.at("/created/c" + number + "/id").asText())
                    .toList();
        } catch (IOException | InterruptedException failed) {
            throw new IllegalStateException(type + "/set failed: " + failed, failed);
        }
    }

    /** Waits until the search index has all mail of the account. */
    void awaitIndexed() throws Exception {
        Patience.await(
                "the mail is indexed",
                () -> call("Email/query", Map.of("filter", Map.of("text", "x"))).equals("ok"));
    }

    /** The others need not wait for this attacker any more. Idempotent. */
    void endPreparation() {
        if (!isPrepared.getAndSet(true)) {
            preparing.countDown();
        }
    }

    /** Has so many clients each send one request, all at once. */
    void strike(int count, Request request) throws InterruptedException {
        strike(count, 1, request);
    }

    /** The same, so many times in a row. A client stops at its first failure. */
    void strike(int count, int times, Request request) throws InterruptedException {
        endPreparation();
        preparing.await();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, count).forEach(client -> threads.execute(() -> send(request, client, times)));
            threads.shutdown();
            if (!threads.awaitTermination(STRIKE.toSeconds(), TimeUnit.SECONDS)) {
                threads.shutdownNow();
            }
        }
    }

    private void send(Request request, int client, int times) {
        try {
            for (int sent = 0; sent < times; sent++) {
                answers.merge(request.send(client), 1, Integer::sum);
            }
        } catch (IOException | InterruptedException failed) {
            Matcher refusal = REFUSAL.matcher(String.valueOf(failed.getMessage()));
            boolean isEnded = failed instanceof InterruptedException || Thread.interrupted();
            String otherwise = isEnded ? "unfinished" : "cut off";
            answers.merge(refusal.find() ? refusal.group() : otherwise, 1, Integer::sum);
        }
    }

    /** Has so many sessions repeat a command until the strike ends. */
    void repeat(int count, String command) throws IOException, InterruptedException {
        List<Imap> sessions = new ArrayList<>();
        while (sessions.size() < count) {
            sessions.add(imap());
        }
        strike(count, Integer.MAX_VALUE, client -> ok(sessions.get(client), command));
    }

    static String ok(Imap session, String command) throws IOException {
        session.command(command);
        return "ok";
    }

    /** What they were answered together, such as {@code 3 ok, 13 requestTooLarge}. */
    static String answers(List<Attacker> attackers) {
        Map<String, Integer> all = new TreeMap<>();
        attackers.forEach(attacker -> attacker.answers.forEach((word, count) -> all.merge(word, count, Integer::sum)));
        return all.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey())
                .collect(Collectors.joining(", "));
    }

    static <T> List<T> listOf(int count, IntFunction<T> element) {
        return IntStream.range(0, count).mapToObj(element).toList();
    }

    static String joined(int count, IntFunction<String> piece) {
        return String.join("", listOf(count, piece));
    }

    /** Keywords of 250 letters that do not compress. */
    static List<String> longKeywords(int count) {
        return listOf(count, _ -> HexFormat.of().formatHex(RandomSource.secure().bytes(125)));
    }

    /** The UTF-8 of a text, with a character for each octet. */
    private static String octets(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() {
        for (AutoCloseable client : held) {
            try {
                client.close();
            } catch (Exception failed) {
                System.err.println("attacks: a client did not close: " + failed);
            }
        }
    }
}
