package dev.agora.core.bootstrap;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Suppresses an error that Ratis logs at each start, with a stack trace for every entry. It is harmless: the leader
 * sent the entry before the replica was open, and sends it again. Named by {@code logback.xml}; called by whoever logs.
 */
public final class EarlyEntryFilter extends Filter<ILoggingEvent> {
    private static final String RATIS = "org.apache.ratis.";
    private static final String NOT_OPEN_YET = RATIS + "protocol.exceptions.ServerNotReadyException";

    /** Made by logback. */
    public EarlyEntryFilter() {}

    @Override
    public FilterReply decide(ILoggingEvent event) {
        IThrowableProxy cause = event.getThrowableProxy();
        boolean isEarly = event.getLoggerName().startsWith(RATIS)
                && cause != null
                && cause.getClassName().equals(NOT_OPEN_YET);
        return isEarly ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
