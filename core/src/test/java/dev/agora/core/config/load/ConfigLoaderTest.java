package dev.agora.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.ClusterConfig;
import dev.agora.core.config.EffectiveSetting;
import dev.agora.core.config.Origin;
import dev.agora.core.config.PortSetting;
import dev.agora.core.config.ProxyConfig;
import dev.agora.core.config.Secret;
import dev.agora.core.config.Secrets;
import dev.agora.core.config.keys.ConfigKey;
import dev.agora.core.config.keys.ConfigKeys;
import dev.agora.core.config.keys.ReferencePage;
import dev.agora.core.config.keys.SampleFile;
import dev.agora.core.model.HostPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings from all sources: precedence, older names, all problems at once. */
class ConfigLoaderTest {
    private static final String KEY = "kx9Tq2mVw7Zr4LpN8sBd";

    @TempDir
    private Path directory = Path.of("");

    private LoadResult load(String... arguments) {
        return ConfigLoader.load(List.of(arguments), Map.of(), directory, _ -> List.of());
    }

    private AgoraConfig loaded(String... arguments) {
        return valid(load(arguments));
    }

    private static AgoraConfig valid(LoadResult result) {
        assertThat(result).isInstanceOf(LoadResult.Loaded.class);
        return ((LoadResult.Loaded) result).config();
    }

