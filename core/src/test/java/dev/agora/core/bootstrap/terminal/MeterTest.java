package dev.agora.core.bootstrap.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The line of progress, after a minute of work on 100 units. */
class MeterTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"25; 25 %, 0:03:00 left", "100; 100 %, 0:00:00 left", "150; 100 %, 0:00:00 left"})
    void showsTheShareDoneAndTheTimeLeft(long reached, String end) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        AtomicLong nanos = new AtomicLong();
        Meter meter = new Meter(new PrintStream(out, true, StandardCharsets.UTF_8), false, nanos::get, "messages", 100);
        meter.count(120);

        nanos.set(TimeUnit.MINUTES.toNanos(1));
        meter.reached(reached);

        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("120 messages, 2/s, " + end + "\n");
    }
}
