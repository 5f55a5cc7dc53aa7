package dev.agora.core.push;

import java.io.IOException;
import java.io.InputStream;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.ProtocolException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.io.HttpMessageParser;
import org.apache.hc.core5.http.io.SessionInputBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the heads of a push service's answers within bounds, for a user chooses who answers. By itself the library keeps a header of any size, reads interim
 * answers without end, and puts one more layer of TLS on the connection for each 101. One for each connection, used by the thread that posts.
 */
final class AnswerParser implements HttpMessageParser<ClassicHttpResponse> {
    static final Http1Config BOUNDS = Http1Config.custom()
            .setMaxLineLength(8 * 1024)
            .setMaxHeaderCount(64)
            .build();

    private static final int MOST_INTERIM = 8;

    private final DefaultHttpResponseParser parser = new DefaultHttpResponseParser(BOUNDS);
    private int interim;

    @Override
    public @Nullable ClassicHttpResponse parse(SessionInputBuffer buffer, InputStream input)
            throws IOException, HttpException {
        ClassicHttpResponse head = parser.parse(buffer, input);
        if (head == null) {
            return null; // The connection has ended.
        }
        interim = head.getCode() < HttpStatus.SC_SUCCESS ? interim + 1 : 0;
        if (head.getCode() == HttpStatus.SC_SWITCHING_PROTOCOLS) {
            throw new ProtocolException("the service switches protocols, which was not asked for");
        }
        if (interim > MOST_INTERIM) {
            throw new ProtocolException("the service gave more than " + MOST_INTERIM + " interim answers");
        }
        return head;
    }
}
