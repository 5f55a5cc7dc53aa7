package dev.agora.core.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.DeliveryService.Recipient;
import dev.agora.core.mail.Spool;
import dev.agora.core.model.AccountId;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.spi.Reading;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What Prometheus reads of a node. */
class NodeMetricsTest {
    /** A sample of the text format: name, labels, value. */
    private static final Pattern SAMPLE = Pattern.compile(
            "[a-z0-9_]+(\\{[a-z]+=\"[^\"]*\"(,[a-z]+=\"[^\"]*\")*})? (-?[0-9.]+(E-?[0-9]+)?|NaN|\\+Inf)");

    private final SampleNode node = new SampleNode();
    private final NodeMetrics metrics = NodeMetrics.start(node.sources());

    @AfterEach
    void close() {
        metrics.close();
    }

    @Test
    void writesNothingButSamplesAndComments() {
        assertThat(metrics.scrape().lines())
                .filteredOn(line -> !line.startsWith("# HELP ") && !line.startsWith("# TYPE "))
                .hasSizeGreaterThan(Metric.values().length)
                .allMatch(SAMPLE.asMatchPredicate());
    }

    /** Two rules of {@code promtool check metrics}. */
    @Test
    void namesNoMetricAfterATypeOrAnAbbreviatedUnit() {
        assertThat(metrics.scrape()
                        .lines()
                        .filter(line -> line.startsWith("# TYPE "))
                        .map(line -> line.split(" ", -1)[2]))
                .contains("process_cpu_seconds_total")
                .noneMatch(name -> name.matches(".*_(counter|gauge|histogram|summary|ns|us|ms|kb|mb)(_.*)?"));
    }

    @ParameterizedTest
    @EnumSource
    void hasEachMetricOfTheTable(Metric metric) {
        String sample = metric.id()
                + switch (metric.kind()) {
                    case COUNTER, GAUGE -> "";
                    case HISTOGRAM -> "_bucket";
                };
        String label = metric.kind() == Metric.Kind.HISTOGRAM ? "le" : metric.label();

        String text = metrics.scrape();

        assertThat(text.lines())
                .contains("# TYPE " + metric.id() + " " + metric.kind().name().toLowerCase(Locale.ROOT))
                .anyMatch(line -> line.startsWith(label.isEmpty() ? sample + " " : sample + "{" + label + "=\""));
    }

    @Test
    void countsMailThatIsTurnedAwayBeforeItsText() {
        var _ = node.deliveries.noSpace();
        var _ = node.deliveries.resolve("nobody@example.org");
        var _ = node.deliveries.resolve("ann@example.org");

        assertThat(metrics.scrape().lines())
                .contains(
                        "agora_deliveries_total{outcome=\"refused\"} 1.0",
                        "agora_deliveries_total{outcome=\"no_such_user\"} 1.0",
                        "agora_deliveries_total{outcome=\"unavailable\"} 1.0");
    }

    @Test
    void readsWhatThePartsCount() {
        var _ = metrics.scrape();
        try (Spool message = new Spool(() -> Path.of("unused"))) {
            var _ = node.deliveries.deliver(
                    "", List.of(new Recipient("a@b.c", new AccountId(1), "", Optional.empty())), message);
        }
        node.logins.count(new LoginOutcome.Denied());
        node.pushes.failed().increment();

        assertThat(metrics.scrape().lines())
                .contains(
                        "agora_deliveries_total{outcome=\"unavailable\"} 1.0",
                        "agora_delivery_seconds_count 1",
                        "agora_logins_total{outcome=\"denied\"} 1.0",
                        "agora_pushes_total{outcome=\"failed\"} 1.0",
                        "agora_sessions{protocol=\"imap\"} 12.0",
                        "agora_healthy{check=\"space\"} 0.0",
                        "agora_mail_bytes 5000.0",
                        "agora_members{state=\"down\"} 1.0",
                        "agora_raft_role{state=\"leader\"} 1.0",
                        "agora_raft_lag_entries{node=\"2\"} 30.0",
                        "agora_raft_spare_voters 0.0",
                        "agora_bus_repaired_frames_total 7.0",
                        "agora_bus_lag_frames{node=\"2\"} 6.0",
                        "agora_gossip_datagrams_total{outcome=\"refused\"} 1.0");
    }

    @Test
    void tellsOfTheProcessToo() {
        assertThat(metrics.scrape())
                .contains("process_start_time_seconds ", "jvm_memory_used_bytes{", "jvm_threads_live_threads ");
    }

    @Test
    void showsTheCoordinatorsReadingsAndForgetsThoseThatWent() {
        assertThat(metrics.scrape().lines())
                .contains(
                        "agora_coordinator_counted_total{name=\"opened_links\"} 2.0",
                        "agora_coordinator_level{name=\"lag_records\"} 9.0");

        node.readings = List.of(Reading.counter("lag_records", 4));

        assertThat(metrics.scrape().lines())
                .filteredOn(line -> line.startsWith("agora_coordinator_") && line.contains("{name="))
                .containsExactly("agora_coordinator_counted_total{name=\"lag_records\"} 4.0");
    }
}
