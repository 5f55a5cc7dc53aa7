package dev.agora.core.wire.http;

import dev.agora.core.runtime.Turns;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses requests with Netty's decoder in strict mode, which refuses any request that two servers could read
 * differently. Confined to its connection.
 */
final class HttpReader implements AutoCloseable {
    /** An ordinary read has no more. */
    private static final int FEW_CHUNKS = 32;

    private static final int LONGEST_LINE = 8 * 1024;
    private static final int MOST_HEADER_OCTETS = 32 * 1024;

    /** A field of five octets takes two hundred in memory. */
    private static final int MOST_FIELDS = 100;

    private static final int MOST_PARAMETERS = 32;
    private static final int PIECE_OCTETS = 64 * 1024;
    private static final Pattern ABSOLUTE_FORM = Pattern.compile("(?i)https?://([^/?#@]+)(/.*)");

    private final Decoder parser = new Decoder(new HttpDecoderConfig()
            .setMaxInitialLineLength(LONGEST_LINE)
            .setMaxHeaderSize(MOST_HEADER_OCTETS)
            .setMaxChunkSize(PIECE_OCTETS)
            .setStrictLineParsing(true)
            .setUseRfc9112TransferEncoding(true)
            .setAllowDuplicateContentLengths(false));
    private final EmbeddedChannel decoder = new EmbeddedChannel(parser);

    /** Receives the head and the body of each request. */
    interface Taker {
        /** Whether to go on. */
        boolean isOpen();

        /** A request begins. */
        void head(HttpRequest request, boolean isOldClient);

        /** The next piece of its body, valid until this returns. */
        void data(ByteBuffer piece);

        /** It is whole. */
        void end();

        /** This is no request; what follows cannot be read. */
        void malformed(String text);

        /** The same, but any page can make a browser send it, so the client is not to blame. */
        void unacceptable(int status, String text);
    }

    /** Reads bytes and hands on what they make. */
    void read(ByteBuffer bytes, Taker taker) {
        decoder.writeInbound(Unpooled.wrappedBuffer(bytes));
        boolean hasEndedOne = false;
        int taken = 0;
        while (taker.isOpen()) {
            if (decoder.inboundMessages().isEmpty() && parser.resumes()) {
                decoder.writeInbound(Unpooled.EMPTY_BUFFER);
            }
            HttpObject next = decoder.readInbound();
            if (next == null) {
                return;
            }
            try {
                // One read can hold thousands of requests or chunks, and they need no login.
                if ((hasEndedOne && next instanceof HttpMessage) || ++taken > FEW_CHUNKS) {
                    Turns.takeFor("strangers");
                    Turns.next();
                }
                hasEndedOne |= next instanceof LastHttpContent;
                take(next, taker);
            } finally {
                ReferenceCountUtil.release(next);
            }
        }
    }

    private static void take(HttpObject next, Taker taker) {
        DecoderResult result = next.decoderResult();
        if (result.isFailure()) {
            if (result.cause() instanceof TooLongFrameException) {
                taker.unacceptable(431, "the head of the request is too long");
            } else {
                taker.malformed("this is no request");
            }
            return;
        }
        if (next instanceof io.netty.handler.codec.http.HttpRequest head) {
            head(head, taker);
        }
        if (next instanceof HttpContent content && taker.isOpen()) {
            if (content.content().isReadable()) {
                taker.data(content.content().nioBuffer());
            }
            if (next instanceof LastHttpContent) {
                taker.end();
            }
        }
    }

    private static void head(io.netty.handler.codec.http.HttpRequest head, Taker taker) {
        boolean isOldClient = head.protocolVersion().compareTo(HttpVersion.HTTP_1_1) < 0;
        SortedMap<String, List<String>> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        head.headers()
                .forEach(field -> fields.computeIfAbsent(field.getKey(), _ -> new ArrayList<>())
                        .add(field.getValue()));
        if (!isOldClient && fields.getOrDefault("Host", List.of()).size() != 1) {
            taker.malformed("a request has one Host field");
            return;
        }
        List<String> codings = fields.getOrDefault("Transfer-Encoding", List.of());
        if (!codings.isEmpty() && !(codings.size() == 1 && codings.getFirst().equalsIgnoreCase("chunked"))) {
            taker.malformed("a body is chunked, or has a Content-Length");
            return;
        }
        String uri = head.uri();
        Matcher absolute = ABSOLUTE_FORM.matcher(uri);
        if (absolute.matches()) { // RFC 9112 §3.2.2
            fields.put("Host", List.of(absolute.group(1)));
            uri = absolute.group(2);
        }
        QueryStringDecoder target = new QueryStringDecoder(uri, StandardCharsets.UTF_8, true, MOST_PARAMETERS);
        Map<String, String> query = new HashMap<>();
        try {
            target.parameters().forEach((name, values) -> query.put(name, String.join(",", values)));
        } catch (IllegalArgumentException malformed) {
            taker.unacceptable(400, "the query is not percent-encoded: " + malformed.getMessage());
            return;
        }
        taker.head(new HttpRequest(head.method().name(), target.rawPath(), query, fields), isOldClient);
    }

    /** About how much memory the longest head so far and the unread bytes hold. Netty's buffer for lines grows by doubling, and never shrinks. */
    int keptOctets() {
        return 3 * parser.longest + parser.unreadOctets();
    }

    @Override
    public void close() {
        decoder.finishAndReleaseAll();
    }

    /** Counts the fields of each request and their octets, with those of its trailer. */
    private static final class Decoder extends HttpRequestDecoder {
        private int fields;
        private int octets;
        private int longest;

        /** Set behind each request until it was taken: as objects, pipelined requests take forty times their octets. */
        private boolean isPaused;

        Decoder(HttpDecoderConfig config) {
            super(config);
        }

        /** Ends the pause; whether bytes have waited for that. */
        boolean resumes() {
            boolean haveWaited = isPaused && actualReadableBytes() > 0;
            isPaused = false;
            return haveWaited;
        }

        int unreadOctets() {
            return internalBuffer().capacity();
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> decoded) throws Exception {
            if (isPaused) {
                return;
            }
            int before = input.readableBytes();
            super.decode(context, input, decoded);
            isPaused = !decoded.isEmpty() && decoded.getLast() instanceof LastHttpContent;
            int body = !decoded.isEmpty() && decoded.getLast() instanceof HttpContent piece
                    ? piece.content().readableBytes()
                    : 0;
            octets = Math.min(LONGEST_LINE + MOST_HEADER_OCTETS, octets + before - input.readableBytes() - body);
            longest = Math.max(longest, octets);
            octets = body > 0 ? 0 : octets; // The lines between chunks do not add up.
        }

        @Override
        protected HttpMessage createMessage(String[] firstLine) throws Exception {
            fields = 0;
            octets = 0;
            return super.createMessage(firstLine);
        }

        /** RFC 9112 §6.3. Netty would read eight octets of body behind the keys of an early draft of WebSocket. */
        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage head) {
            return !head.headers().contains("Content-Length") && !head.headers().contains("Transfer-Encoding");
        }

        @Override
        protected AsciiString splitHeaderName(byte[] line, int start, int length) {
            if (++fields > MOST_FIELDS) {
                throw new TooLongFrameException("a request has at most " + MOST_FIELDS + " fields");
            }
            return super.splitHeaderName(line, start, length);
        }
    }
}
