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
        // SLF4J also takes a failure as the last argument.
        Object last = arguments == null || arguments.length == 0 ? failure : arguments[arguments.length - 1];
        if (last instanceof Throwable logged) {
            FatalFailures.endOn(logged);
        }
        return FilterReply.NEUTRAL;
    }
}
