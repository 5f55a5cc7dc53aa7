package dev.agora.core.bootstrap.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agora.core.bootstrap.terminal.Colours;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

/** The first lines of the status. */
class StatusSummaryTest {
    private static final String UP =
            "\"coordinator\":{\"type\":\"Nats\",\"state\":\"up\",\"since\":\"2026-12-17T08:00:00Z\"}";
    private static final String DOWN =
            "\"coordinator\":{\"type\":\"Nats\",\"state\":\"down\",\"since\":\"2026-12-16T23:59:00Z\",\"reason\":\"x\"}";

    private static JsonNode status(String mail, String more) throws JsonProcessingException {
        return new ObjectMapper().readTree("{\"time\":\"2026-12-17T15:10:00Z\",\"mail\":{" + mail + "}," + more + "}");
    }

    private static String text(JsonNode status) {
        return StatusSummary.of(status, ZoneOffset.UTC, Colours.NONE);
    }

    @Test
    void saysThatAllIsWellAndWhatOneMoreLossMeans() throws JsonProcessingException {
        JsonNode status = status(
                "\"taken\":true,\"since\":\"2026-12-17T14:02:00Z\",\"causes\":[]",
                "\"reads\":\"up to date\",\"leader\":2,\"voters\":[1,2,3],\"quorum\":{\"live\":3,\"needed\":2,\"spare\":1},"
                        + UP);

        assertThat(text(status)).isEqualTo("""
                Mail: OK. Notifications: OK.
                Node 2 leads. 3 of 3 voters live, 2 are needed: one more may fail.
                """);
        assertThat(StatusSummary.takesMail(status)).isTrue();
    }

    @Test
    void callsNoCoordinatorDegradedThatIsNotWanted() throws JsonProcessingException {
        JsonNode status =
                status("\"taken\":true,\"causes\":[]", "\"coordinator\":{\"type\":\"Disabled\",\"state\":\"off\"}");

        assertThat(text(status)).startsWith("Mail: OK. Notifications: by node calls, for no coordinator is set.");
    }

    @Test
    void saysSinceWhenAndWhyMailIsRefused() throws JsonProcessingException {
        JsonNode status = status(
                "\"taken\":false,\"since\":\"2026-12-17T14:02:00Z\",\"causes\":[{\"kind\":\"no-majority\","
                        + "\"reason\":\"no majority of the voters 1, 2, 3 is in sight; missing: 2, 3\"}]",
                "\"reads\":\"may be old\",\"leader\":null,\"voters\":[1,2,3],\"quorum\":{\"live\":1,\"needed\":2,\"spare\":0},"
                        + DOWN);

        assertThat(text(status)).isEqualTo("""
                Mail: refused since 14:02: no majority of the voters 1, 2, 3 is in sight; missing: 2, 3. \
                Notifications: by node calls, Nats is down since 2026-12-16 23:59.
                Mail that is read here may be old, as of 14:02.
                No node leads. 1 of 3 voters live, 2 are needed.
                """);
        assertThat(StatusSummary.takesMail(status)).isFalse();
    }

    @Test
    void saysWhomAJoiningNodeWaitsFor() throws JsonProcessingException {
        JsonNode status = status(
                "\"taken\":false,\"since\":\"2026-12-17T14:02:00Z\",\"causes\":[{\"kind\":\"joining\",\"reason\":\"waits for node 2\"}]",
                "\"reads\":\"\",\"leader\":null,\"voters\":[]," + UP);

        assertThat(text(status)).isEqualTo("""
                Mail: not taken yet, joining since 14:02: waits for node 2. Notifications: OK.
                No node leads. This node is in no cluster yet.
                """);
    }

    @Test
    void saysThatANodeWhichTakesMailIsNotReadyForClients() throws JsonProcessingException {
        JsonNode status = status("\"taken\":true", UP + """
                ,"node":1,"troubles":[
                {"node":1,"kind":"certificate","stopsMail":true},
                {"node":1,"kind":"clock","stopsMail":false},
                {"node":2,"kind":"store","stopsMail":true}]
                """);

        assertThat(text(status))
                .startsWith("Mail: OK. But this node is not ready for clients (certificate). Notifications: OK.");
    }

    @Test
    void saysInTheFirstLineThatAListenerIsTroubled() throws JsonProcessingException {
        JsonNode status = status("\"taken\":true", UP + """
                ,"node":1,"troubles":[{"node":1,"kind":"listener","stopsMail":false}]
                """);

        assertThat(text(status)).startsWith("Mail: OK. But some clients may not get in, see below. Notifications: OK.");
    }
}