    private static List<String> problems(LoadResult result) {
        assertThat(result).isInstanceOf(LoadResult.Problems.class);
        return ((LoadResult.Problems) result)
                .problems().stream().map(Object::toString).toList();
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    static Stream<ConfigKey> keys() {
        return ConfigKeys.all().stream();
    }

    private static String otherValue(ConfigKey key) {
        return switch (key.type()) {
            case TEXT -> KEY;
            case NUMBER ->
                Long.toString(Math.max(key.minimum(), key.defaultValue().equals("3") ? 4 : 3));
            case DECIMAL -> key.name().endsWith("suspect") ? "6.5" : "12.5";
            case DURATION -> Long.toString(key.minimum() + 7);
            case SIZE -> "2MiB";
            case PORT -> "4567";
            case ADDRESS -> "127.0.0.9";
            case HOST_PORTS -> "10.0.0.9:77";
            case HOST_NAMES -> "*.Example.org ; mail.example.net";
            case NODE_IDS -> "4 ; 5";
            case ADDRESS_RANGES -> "10.0.0.0/8 ; ::1";
            case CHOICE -> key.choices().getLast();
            case PATH -> "elsewhere";
            case URL -> "https://mail.example.org";
        };
    }

    @Test
    void readsFilesAsWindowsSavesThem() throws IOException {
        file("key", "\uFEFF" + KEY + "\r\n");
        file("agora.toml", "\uFEFF[cluster]\r\nkey = \"file:key\"\r\n");

        assertThat(loaded("--config=agora.toml").cluster().key().map(Secret::reveal))
                .hasValue(KEY);
    }

    @Test
    void namesTheEncodingThatAFileMustHave() throws IOException {
        Files.writeString(directory.resolve("agora.toml"), "[cluster]", StandardCharsets.UTF_16);

        assertThat(problems(load("--config=agora.toml")))
                .singleElement()
                .asString()
                .contains("UTF-8");
    }

    @Test
    void takesPort25ForASmarthostWithoutOne() {
        assertThat(loaded("--smtp.smarthost=mta").smarthost()).hasValue(new HostPort("mta", 25));
        assertThat(loaded("--smtp.smarthost=mta:587").smarthost()).hasValue(new HostPort("mta", 587));
    }

    @Test
    void warnsOfASecondSmarthost() {
        assertThat(load("--smtp.smarthost=a:25;b:25"))
                .isInstanceOfSatisfying(
                        LoadResult.Loaded.class,
                        loaded -> assertThat(loaded.warnings())
                                .singleElement()
                                .asString()
                                .contains("only the first"));
    }

    @Test
    void takesCommasInAList() {
        AgoraConfig config = loaded("--encryption-key=" + KEY, "--rpc-advertise-addr=c", "--seed-nodes=a:1, b:2");

        assertThat(config.cluster().seeds()).containsExactly(new HostPort("a", 1), new HostPort("b", 2));
    }

    @Test
    void advertisesANameWithAnUnderscore() {
        AgoraConfig config = loaded("--encryption-key=" + KEY, "--seed-nodes=mail_2", "--rpc-advertise-addr=mail_1");

        assertThat(config.cluster().advertiseAddr()).isEqualTo("mail_1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::"})
    void refusesToAdvertiseWhatNobodyCanCall(String address) {
        LoadResult result = load("--encryption-key=" + KEY, "--seed-nodes=a", "--rpc-advertise-addr=" + address);

        assertThat(problems(result)).singleElement().asString().contains("advertise-addr", address);
    }

    @ParameterizedTest
    @MethodSource("keys")
    void showsTheDefaultOfEachKey(ConfigKey key) {
        EffectiveSetting setting = effective(loaded(), key);

        assertThat(setting.origin()).isEqualTo(Origin.DEFAULT);
        if (!key.defaultValue().isEmpty()) {
            assertThat(setting.value()).isEqualTo(key.defaultValue());
        }
    }

    @ParameterizedTest
    @MethodSource("keys")
    void mapsANonDefaultValueOfEachKeyUnderEachOfItsNames(ConfigKey key) {
        String value = otherValue(key);
        for (String name :
                Stream.concat(Stream.of(key.name()), key.olderNames().stream()).toList()) {
            Values fromFlag = values(Map.of(), "--" + name + "=" + value);
            Values fromEnvironment = values(Map.of(ConfigKey.environmentName(name), value));

            assertThat(fromFlag.problems()).isEmpty();
            assertThat(fromFlag.find(key.name(), Object.class))
                    .isPresent()
                    .isEqualTo(fromEnvironment.find(key.name(), Object.class))
                    .isNotEqualTo(values(Map.of()).find(key.name(), Object.class));
        }
    }

    private Values values(Map<String, String> environment, String... arguments) {
        Merge merge = new Merge();
        merge.add(EnvironmentSource.read(environment, Set.of()));
        merge.add(CommandLineSource.read(List.of(arguments)));
        return new Values(merge.merged(), new Secrets(environment, directory), directory);
    }

    private static EffectiveSetting effective(AgoraConfig config, ConfigKey key) {
        return config.effective().stream()
                .filter(setting -> setting.name().equals(key.name()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void takesTheQuickStartsCommandLineAsPrinted() {
        LoadResult result = load(
                "--jmap-url=https://localhost:8081",
                "--jmap-port=8081",
                "--jmap-cert-path=/etc/stalwart-jmap/certs/jmap.crt",
                "--jmap-key-path=/etc/stalwart-jmap/private/jmap.key",
                "--encryption-key=SECURE_ENCRYPTION_KEY",
                "--rpc-advertise-addr=127.0.0.1",
                "--rpc-port=7911",
                "--seed-nodes=127.0.0.1:7912");
        AgoraConfig config = valid(result);

        assertThat(config.cluster().seeds()).containsExactly(new HostPort("127.0.0.1", 7912));
        assertThat(config.cluster().bindPort()).isEqualTo(new PortSetting(7911, true));
        assertThat(config.cluster().busPort()).isEqualTo(new PortSetting(8911, false));
        assertThat(config.jmap().tls()).isEmpty();
        assertThat(config.dataPath())
                .isEqualTo(directory.resolve("data/127.0.0.1_7911").toAbsolutePath());
        assertThat(((LoadResult.Loaded) result).warnings())
                .hasSize(3)
                .noneMatch(warning -> warning.toString().contains("no effect"));
    }

    @Test
    void saysOnceWhichSettingsHaveNoEffectAndNothingOfThoseThatHave() {
        LoadResult result = load("--cluster.zone=east", "--jmap.port=8081", "--imap.port=1143");
        valid(result);

        assertThat(((LoadResult.Loaded) result).warnings())
                .extracting(ConfigProblem::toString)
                .containsExactly("cluster.zone has no effect yet: this version has no spreading of voters over zones");
        assertThat(ReferencePage.render().lines())
                .filteredOn(line -> line.startsWith("| cluster.zone |"))
                .singleElement()
                .asString()
                .contains("**No effect yet**");
    }

    @Test
    void refusesASettingThatWasTakenOutAndSaysWhatToDo() {
        assertThat(problems(load("--security.invalid-recipients=3")))
                .singleElement()
                .asString()
                .contains("security.invalid-recipients = 3", "LMTP", "leave this setting out");
    }

    @Test
    void takesTheThreeSettingYaml() throws IOException {
        file(
                "node.yaml",
                "rpc-advertise-addr: 192.168.0.103\nseed-nodes: 192.168.0.102 ; 192.168.0.101\nencryption-key: SECURE_ENCRYPTION_KEY\n");

        ClusterConfig cluster = loaded("--config", "node.yaml").cluster();

        assertThat(cluster.seeds()).containsExactly(new HostPort("192.168.0.102", 0), new HostPort("192.168.0.101", 0));
        assertThat(cluster.advertiseAddr()).isEqualTo("192.168.0.103");
    }

    @Test
    void namesTheMisspeltTablesOfTheMembershipSampleWithTheirLines() throws IOException {
        String sample = """
                [cluster]
                node-id = 1
                bind-addr = "[::]"
                bind-port = 1179
                advertise-addr = "10.0.0.1"
                key = "my-secret-key"
                heartbeat = "5s"
                seed-nodes = ["10.0.0.5", "10.0.0.6"]

                [cluste.roles.purge]
                stores = [1, 2]
                """;
        file("bad.toml", sample);
        file("good.toml", sample.replace("[cluste.", "[cluster."));

        assertThat(problems(load("--config=bad.toml")))
                .singleElement()
                .asString()
                .contains("bad.toml:11", "did you mean cluster.roles.purge.stores?");
        ClusterConfig cluster = loaded("--config=good.toml").cluster();
        assertThat(cluster.heartbeat()).isEqualTo(Duration.ofSeconds(5));
        assertThat(cluster.seeds()).containsExactly(new HostPort("10.0.0.5", 0), new HostPort("10.0.0.6", 0));
        assertThat(cluster.roles().get("purge.stores")).hasSize(2);
    }

    @Test
    void suggestsTheNearestNames() {
        assertThat(problems(load("--encription-key=" + KEY, "--cluste.roles=1", "--heartbeat=1s")))
                .anyMatch(problem -> problem.contains("did you mean encryption-key?"))
                .anyMatch(problem -> problem.contains("did you mean cluster.roles?"))
                .anyMatch(problem -> problem.contains("did you mean cluster.heartbeat?"))
                .noneMatch(problem -> problem.contains(KEY));
    }

    @Test
    void showsNoValueOfAMisspeltName() {
        assertThat(problems(load("--cluster.kye=" + KEY)))
                .singleElement()
                .asString()
                .contains("did you mean cluster.key?")
                .doesNotContain(KEY);
    }

    @Test
    void refusesOnePortForTwoListeners() {
        assertThat(problems(load("--jmap.port=8090")))
                .singleElement()
                .asString()
                .contains("jmap.port = 8090: is the same port as admin.port");
        assertThat(problems(load("--imap.port=993")).toString()).contains("993: is the same port as imap.tls-port");
        assertThat(problems(load("--acme.http-port=8080")).toString()).contains("8080: is the same port as jmap.port");
        assertThat(load("--cluster.rpc-port=8090")).as("the default yields").isInstanceOf(LoadResult.Loaded.class);
        assertThat(load("--jmap.port=8090", "--jmap.bind-addr=192.0.2.1")).isInstanceOf(LoadResult.Loaded.class);
    }

    @Test
    void reportsAllProblemsOfAllSourcesAtOnce() throws IOException {
        file("node.yml", "cluster:\n  heartbeat: soon\n  rpc-port: 70000\nlmtp:\n  max-size: 1GB of mail\n");

        LoadResult result = ConfigLoader.load(
                List.of("--config=node.yml", "--imap.port", "--cluster.key=short", "stray"),
                Map.of("AGORA_RAFT_MAX_VOTERS", "100"),
                directory,
                _ -> List.of());

        assertThat(problems(result))
                .hasSize(7)
                .anyMatch(problem -> problem.startsWith("node.yml:2: cluster.heartbeat = soon"))
                .anyMatch(problem -> problem.startsWith("node.yml:3: cluster.rpc-port = 70000"))
                .anyMatch(problem -> problem.startsWith("environment AGORA_RAFT_MAX_VOTERS: raft.max-voters = 100"));
    }

    @Test
    void refusesANameGivenTwiceWithTwoValuesInOneSource() {
        assertThat(problems(load("--rpc-port=7911", "--cluster.rpc-port=7912")))
                .singleElement()
                .asString()
                .contains("given twice", "rpc-port");
        assertThat(loaded("--rpc-port=7911", "--cluster.rpc-port", "7911")
                        .cluster()
                        .rpcPort()
                        .number())
                .isEqualTo(7911);
    }

    @Test
    void letsLaterSourcesWin() throws IOException {
        file("node.toml", "imap.port = 1143\nlmtp.port = 1024\nadmin.port = 1090\n");

        AgoraConfig config = valid(ConfigLoader.load(
                List.of("--config=node.toml", "--imap.port=3143"),
                Map.of("AGORA_IMAP_PORT", "2143", "AGORA_LMTP_PORT", "2024"),
                directory,
                _ -> List.of()));

        assertThat(config.imap().port().number()).isEqualTo(3143);
        assertThat(config.lmtp().port().number()).isEqualTo(2024);
        assertThat(config.admin().port()).isEqualTo(new PortSetting(1090, true));
    }

    @Test
    void followsReferencesToSecretsAndNeverPrintsThem() throws IOException {
        file("key", KEY + "\n");
        Map<String, String> environment = Map.of("THE_KEY", KEY, "A_LINE", KEY + "\r\n");
        for (String reference : List.of("env:THE_KEY", "env:A_LINE", "file:key", "%{env:THE_KEY}%", KEY)) {
            LoadResult result = ConfigLoader.load(
                    List.of(
                            "--cluster.key=" + reference,
                            "--coordinator.@type=Nats",
                            "--coordinator.authSecret=" + reference),
                    environment,
                    directory,
                    _ -> List.of());
            AgoraConfig config = valid(result);

            assertThat(config.cluster().key().orElseThrow().reveal()).isEqualTo(KEY);
            assertThat(config.coordinator().fields()).containsEntry("authSecret", KEY);
            assertThat(result.toString()).doesNotContain(KEY);
        }
        assertThat(problems(load("--cluster.key=env:ABSENT")))
                .singleElement()
                .asString()
                .contains("ABSENT", "***");
    }

    @Test
    void showsNoPasswordInsideAnAddress() {
        AgoraConfig config = loaded(
                "--metrics.otlp-url=https://me:sesame@otel.example.org",
                "--coordinator.@type=Nats",
                "--coordinator.addresses=nats://me:a/sesame@sesame@nats.example.org");

        assertThat(config.effective().toString())
                .contains("https://***@otel.example.org", "nats://***@nats.example.org")
                .doesNotContain("sesame");
    }

    @Test
    void refusesAnAbsentCertificateUnlessJmapIsOnThisHost() {
        assertThat(problems(load(
                        "--jmap.url=https://mail.example.org",
                        "--jmap-cert-path=/absent/a",
                        "--jmap-key-path=/absent/b")))
                .hasSize(2);
        assertThat(problems(load("--tls.cert-path=/absent/a", "--tls.key-path=/absent/b")))
                .hasSize(2);
        assertThat(loaded("--jmap.url=https://[::1]:1", "--jmap-cert-path=/absent/a", "--jmap-key-path=/absent/b")
                        .jmap()
                        .tls())
                .isEmpty();
    }

    @Test
    void defersMailOverQuotaUnlessToldToRefuse() {
        assertThat(loaded().lmtp().refuseOverQuota()).isFalse();
        assertThat(loaded("--lmtp.over-quota=refuse").lmtp().refuseOverQuota()).isTrue();
    }

    @Test
    void readsTheProxiesOfEachPortAndRefusesTheWorld() {
        assertThat(loaded(
                                "--proxy.imap-ips=10.0.0.1",
                                "--proxy.lmtp-ips=10.0.0.2",
                                "--proxy.jmap-ips=10.0.0.3",
                                "--proxy.http-ips=10.0.0.4")
                        .proxy())
                .isEqualTo(new ProxyConfig(
                        List.of("10.0.0.1"), List.of("10.0.0.2"), List.of("10.0.0.3"), List.of("10.0.0.4")));
        assertThat(problems(load("--proxy.lmtp-ips=0.0.0.0/0", "--proxy.imap-ips=::/00")))
                .hasSize(2)
                .allSatisfy(problem -> assertThat(problem).asString().contains("-ips", "name your proxies"));
    }

    @Test
    void refusesToOpenLmtpToTheWorldByOneSetting() {
        assertThat(problems(load("--lmtp.bind-addr=0.0.0.0")))
                .singleElement()
                .asString()
                .contains("lmtp.bind-addr", "lmtp.trusted-ips");
        assertThat(loaded("--lmtp.bind-addr=0.0.0.0", "--lmtp.trusted-ips=10.0.0.5")
                        .lmtp()
                        .trustedIps())
                .containsExactly("10.0.0.5");
        assertThat(loaded("--lmtp.bind-addr=[::1]").lmtp().bindAddr()).contains("::1");
    }

    @Test
    void checksRelations() {
        assertThat(problems(load("--cluster.phi-suspect=9", "--cluster.phi-convict=5")))
                .singleElement()
                .asString()
                .contains("cluster.phi-convict");
        assertThat(problems(load("--cluster.seed-nodes=10.0.0.1"))).hasSize(2);
    }

    @Test
    void rendersASampleThatIsValidWithAndWithoutItsComments() throws IOException {
        file("sample.toml", SampleFile.render());
        assertThat(load("--config=sample.toml")).isInstanceOf(LoadResult.Loaded.class);
        String open = SampleFile.render()
                .lines()
                .filter(line -> line.matches("# (\\[.*]|[a-z.\"@-]+ = (?!\"\"$).*)"))
                .map(line -> line.substring(2))
                .collect(java.util.stream.Collectors.joining("\n"));
        file("open.toml", open);

        AgoraConfig config = loaded("--config=open.toml");

        assertThat(config.effective())
                .filteredOn(setting -> setting.origin().source() == Origin.Source.FILE)
                .hasSize((int) keys().filter(key -> !key.defaultValue().isEmpty())
                                .count()
                        + 1)
                .allMatch(setting -> setting.origin().line() > 0);
    }

    @Test
    void refusesBrokenFilesWithoutQuotingThem() throws IOException {
        file("broken.toml", "[cluster]\nkey = \"" + KEY + "\nrpc-port = 1\n");
        file("broken.yaml", "cluster:\n  key: \"" + KEY + "\n  x: [1\n");

        assertThat(problems(load("--config=broken.toml")))
                .singleElement()
                .asString()
                .contains("broken.toml:")
                .doesNotContain(KEY);
        assertThat(problems(load("--config=broken.yaml")))
                .singleElement()
                .asString()
                .contains("broken.yaml:")
                .doesNotContain(KEY);
        assertThat(problems(load("--config=absent.toml")))
                .singleElement()
                .asString()
                .contains("absent.toml");
    }

    @Test
    void refusesWhatWouldFailOnlyAfterTheNodeHasJoined() {
        assertThat(problems(load("--acme.names=mail.example.org", "--acme.http-port=8080", "--push.trust=absent.pem"))
                        .toString())
                .contains("the same port as jmap.port", "push.trust = absent.pem: cannot be read");
    }

    @Test
    void hidesTheQueryOfAnAddressThatItRefuses() {
        assertThat(problems(load("--metrics.otlp-url=htps://collector/v1?token=s3cret"))
                        .toString())
                .contains("collector")
                .doesNotContain("s3cret");
    }
}
