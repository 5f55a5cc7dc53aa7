package dev.agora.core.bootstrap;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import dev.agora.core.runtime.FatalFailures;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/** Ends the node when a library has caught one of the {@link FatalFailures} and only logs it. Named by {@code logback.xml}; called by whoever logs. */
public final class FatalFailureFilter extends TurboFilter {
    /** Made by logback. */
    public FatalFailureFilter() {}

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable failure) {
        if (failure != null) {
            FatalFailures.endOn(failure);
        }
        // SLF4J also takes a failure as the last argument.
        if (arguments != null && arguments.length > 0 && arguments[arguments.length - 1] instanceof Throwable last) {
            FatalFailures.endOn(last);
        }
        boolean isOnlyAsked = level == Level.WARN && format == null && failure == null;
        return isOnlyAsked && asksFirst(logger.getName()) ? FilterReply.ACCEPT : FilterReply.NEUTRAL;
    }

    /** These libraries keep a failure to themselves unless they hear that warnings are on. Their level still drops the warning. */
    private static boolean asksFirst(String logger) {
        return logger.startsWith("io.netty") || logger.startsWith("org.apache.ratis");
    }
}
