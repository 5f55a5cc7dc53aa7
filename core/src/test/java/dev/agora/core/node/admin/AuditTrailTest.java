package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminMethod;
import dev.agora.core.crypto.KeyFingerprint;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.NodeId;
import dev.agora.spi.tck.LogLines;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The record of changes over a real store. */
final class AuditTrailTest {
    private static final Instant NOW = Instant.parse("2026-12-23T10:00:00Z");
    private static final ObjectNode NOTHING = JsonNodeFactory.instance.objectNode();

    private SingleNodeMail node;
    private AuditTrail trail;
    private Instant now = NOW;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        trail = new AuditTrail(node.counted, node.writer, new NodeId(7), () -> now);
    }

    @AfterEach
    void stop() {
        trail.close();
        node.close();
    }

    private JsonNode rows(int count) {
        await().until(() -> trail.get(NOTHING).size() == count);
        return trail.get(NOTHING);
    }

    @Test
    void tellsWhoChangedWhatAndWhatWasRefusedTheNewestFirst() {
        ObjectNode role = NOTHING.deepCopy().put("address", "vera@example.org").put("role", "viewer");
        trail.called("ada@example.org", "x:Account/setRole", role, Optional.empty());
        trail.called("the command line", "x:Account/delete", role, Optional.of("there is no such account"));

        JsonNode rows = rows(2);
        assertThat(rows.path(1).path("deed").asText()).isEqualTo("gave vera@example.org the role viewer");
        assertThat(rows.path(1).path("who").asText()).isEqualTo("ada@example.org");
        assertThat(rows.path(1).path("at").asText()).isEqualTo(NOW.toString());
        assertThat(rows.path(1).has("refusal")).isFalse();
        assertThat(rows.path(0).path("refusal").asText()).isEqualTo("there is no such account");
        assertThat(rows.path(0).path("node").asInt()).isEqualTo(7);
    }

    @Test
    void keepsNoSecretAndNothingOfWhoOnlyLooks() {
        ObjectNode password =
                NOTHING.deepCopy().put("address", "ada@example.org").put("password", "hidden words");
        trail.called("ada@example.org", "x:Cluster/get", NOTHING, Optional.empty());
        trail.called("ada@example.org", "x:Account/setPassword", password, Optional.empty());

        assertThat(rows(1).toString())
                .contains("set the password of ada@example.org")
                .doesNotContain("hidden words");
    }

    @Test
    void letsNoArgumentForgeALine() {
        String forged = "x\nINFO bob deleted\u001b[2J";

        try (LogLines log = new LogLines(AuditTrail.class.getName())) {
            trail.called("ada", "x:Account/disable", NOTHING.deepCopy().put("address", forged), Optional.of(forged));

            assertThat(log.all())
                    .containsExactly("INFO ada disabled x?INFO bob deleted?[2J; refused: x?INFO bob deleted?[2J");
        }
        assertThat(rows(1).at("/0/deed").asText()).isEqualTo("disabled x?INFO bob deleted?[2J");
    }

    @Test
    void filesRecordsByTheRightTimeOnceTheClockIsMended() {
        now = NOW.plus(Duration.ofDays(3650));
        trail.called("ahead", "x:Account/disable", NOTHING, Optional.empty());
        now = NOW;
        trail.called("mended", "x:Account/disable", NOTHING, Optional.empty());

        assertThat(rows(2).findValuesAsText("who")).containsExactly("ahead", "mended");
    }

    @Test
    void forgetsTheOldest() {
        for (int change = 0; change < 1103; change++) {
            ObjectNode one = NOTHING.deepCopy().put("address", "192.0.2." + change);
            trail.called("ada@example.org", "x:BlockedAddress/unblock", one, Optional.empty());
        }

        await().atMost(Duration.ofMinutes(2))
                .until(() -> node.store
                        .read(reads -> reads.setting("Audit/%013d-7".formatted(NOW.toEpochMilli() + 1102)))
                        .isPresent());
        assertThat(node.counted.takeScans()).as("looks for old records").isLessThan(15);
        int kept = node.store.read(reads -> reads.settings("Audit/").size());
        assertThat(kept).isEqualTo(1002);
        assertThat(trail.get(NOTHING))
                .hasSize(1000)
                .first()
                .satisfies(row -> assertThat(row.path("deed").asText()).contains("192.0.2.1102"));
    }

    @Test
    void namesTheNodesThatAKeyChangeShutOut() {
        ObjectNode arguments = NOTHING.deepCopy().put("fingerprint", "3f9a11c2");
        arguments.putArray("except").add("412").add("7");

        assertThat(AdminMethod.of("x:ClusterKey/use").flatMap(method -> method.deed(arguments)))
                .contains("had all nodes use the cluster key 3f9a11c2, except 412, 7");
    }

    @Test
    void namesTheAccountThatLosesAnAlias() {
        ObjectNode arguments = NOTHING.deepCopy()
                .put("address", "bob@x")
                .put("alias", "info@x")
                .put("present", true)
                .put("from", "ann@x");

        assertThat(AdminMethod.of("x:Account/setAlias").flatMap(method -> method.deed(arguments)))
                .contains("added the alias info@x of bob@x, taken from ann@x");
    }

    @Test
    void keepsNoKeyThatWasGivenAsItsFingerprint() {
        String key = "the cluster key itself";
        Optional<String> refusal = Optional.ofNullable(
                catchThrowable(() -> KeyFingerprint.parse(key)).getMessage());

        trail.called("ada", "x:ClusterKey/use", NOTHING.deepCopy().put("fingerprint", key), refusal);

        assertThat(rows(1).toString()).contains("names no key").doesNotContain(key);
    }

    @Test
    void showsARecordThatWaitsForAMajority() {
        node.log.hasMajority = false;

        trail.called(
                "ada", "x:BlockedAddress/unblock", NOTHING.deepCopy().put("address", "192.0.2.1"), Optional.empty());

        assertThat(rows(1).at("/0/deed").asText()).contains("192.0.2.1");
    }
}
