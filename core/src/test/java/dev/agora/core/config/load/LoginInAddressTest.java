package dev.agora.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A password inside the address of a setting reaches neither a log nor a client. */
class LoginInAddressTest {
    @TempDir
    private Path directory = Path.of("");

    private LoadResult load(String... arguments) {
        return ConfigLoader.load(List.of(arguments), Map.of(), directory, _ -> List.of());
    }

    @Test
    void dropsTheLoginOfAUrlAndSaysSo() {
        var loaded = (LoadResult.Loaded) load(
                "--metrics.otlp-url=https://me:sesame@otel.example.org:4318/a%20b?c=d@e",
                "--jmap.url=https://me:sesame@localhost");

        assertThat(loaded.config().metrics().otlpUrl())
                .hasValue(URI.create("https://otel.example.org:4318/a%20b?c=d@e"));
        assertThat(loaded.config().jmap().url()).hasValue(URI.create("https://localhost"));
        assertThat(loaded.warnings().toString())
                .contains("metrics.otlp-url", "OTEL_EXPORTER_OTLP_HEADERS", "jmap.url")
                .doesNotContain("sesame");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--smtp.smarthost=me:sesame@smtp.example.org:587",
                "--metrics.otlp-url=sesame@otel.example.org:4318",
                "--metrics.otlp-url=me:sesame@otel.example.org",
                "--metrics.otlp-url=https://me:open sesame@otel.example.org"
            })
    void hidesTheLoginOfAnAddressThatItRefuses(String setting) {
        assertThat(((LoadResult.Problems) load(setting)).problems().toString())
                .contains("***@", ".example.org")
                .doesNotContain("sesame");
    }

    @ParameterizedTest
    @ValueSource(strings = {"?token=sesame", "/v1/metrics?a=b&token=sesame", "/?user=me@example.org&token=sesame"})
    void usesTheQueryOfAUrlAndHidesIt(String rest) {
        String url = "https://otel.example.org" + rest;

        var loaded = (LoadResult.Loaded) load("--metrics.otlp-url=" + url);

        assertThat(loaded.config().metrics().otlpUrl()).hasValue(URI.create(url));
        assertThat(loaded.config().effective().toString()).contains("https://").doesNotContain("sesame");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "otel.example.org/?token=sesame",
                "ftp://me:pw@otel.example.org/?user=me@example.org&token=sesame",
                "ftp://me:sesame?@otel.example.org"
            })
    void hidesTheQueryOfAUrlThatItRefuses(String url) {
        assertThat(((LoadResult.Problems) load("--metrics.otlp-url=" + url))
                        .problems()
                        .toString())
                .contains("metrics.otlp-url")
                .doesNotContain("sesame");
    }
}
