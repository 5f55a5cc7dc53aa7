package dev.agora.core.wire.http;

import java.nio.ByteBuffer;

/** Takes the body of a request. Called on the connection's serial thread, so it may block; the client waits meanwhile. */
public interface HttpBody {
    /** Drops what comes: the answer was given already. */
    HttpBody IGNORED = unread(() -> {});

    /** Drops what comes; {@code answer} is given once all has come. */
    static HttpBody unread(Runnable answer) {
        return new HttpBody() {
            @Override
            public void data(ByteBuffer piece) {
                // It says nothing that matters.
            }

            @Override
            public void end() {
                answer.run();
            }
        };
    }

    /** The next bytes, which are valid until this returns. */
    void data(ByteBuffer piece);

    /** The body is whole: answer, or begin a stream. */
    void end();

    /** There will be no {@link #end}: the answer was given early, or the connection closed. Called once at most. */
    default void aborted() {}
}
