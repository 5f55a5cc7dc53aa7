package dev.agora.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.joran.spi.JoranException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** No logged value passes for an entry of the log, in the layout that a node uses. */
class LogTextTest {
    @Test
    void keepsAValueWithLineBreaksInItsLine() throws JoranException {
        String text = logged("CN=a\n<3>forged\r\u001b[2J\u2028\tb", null);

        assertThat(text).endsWith(": got CN=a\\n<3>forged\\r\\u001b[2J\\u2028\tb\n");
    }

    @Test
    void indentsEachLineOfAStackTrace() throws JoranException {
        Exception failure = new IllegalStateException("a\n<3>forged", new IOException("b\r<3>forged"));

        List<String> lines = logged("it", failure).lines().toList();

        assertThat(lines.getFirst()).endsWith(": got it");
        assertThat(lines.subList(1, lines.size()))
                .allMatch(line -> line.startsWith("\t"))
                .containsOnlyOnce("\tjava.lang.IllegalStateException: a")
                .anyMatch(line -> line.startsWith("\tCaused by: java.io.IOException: b"))
                .anyMatch(line -> line.startsWith("\t\tat " + LogTextTest.class.getName()));
    }

    private static String logged(String value, @Nullable Throwable failure) throws JoranException {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(LogTextTest.class.getResource("/logback.xml"));
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        var appender = (StandardError) root.getAppender("text");
        LoggingEvent event = new LoggingEvent("", root, Level.WARN, "got {}", failure, new Object[] {value});
        return new String(appender.encoder().encode(event), StandardCharsets.UTF_8);
    }
}
