package dev.agora.core.bus;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import dev.agora.core.bus.engine.ReceiveEffect;
import dev.agora.core.bus.engine.ReceiveEvent;
import dev.agora.core.membership.Member;
import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.rpc.RpcException;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.SoleTask;
import dev.agora.core.wireformat.bus.HelloAnswerRecord;
import dev.agora.core.wireformat.bus.HelloRequestRecord;
import dev.agora.core.wireformat.event.FetchAnswerRecord;
import dev.agora.core.wireformat.event.FetchRequestRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes and serves the bus's two node RPCs. A hello exchanges boot ids and positions; a fetch asks the origin or any
 * peer for missing frames. State confined to the bus lane.
 */
final class NodeCalls {
    /** Node call that asks for frames. */
    static final String FETCH = "bus-fetch";

    /** Node call that tells the caller's place and asks for the other's. */
    static final String HELLO = "bus-hello";

    private static final Logger log = LoggerFactory.getLogger(NodeCalls.class);
    private static final long ANSWER_BYTES = 1L << 20;
    private static final long ANSWER_LIMIT_SECONDS = 5;
    /** How long a fetch stays open. The engine asks the next node much sooner, and still takes a late answer. */
    private static final int FETCH_HEARTBEATS = 10;
    /** Served calls that wait for the lane at most. */
    private static final int MAX_WAITING = 256;

    private final BusParts parts;
    private final NodeRpc rpc;
    private final Publisher publisher;
    private final Epoch epoch;
    private final BooleanSupplier isUp;
    private final Receiver receiver;
    private final Set<NodeId> telling = new HashSet<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final SoleTask tells;
    private final SoleTask tellsDeaf;

    /** Serves the calls, so it must be made before the node RPC server starts. */
    NodeCalls(
            BusParts parts,
            NodeRpc rpc,
            Publisher publisher,
            Epoch epoch,
            BooleanSupplier isUp,
            List<BusListener> listeners) {
        this.parts = parts;
        this.rpc = rpc;
        this.publisher = publisher;
        this.epoch = epoch;
        this.isUp = isUp;
        this.tells = new SoleTask(parts.lane(), () -> tell(_ -> true));
        this.tellsDeaf = new SoleTask(parts.lane(), () -> tell(this::isDeaf));
        this.receiver = new Receiver(parts, listeners, this);
        rpc.serveAsync(FETCH, (_, bytes) -> onLane(() -> frames(parse(FetchRequestRecord.parser(), bytes))));
        rpc.serveAsync(
                HELLO, (caller, bytes) -> onLane(() -> welcome(caller, parse(HelloRequestRecord.parser(), bytes))));
    }

    Receiver receiver() {
        return receiver;
    }

    /** Sends a hello; its outcome goes to the receiver as an event. */
    void hello(ReceiveEffect.Hello hello) {
        NodeId node = hello.node();
        hello(node, greeting(hello.random(), isUrgent()))
                .whenComplete((answer, failure) -> parts.lane().execute(() -> {
                    if (failure != null) {
                        receiver.step(new ReceiveEvent.HelloFailed(node, hello.random(), words(failure)));
                        return;
                    }
                    epoch.seenElsewhere(answer.getEpochOfCaller());
                    BootId boot = new BootId(answer.getBootHigh(), answer.getBootLow());
                    receiver.step(new ReceiveEvent.HelloAnswered(
                            node, answer.getRandom(), boot, answer.getEpoch(), answer.getPosition()));
                }));
    }

    /** Asks for frames; the outcome goes to the receiver as an event. */
    void fetch(ReceiveEffect.Fetch fetch) {
        FetchRequestRecord request = FetchRequestRecord.newBuilder()
                .setOrigin(fetch.origin().value())
                .setBootHigh(fetch.boot().high())
                .setBootLow(fetch.boot().low())
                .setFrom(fetch.from())
                .setTo(fetch.to())
                .build();
        Duration limit = parts.settings().heartbeat().multipliedBy(FETCH_HEARTBEATS);
        call(fetch.asked(), FETCH, request, limit)
                .thenApply(bytes -> parse(FetchAnswerRecord.parser(), bytes))
                .whenComplete((answer, failure) -> parts.lane()
                        .execute(() -> receiver.step(
                                failure == null
                                        ? fetched(fetch, answer)
                                        : new ReceiveEvent.FetchFailed(fetch, words(failure)))));
    }

    /** Ends in an event whatever comes: the engine does not ask that node again before. */
    private ReceiveEvent fetched(ReceiveEffect.Fetch fetch, FetchAnswerRecord answer) {
        try {
            return new ReceiveEvent.Fetched(
                    fetch,
                    answer.getFramesList().stream()
                            .map(ByteString::toByteArray)
                            .map(receiver::open)
                            .flatMap(Optional::stream)
                            .toList());
        } catch (RuntimeException fault) {
            log.error("bus: frames that node {} sent cannot be opened", fetch.asked(), fault);
            return new ReceiveEvent.FetchFailed(fetch, words(fault));
        }
    }

    private CompletionStage<HelloAnswerRecord> hello(NodeId node, HelloRequestRecord request) {
        return call(node, HELLO, request, parts.settings().heartbeat()).thenApply(bytes -> {
            HelloAnswerRecord answer = parse(HelloAnswerRecord.parser(), bytes);
            requireNotNegative(answer.getEpoch(), answer.getPosition(), answer.getEpochOfCaller());
            return answer;
        });
    }

    /** A call that cannot even be made has failed like one that is not answered. */
    private CompletionStage<byte[]> call(NodeId node, String method, MessageLite request, Duration limit) {
        try {
            return rpc.call(node, method, request.toByteArray(), limit);
        } catch (RuntimeException fault) {
            log.debug("bus: call {} of node {} cannot be made", method, node, fault);
            return CompletableFuture.failedFuture(fault);
        }
    }

