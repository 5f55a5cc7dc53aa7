package dev.agora.core.bootstrap.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

/** The words of {@code cluster verify}. */
class VerifyTextTest {
    private static final String SAME = "{\"node\":1,\"state\":\"same\",\"digests\":{}}";
    private static final String DIFFERENT =
            "{\"node\":2,\"state\":\"different\",\"digests\":{},\"differingTables\":[\"emails\",\"uids\"]}";

    @Test
    void namesTheNodeItsTablesAndTheRemedy() throws Exception {
        assertThat(text("different", SAME, SAME, DIFFERENT))
                .startsWith("The data differs at entry 7: look at node 2.\n")
                .contains("Node 2 differs in these tables: emails, uids.", "move its data.path away");
    }

    @Test
    void advisesNoRemovalWithoutAMajority() throws Exception {
        assertThat(text("different", DIFFERENT, DIFFERENT))
                .contains("No majority agrees")
                .doesNotContain("move its data.path away");
    }

    @Test
    void namesTheNodeThatWasNotChecked() throws Exception {
        assertThat(text("unchecked", SAME, "{\"node\":3,\"state\":\"unchecked\",\"problem\":\"it stops\"}"))
                .startsWith("Not known whether all replicas hold the same data at entry 7: node 3 could not")
                .contains("Node 3 was not checked: it stops.");
    }

    @Test
    void namesTheFileOfABadBlob() throws Exception {
        String rest = "cd".repeat(31);
        String replica = "{\"node\":3,\"state\":\"different\",\"firstBadBlobs\":{\"ab" + rest + "\":\"missing\"}}";

        assertThat(text("different", SAME, replica)).contains("  missing  blobs/ab/" + rest + "\n");
    }

    private static String text(String state, String... replicas) throws Exception {
        return VerifyText.of(new ObjectMapper()
                .readTree(
                        "{\"entry\":7,\"state\":\"" + state + "\",\"replicas\":[" + String.join(",", replicas) + "]}"));
    }
}
