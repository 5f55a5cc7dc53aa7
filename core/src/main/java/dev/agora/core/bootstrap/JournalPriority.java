package dev.agora.core.bootstrap;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.agora.core.bootstrap.terminal.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Prefixes each log line with its syslog priority, such as {@code <3>} for an error, when the lines go to systemd's
 * journal. {@code journalctl -p err} filters by that prefix. Named by {@code logback.xml}; called by whoever logs.
 * Source: sd-daemon(3), systemd.exec(5) on {@code JOURNAL_STREAM}.
 */
public final class JournalPriority extends ClassicConverter {
    private static final Path ERRORS = Path.of("/proc/self/fd/2");

    private final boolean isJournal;

    /** Made by logback. */
    public JournalPriority() {
        this(Environment.ofProcess().variables(), ERRORS);
    }

    /** For lines that go to {@code errors}. */
    JournalPriority(Map<String, String> variables, Path errors) {
        String stream = variables.get("JOURNAL_STREAM");
        isJournal = stream != null && stream.equals(place(errors));
    }

    /** The variable is inherited, also by processes whose lines go elsewhere. */
    private static String place(Path file) {
        try {
            return Files.getAttribute(file, "unix:dev") + ":" + Files.getAttribute(file, "unix:ino");
        } catch (IOException | UnsupportedOperationException unknown) {
            return "";
        }
    }

    @Override
    public String convert(ILoggingEvent event) {
        if (!isJournal) {
            return "";
        }
        return switch (event.getLevel().toInt()) {
            case Level.ERROR_INT -> "<3>";
            case Level.WARN_INT -> "<4>";
            case Level.INFO_INT -> "<6>";
            default -> "<7>";
        };
    }
}
