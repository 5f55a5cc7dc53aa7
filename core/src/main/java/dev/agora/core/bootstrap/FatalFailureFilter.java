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
        // These two ask whether warnings are on, and else keep the failure to themselves. Their level still drops the
        // warning.
        boolean isAsked = level == Level.WARN && format == null && failure == null;
        return isAsked
                        && (logger.getName().startsWith("io.netty")
                                || logger.getName().startsWith("org.apache.ratis"))
                ? FilterReply.ACCEPT
                : FilterReply.NEUTRAL;
    }
}
