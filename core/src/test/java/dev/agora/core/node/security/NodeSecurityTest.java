package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.load.ConfigLoader;
import dev.agora.core.config.load.LoadResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a node takes the passwords that it knows without asking the others. */
class NodeSecurityTest {
    @ParameterizedTest
    @CsvSource({"all, true, true", "all, false, false", "verified, true, false"})
    void trustsItsOwnPasswordsOnlyWhenSetToAndOnceItHasOpened(
            String setting, boolean hasOpened, boolean accepts, @TempDir Path folder) {
        List<String> flags = List.of("--reads.logins-when-isolated=" + setting);
        AgoraConfig config = ((LoadResult.Loaded) ConfigLoader.load(flags, Map.of(), folder, _ -> List.of())).config();

        assertThat(NodeSecurity.policy(config, () -> hasOpened)
                        .acceptsWhenIsolated()
                        .getAsBoolean())
                .isEqualTo(accepts);
    }
}
