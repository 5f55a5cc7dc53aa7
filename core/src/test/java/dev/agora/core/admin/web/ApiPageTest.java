package dev.agora.core.admin.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.admin.ApiPage;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The documentation of the API is made from its table. */
final class ApiPageTest {
    @Test
    void isDocumentedAsItIs() {
        assertThat(Path.of("../docs/api.md"))
                .as("write it anew: bin/agora api > docs/api.md")
                .content()
                .isEqualTo(ApiPage.render())
                .contains("x:Cluster/get");
    }
}
