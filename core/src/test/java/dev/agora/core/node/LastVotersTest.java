package dev.agora.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which addresses a node still knows after a restart. */
class LastVotersTest {
    private static final HostPort SELF = new HostPort("10.0.0.1", 7911);
    private static final List<HostPort> VOTERS =
            List.of(new HostPort("2001:db8::2", 7911), SELF, new HostPort("mail3.example.org", 1179));

    @Test
    void remembersTheVotersOnlyAtItsOwnAddress(@TempDir Path data) {
        new LastVoters(data, SELF).keep(VOTERS);

        assertThat(new LastVoters(data, SELF).addresses()).isEqualTo(VOTERS);
        assertThat(new LastVoters(data, VOTERS.getFirst()).addresses()).isEmpty();
    }

    @Test
    void startsWithoutADamagedFile(@TempDir Path data) throws IOException {
        Files.writeString(data.resolve("voters"), "10.0.0.1 7911\n10.0.0.2 99999\n");

        assertThat(new LastVoters(data, SELF).addresses()).isEmpty();
    }
}
