package dev.agora.core.node.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.admin.web.HealthCheck;
import dev.agora.core.bus.BusHealth;
import dev.agora.core.push.TestMembers;
import dev.agora.core.raft.readiness.Hindrance;
import dev.agora.core.raft.readiness.Readiness;
import dev.agora.spi.CoordinatorHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each fault that a node knows of itself shows in one check, with its remedy. */
final class HealthTest {
    private static final Instant NOW = Instant.parse("2026-12-23T10:00:00Z");

    private List<Hindrance> hindrances = List.of();
    private Optional<String> damage = Optional.empty();
    private Optional<String> logFailure = Optional.empty();
    private Optional<String> dataLoss = Optional.empty();
    private Optional<String> singleCopy = Optional.empty();
    private Optional<String> lag = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private Instant certificateEnds = NOW.plusSeconds(60);
    private CoordinatorHealth coordinator = new CoordinatorHealth.Up(NOW);
    private Optional<String> peerFault = Optional.empty();
    private List<String> otherKeys = List.of();
    private boolean isRestoring;
    private String type = "Nats";

    private final Health health = new Health(
            new Health.Signs(
                    () -> new Readiness(Duration.ZERO, hindrances),
                    () -> damage,
                    () -> logFailure,
                    () -> lag,
                    () -> failure,
                    new TestMembers(7)::view,
                    () -> Optional.of(certificateEnds),
                    () -> new BusHealth(type, coordinator, List.of(), ""),
                    () -> peerFault,
                    () -> otherKeys,
                    () -> isRestoring),
            List.of(new Health.Warning("data", List.of(() -> dataLoss, () -> singleCopy))),
            () -> NOW);

    private static Arguments fault(String check, boolean stopsMail, String words, Consumer<HealthTest> injected) {
        return Arguments.of(check, stopsMail, words, injected);
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                hindered("cluster", Hindrance.Kind.JOINING),
                hindered("majority", Hindrance.Kind.NO_MAJORITY),
                hindered("leader", Hindrance.Kind.CHANGING_LEADERS),
                hindered("space", Hindrance.Kind.NO_SPACE),
                hindered("disk", Hindrance.Kind.STALLED),
                fault("lag", true, "is behind", node -> node.lag = Optional.of("it is behind")),
                fault("store", true, "bad block", node -> node.damage = Optional.of("bad block")),
                fault("store", true, "Input/output", node -> node.logFailure = Optional.of("Input/output error")),
                fault("certificate", true, "agora certificate add", node -> node.certificateEnds = NOW.minusSeconds(1)),
                fault("data", false, "was empty", node -> node.dataLoss = Optional.of("data.path was empty")),
                fault("data", false, "was empty; one disk", node -> {
                    node.dataLoss = Optional.of("data.path was empty");
                    node.singleCopy = Optional.of("one disk has the mail");
                }),
                fault("replica", false, "votes no more", node -> node.failure = Optional.of("an entry is unknown")),
                fault("restore", false, "agora restore --abandon", node -> node.isRestoring = true),
                fault(
                        "coordinator",
                        false,
                        "the coordinator Nats is down: no server answers; notifications go from node to node",
                        node -> node.coordinator = new CoordinatorHealth.Down("no server answers", NOW)),
                fault("peers", false, "RPC fails", node -> node.peerFault = Optional.of("node RPC fails")),
                fault("majority", true, "why", node -> {
                    node.hindrances = List.of(new Hindrance(Hindrance.Kind.NO_MAJORITY, "why", Duration.ZERO));
                    node.peerFault = Optional.of("node RPC fails");
                }),
                fault("key", false, "at 192.0.2.9:7911", node -> node.otherKeys = List.of("192.0.2.9:7911")));
    }

    private static Arguments hindered(String check, Hindrance.Kind kind) {
        return fault(check, true, "why", node -> node.hindrances = List.of(new Hindrance(kind, "why", Duration.ZERO)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void namesEachFaultOnce(String check, boolean stopsMail, String words, Consumer<HealthTest> injected) {
        injected.accept(this);

        assertThat(health.get())
                .filteredOn(each -> each.trouble().isPresent())
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.name()).isEqualTo(check);
                    assertThat(found.isNeeded()).isEqualTo(stopsMail);
                    assertThat(found.trouble().orElseThrow()).contains(words);
                });
    }

    /** A broker that is down, or a certificate that ends next week, troubles all nodes and stops no mail. */
    @Test
    void countsNodesOnTheDashboardByNeededChecksAlone() throws IOException {
        String dashboard = Files.readString(Path.of("..", "distribution", "src", "main", "grafana", "agora.json"));
        String needed = health.get().stream()
                .filter(HealthCheck::isNeeded)
                .map(HealthCheck::name)
                .collect(Collectors.joining("|"));

        assertThat(dashboard.lines().filter(line -> line.contains("agora_healthy")))
                .singleElement()
                .asString()
                .contains("check=~\\\"" + needed + "\\\"");
    }

    @Test
    void findsNoFaultInTheChoiceToHaveNoCoordinator() {
        type = "Disabled";
        coordinator = new CoordinatorHealth.Degraded("disabled by setting", NOW);

        assertThat(health.get()).extracting(HealthCheck::trouble).allMatch(Optional::isEmpty);
    }

    @Test
    void findsNothingWhenAllIsWell() {
        assertThat(health.get()).extracting(HealthCheck::trouble).allMatch(Optional::isEmpty);
    }
}
