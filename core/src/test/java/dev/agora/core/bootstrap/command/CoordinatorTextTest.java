package dev.agora.core.bootstrap.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agora.core.bootstrap.terminal.Colours;
import org.junit.jupiter.api.Test;

/** The words of {@code agora coordinator}. */
class CoordinatorTextTest {
    private final ObjectMapper json = new ObjectMapper();

    @Test
    void endsEachSentenceOfAPropertyOnce() throws Exception {
        String list = CoordinatorText.list(json.readTree("""
                [{"type": "Hub", "properties": [
                  {"key": "password", "doc": "The password", "secret": true, "localOnly": true},
                  {"key": "token", "doc": "The token.", "secret": true}]}]"""));

        assertThat(list)
                .contains("The password. Never shown. Only in the node's own settings.", "The token. Never shown.");
    }

    @Test
    void saysALimitBelowTheSizeOfFrames() throws Exception {
        String limited = "{\"@type\": \"Hub\", \"works\": true, \"smallLimitBytes\": 100}";
        String unlimited = "{\"@type\": \"Hub\", \"works\": true}";

        assertThat(CoordinatorText.test(json.readTree(limited), Colours.NONE))
                .contains("Hub works", "at most 100 bytes", "up to 262144");
        assertThat(CoordinatorText.test(json.readTree(unlimited), Colours.NONE)).endsWith("published and received\n");
    }
}