    /** Tells all peers this node's place soon; more calls before that are one. */
    void planTell() {
        tells.plan();
    }

    /** The same for the peers whose own coordinator is faulty, since no frame may reach them. Called for each frame. */
    void planTellDeaf() {
        for (Member member : parts.membership().view().members()) {
            if (isDeaf(member)) {
                tellsDeaf.plan();
                return;
            }
        }
    }

    private boolean isDeaf(Member member) {
        return member.metadata().coordinator().isFault()
                && member.state().isLive()
                && !member.id().equals(parts.settings().node());
    }

    /** Asks the live peers which epoch they saw of this node id; ends within a heartbeat. */
    CompletableFuture<Long> epochReported() {
        HelloRequestRecord request = greeting().setRandom(1).build();
        List<CompletableFuture<Long>> answers = new ArrayList<>();
        for (Member member : parts.membership().view().livePeers()) {
            answers.add(hello(member.id(), request)
                    .thenApply(HelloAnswerRecord::getEpochOfCaller)
                    .toCompletableFuture()
                    .copy()
                    .completeOnTimeout(0L, parts.settings().heartbeat().toNanos(), TimeUnit.NANOSECONDS)
                    .exceptionally(failure -> {
                        log.debug("bus: node {} does not tell the epoch of this node id", member.id(), failure);
                        return 0L;
                    }));
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream()
                        .mapToLong(CompletableFuture::join)
                        .max()
                        .orElse(0));
    }

    private void tell(Predicate<Member> whom) {
        long last = publisher.last();
        HelloRequestRecord request = greeting(0, true);
        for (Member member : parts.membership().view().livePeers()) {
            NodeId node = member.id();
            if (whom.test(member) && telling.add(node)) {
                hello(node, request)
                        .whenComplete((answer, failure) -> parts.lane().execute(() -> told(node, last, failure)));
            }
        }
    }

    private void told(NodeId node, long last, @Nullable Throwable failure) {
        telling.remove(node);
        if (failure != null || publisher.last() <= last) {
            return;
        }
        if (isUrgent()) {
            planTell();
        } else {
            planTellDeaf();
        }
    }

    private HelloAnswerRecord welcome(NodeId caller, HelloRequestRecord request) {
        requireNotNegative(request.getEpoch(), request.getPosition());
        BootId boot = new BootId(request.getBootHigh(), request.getBootLow());
        receiver.step(new ReceiveEvent.Told(caller, boot, request.getPosition(), request.getUrgent()));
        BootId own = parts.settings().boot();
        return HelloAnswerRecord.newBuilder()
                .setRandom(request.getRandom())
                .setBootHigh(own.high())
                .setBootLow(own.low())
                .setEpoch(epoch.present())
                .setPosition(publisher.last())
                .setEpochOfCaller(receiver.epochBeside(caller, boot))
                .build();
    }

    private FetchAnswerRecord frames(FetchRequestRecord request) {
        NodeId origin = new NodeId(request.getOrigin());
        BootId boot = new BootId(request.getBootHigh(), request.getBootLow());
        List<byte[]> frames = List.of();
        if (!origin.equals(parts.settings().node())) {
            frames = receiver.ring(origin, boot, request.getFrom(), request.getTo(), ANSWER_BYTES);
        } else if (boot.equals(parts.settings().boot())) {
            frames = publisher.frames(request.getFrom(), request.getTo(), ANSWER_BYTES);
        }
        return FetchAnswerRecord.newBuilder()
                .addAllFrames(
                        frames.stream().map(UnsafeByteOperations::unsafeWrap).toList())
                .build();
    }

    /** A hello that tells this node's epoch and position. */
    private HelloRequestRecord greeting(long random, boolean isUrgent) {
        return greeting()
                .setRandom(random)
                .setEpoch(epoch.present())
                .setPosition(publisher.last())
                .setUrgent(isUrgent)
                .build();
    }

    /** A hello that names only this start; for all threads. */
    private HelloRequestRecord.Builder greeting() {
        BootId own = parts.settings().boot();
        return HelloRequestRecord.newBuilder().setBootHigh(own.high()).setBootLow(own.low());
    }

    private boolean isUrgent() {
        return publisher.last() > 0 && (!isUp.getAsBoolean() || publisher.isFailing());
    }

    /** Fails when the lane is held up: too many calls wait for it, or this one has waited too long. */
    private CompletionStage<byte[]> onLane(Supplier<MessageLite> work) {
        if (waiting.incrementAndGet() > MAX_WAITING) {
            waiting.decrementAndGet();
            throw new RpcException(RpcException.Kind.NOT_SENT, MAX_WAITING + " calls wait for the bus already", null);
        }
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        parts.lane().execute(() -> {
            waiting.decrementAndGet();
            try {
                result.complete(work.get().toByteArray());
            } catch (RuntimeException failure) {
                result.completeExceptionally(new RpcException(RpcException.Kind.FAILED, words(failure), failure));
            }
        });
        return result.orTimeout(ANSWER_LIMIT_SECONDS, TimeUnit.SECONDS);
    }

    private static <T> T parse(Parser<T> parser, byte[] bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalArgumentException("malformed bus message of " + bytes.length + " bytes", malformed);
        }
    }

    private static void requireNotNegative(long... numbers) {
        if (LongStream.of(numbers).anyMatch(number -> number < 0)) {
            throw new IllegalArgumentException(
                    "epochs and positions must not be negative, were " + Arrays.toString(numbers));
        }
    }

    private static String words(Throwable failure) {
        Throwable cause = Causes.unwrapped(failure);
        String message = cause.getMessage();
        return message == null ? cause.getClass().getSimpleName() : message;
    }
}
