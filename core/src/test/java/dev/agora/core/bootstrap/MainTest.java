package dev.agora.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.AdminServer;
import dev.agora.core.admin.AdminServers;
import dev.agora.core.admin.AdminStream;
import dev.agora.core.admin.Paging;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.model.Listing;
import dev.agora.core.raft.directory.DataDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command line: subcommands, exit codes and error lines. */
class MainTest extends OnCommandLine {
    @Test
    void namesTheSubcommandsOfAGroupThatIsCalledAlone() {
        assertThat(run("account", "app-password")).isEqualTo(ExitCode.USAGE);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("name one of add, list, remove; 'agora account app-password --help' shows how");
    }

    @ParameterizedTest
    @CsvSource({"config check", "config show", "config dns example.org --host=mail.example.org"})
    void warnsThatItTellsOfTheDefaults(String command) {
        assertThat(run((command + " --jmap.port=443").split(" "))).isEqualTo(ExitCode.OK);
        assertThat(err.toString(StandardCharsets.UTF_8)).doesNotContain("no setting is given");

        assertThat(run(command.split(" "))).isEqualTo(ExitCode.OK);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("no setting is given", "--config");
    }

    @ParameterizedTest
    @CsvSource({"AGORA_KEY, env:%s", "AGORA_CLUSTER_KEYS, %%{env:%s}%%", "AGORA_COORDINATOR_KEY, env:%s"})
    void takesAVariableThatASettingRefersToForNoSetting(String variable, String reference) throws IOException {
        variables = Map.of(variable, "a key that is long enough to pass");
        Files.writeString(directory.resolve("a.toml"), "cluster.key = '" + reference.formatted(variable) + "'");

        assertThat(run("--config=a.toml")).isEqualTo(ExitCode.OK);

        assertThat(err.toString(StandardCharsets.UTF_8)).doesNotContain(variable);
        assertThat(started.getFirst().coordinator().fields()).isEmpty();
    }

    @Test
    void saysInWordsThatAFileIsMissing() {
        String missing = directory.resolve("missing.pem").toString();

        run("certificate", "add", "--cert=" + missing, "--key=" + missing);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("there is no file or directory " + missing)
                .doesNotContain("Exception");
    }

    @Test
    void servesWithoutASubcommandAndTakesSettingsNamedLikeOne() {
        assertThat(run("--cluster.zone", "demo", "--rpc-port=7999")).isEqualTo(ExitCode.OK);
        assertThat(run("serve", "--rpc-port", "7999")).isEqualTo(ExitCode.OK);

        assertThat(started)
                .hasSize(2)
                .allMatch(config -> config.cluster().rpcPort().number() == 7999);
        assertThat(started.getFirst().cluster().zone()).contains("demo");
    }

    @Test
    void saysWhatIsWrongWithoutAStackTrace() {
        assertThat(run("--encription-key=abcdefghijklmnopqrst")).isEqualTo(ExitCode.USAGE);
        assertThat(run("account", "add")).isEqualTo(ExitCode.USAGE);
        assertThat(run("cluster", "status")).isEqualTo(ExitCode.FAILURE);
        assertThat(run("nonsense")).isEqualTo(ExitCode.USAGE);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("did you mean encryption-key?", "no node runs below ./data")
                .doesNotContain("abcdefghijklmnopqrst", "\tat ");
        assertThat(started).isEmpty();
    }

    @Test
    void printsHelpReferenceSampleKeyAndSettings() {
        for (String[] arguments : new String[][] {
            {"--help"},
            {"serve", "--help"},
            {"config", "reference"},
            {"config", "sample"},
            {"config", "check"},
            {"config", "show", "--rpc-port=1"},
            {"config", "dns", "example.org", "--host=mail.example.org", "--json"},
            {"config", "dns", "example.org", "--host=mail.example.org", "--imap.tls-port=9993"},
            {"config", "dns", "example.org", "--host=mail.example.org", "--jmap.url=https://proxy.example.org"},
            {"config", "show", "--json", "--encryption-key", "abcdefghijklmnopqrst"},
            {"cluster", "key", "generate"},
            {"cluster", "key", "generate", "--json"}
        }) {
            assertThat(run(arguments)).as(String.join(" ", arguments)).isEqualTo(ExitCode.OK);
        }
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("_imaps._tcp.example.org.           SRV   0 1 9993 mail.example.org.")
                .contains("SRV   0 1 443 proxy.example.org.", "\"data\" : \"0 1 465 mail.example.org.\"")
                .contains("cluster.rpc-port", "peer-ping-interval", "command line --rpc-port", "***")
                .contains("{\"key\":\"")
                .doesNotContain("abcdefghijklmnopqrst");
    }

    @Test
    void showsHelpWhereNothingSaysWhichNodeThisIsToBe() {
        assertThat(run()).isEqualTo(ExitCode.OK);

        assertThat(started).isEmpty();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("Usage: agora", "cluster");
    }

    @Test
    void startsANodeBesideAFolderOfDataOnlyIfOneRanThere() throws IOException {
        Path folder = Files.createDirectories(directory.resolve("data/other"));
        assertThat(run()).isEqualTo(ExitCode.OK);
        assertThat(started).isEmpty();

        Files.createFile(folder.resolve(DataDirectory.IDENTITY));

        assertThat(run()).isEqualTo(ExitCode.OK);
        assertThat(started).hasSize(1);
    }

    @Test
    void startsNoNodeForAVariableThatIsNoSetting() {
        variables = Map.of("AGORA_HOME", "/opt/agora", "AGORA_JAVA_OPTIONS", "-Xmx1g");

        assertThat(run()).isEqualTo(ExitCode.OK);

        assertThat(started).isEmpty();
    }

    @Test
    void takesNamesWithAFinalDotForDnsRecords() {
        assertThat(run("config", "dns", "example.org.", "--host=mail.example.org."))
                .isEqualTo(ExitCode.OK);

        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("_imaps._tcp.example.org.           SRV   0 1 993 mail.example.org.\n")
                .doesNotContain("..");
    }

    @Test
    void suggestsTheNearestCommand() {
        assertThat(run("cluster", "statsu")).isEqualTo(ExitCode.USAGE);

        assertThat(err.toString(StandardCharsets.UTF_8)).contains("did you mean status");
    }

    @Test
    void waitsForANodeAndSaysWhyItWasInVain() throws Exception {
        assertThat(run("wait", "--ready", "--for=0")).isEqualTo(ExitCode.NO_MAIL);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("after 0 s: no node runs");

        Path data = Files.createDirectories(directory.resolve("data/one"));
        AtomicInteger asked = new AtomicInteger();
        AdminHandler status = _ -> tree("{\"mail\":{\"taken\":" + (asked.incrementAndGet() > 2) + "},\"starting\":"
                + (asked.get() < 4) + ",\"time\":\"2026-12-17T15:10:00Z\"}");
        try (AdminServer server = AdminServers.start(data, Map.of("x:Cluster/get", status))) {
            assertThat(server.socket()).exists();
            assertThat(run("wait")).isEqualTo(ExitCode.OK);
            assertThat(asked).hasValue(1);
            assertThat(run("wait", "--ready")).isEqualTo(ExitCode.OK);
        }
        assertThat(asked).hasValue(4);
    }

    @Test
    void findsTheNodeByItsSettings() throws Exception {
        Path data = Files.createDirectories(directory.resolve("elsewhere"));
        Files.writeString(
                directory.resolve("node.toml"),
                "[data]\npath = \"" + data + "\"\n[cluster]\nkey = \"env:OF_THE_SERVICE\"\n");
        try (AdminServer server = AdminServers.start(
                data, Map.of("x:Account/get", _ -> Paging.answer(new Listing<>(List.of(), Optional.empty()))))) {
            assertThat(server.socket()).exists();
            assertThat(run("account", "list", "--config=node.toml")).isEqualTo(ExitCode.OK);
            assertThat(run("wait", "--config=absent.toml")).isEqualTo(ExitCode.USAGE);
            assertThat(run("account", "list")).isEqualTo(ExitCode.FAILURE);
        }
    }

    @Test
    void listsTheRowsOfAllPagesThatHaveAText() throws Exception {
        AdminHandler pages = arguments -> {
            Listing.Request asked = Paging.request(arguments);
            ObjectNode row = JsonNodeFactory.instance.objectNode().put("address", asked.from() + asked.text());
            return Paging.answer(
                    new Listing<>(List.of(row), asked.from().isEmpty() ? Optional.of("bob") : Optional.empty()));
        };
        try (AdminServer _ = AdminServers.start(directory, Map.of("x:Account/get", pages))) {
            assertThat(run("account", "list", "@example.org", "--data.path=" + directory))
                    .isEqualTo(ExitCode.OK);
        }

        assertThat(out.toString(StandardCharsets.UTF_8))
                .hasLineCount(3)
                .containsSubsequence(" @example.org", " bob@example.org");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            account role a viewer             | x:Account/setRole        | {role:'viewer',address:'a'}
            account token a --admin           | x:Account/issueToken     | {days:90,admin:true,address:'a'}
            account quota a 2KB               | x:Account/setQuota       | {octets:2000,address:'a'}
            account quota a 0                 | x:Account/setQuota       | {octets:0,address:'a'}
            account alias a b --remove        | x:Account/setAlias       | {alias:'b',present:false,address:'a'}
            account share a b --read-only     | x:Account/share          | {with:'b',sharing:'READ',address:'a'}
            account disable a                 | x:Account/disable        | {address:'a'}
            account enable a                  | x:Account/enable         | {address:'a'}
            account delete a --yes            | x:Account/delete         | {address:'a'}
            account app-password add a phone  | x:AppPassword/add        | {name:'phone',address:'a'}
            account app-password list a       | x:AppPassword/get        | {address:'a'}
            account app-password remove a old | x:AppPassword/remove     | {name:'old',address:'a'}
            address block ::1                 | x:BlockedAddress/block   | {address:'::1',reason:''}
            address block ::1 --for 1s        | x:BlockedAddress/block   | {address:'::1',reason:'',forMillis:1000}
            address unblock ::1               | x:BlockedAddress/unblock | {address:'::1'}
            certificate remove a              | x:Certificate/remove     | {certificate:'a'}
            certificate renew                 | x:Certificate/renew      | {}
            cluster key use 3f9a11c2          | x:ClusterKey/use         | {fingerprint:'3f9a11c2',except:[]}
            coordinator get                   | x:Coordinator/get        | {}
            """)
    void sendsItsArgumentsToTheNode(String line, String method, String arguments) throws Exception {
        Path data = Files.createDirectories(directory.resolve("data"));
        try (var _ = AdminServers.start(data, Map.of(method, given -> given))) {
            assertThat(run((line + " --json").split(" "))).isEqualTo(ExitCode.OK);
        }

        assertThat(out.toString(StandardCharsets.UTF_8).replace('"', '\''))
                .isEqualToIgnoringWhitespace(arguments.replaceAll("(?<=[{,])(\\w+):", "'$1':"));
    }

    /** A domain is a usual name for a directory of mail, and for a zone file. */
    @Test
    void readsNoFileForAnArgumentThatBeginsWithAt() throws Exception {
        String text = "@" + Files.writeString(directory.resolve("example.org"), "zone");
        try (var _ = AdminServers.start(directory, Map.of("x:Account/disable", given -> given))) {
            run("account", "disable", text, "--json", "--data.path=" + directory);
        }

        assertThat(out.toString(StandardCharsets.UTF_8)).contains(text);
    }

    @Test
    void showsAQuotaInTheUnitThatFitsIt() throws Exception {
        try (var _ = AdminServers.start(directory, Map.of("x:Account/setQuota", given -> given))) {
            run("account", "quota", "a", "2GB", "--data.path=" + directory);
        }

        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("set the quota of a to 2GB\n");
    }

    @Test
    void refusesTheTimeOfABlockWithoutAUnit() {
        assertThat(run("address", "block", "::1", "--for", "3600")).isEqualTo(ExitCode.USAGE);

        assertThat(err.toString(StandardCharsets.UTF_8)).contains("1h");
    }

    @Test
    void asksTheNodeThatTheVariableOfTheSettingsNames() throws Exception {
        Path data = Files.createDirectory(directory.resolve("elsewhere"));
        Path file = Files.writeString(directory.resolve("other.toml"), "data.path = '" + data + "'");
        variables = Map.of("AGORA_CONFIG", file.toString());

        try (var _ = AdminServers.start(data, Map.of("x:Account/disable", given -> given))) {
            run("account", "disable", "ann@example.org", "--json");
        }

        assertThat(out.toString(StandardCharsets.UTF_8)).contains("ann@example.org");
    }

    @Test
    void describesItselfToShellsAndToMan() {
        for (String shell : List.of("bash", "zsh", "fish")) {
            assertThat(run("completion", shell)).isEqualTo(ExitCode.OK);
        }
        assertThat(run("man")).isEqualTo(ExitCode.OK);

        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains(
                        "complete -F _complete_agora",
                        "complete -c agora -n '__agora_at cluster' -a explain",
                        ".SS agora cluster key use FINGERPRINT",
                        ".SS agora backup DIR",
                        "\\-\\-password\\-stdin")
                .doesNotContain("-a man ", ".SS agora man");
    }

    @Test
    void givesNoPasswordToAnotherUsersSocketBelowData() throws Exception {
        Path data = Files.createDirectories(directory.resolve("data"));
        String user = System.getProperty("user.name");
        try (AdminServer _ = AdminServers.start(data, Map.of("x:Account/add", arguments -> arguments))) {
            if (user.equals("root")) {
                Files.setAttribute(data, "unix:uid", 1000);
            } else {
                System.setProperty("user.name", "root");
            }

            assertThat(run("account", "add", "a@b.example", "--password-stdin", "--force"))
                    .isEqualTo(ExitCode.USAGE);
        } finally {
            System.setProperty("user.name", user);
        }

        assertThat(err.toString(StandardCharsets.UTF_8)).contains(data + " belongs to", "--data.path");
    }

    @Test
    void speaksToTheOneNodeThatRunsBelowDataAndListsSeveral() throws Exception {
        Path one = Files.createDirectories(directory.resolve("data/one"));
        Path two = Files.createDirectories(directory.resolve("data/two"));
        String status = """
                {"time":"2026-12-17T15:10:00Z","mail":{"taken":true,"since":"2026-12-17T14:02:00Z","causes":[]},
                "node":1,"cluster":"c","role":"leader","leader":1,"term":3,"appliedIndex":9,"voters":[1],"listeners":[],
                "members":[{"id":1,"state":"alive","rpc":"127.0.0.1:7911","coordinator":"Zenoh up","appliedIndex":9}],
                "coordinator":{"type":"Zenoh","state":"up","reason":null},
                "feeds":{"logFirst":1,"busFirst":2,"logLate":0,"busLate":0},"ports":{"imap":143}}""";
        var handlers = Map.<String, dev.agora.core.admin.AdminHandler>of(
                "x:Cluster/get",
                        arguments -> new ObjectMapper().createObjectNode().setAll(tree(status)),
                "x:Account/add", arguments -> arguments);
        try (AdminServer first = AdminServers.start(one, handlers)) {
            assertThat(first.socket()).exists();
            assertThat(run("cluster", "status")).isEqualTo(ExitCode.OK);
            assertThat(run("account", "add", "a@b.example", "--password-stdin", "--force", "--json"))
                    .isEqualTo(ExitCode.OK);
            try (AdminServer second = AdminServers.start(two, handlers)) {
                assertThat(second.socket()).exists();
                assertThat(run("cluster", "status")).isEqualTo(ExitCode.USAGE);
                assertThat(run("cluster", "status", "--data.path=data/two", "--json"))
                        .isEqualTo(ExitCode.OK);
            }
        }
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("term 3", "127.0.0.1:7911", "2 first by notification", "pa55 word", "\"voters\"")
                .contains("\"force\" : true");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("--data.path=data/one", "--data.path=data/two");
    }

    @Test
    void endsAStreamQuietlyWhenNobodyReadsItAnyMore() throws Exception {
        Path data = Files.createDirectories(directory.resolve("data/one"));
        CompletableFuture<Void> readerHasGone = new CompletableFuture<>();
        AdminStream endless = (arguments, items) -> {
            while (items.send(tree("{\"kind\":\"BlockChanged\"}"))) {
                LockSupport.parkNanos(1);
            }
            readerHasGone.complete(null);
            return tree("{}");
        };
        ClosedAfter head = new ClosedAfter(2);
        try (AdminServer server = AdminServers.start(data, Map.of(), Map.of("x:Event/tail", endless))) {
            assertThat(server.socket()).exists();
            assertThat(runInto(head, "events", "tail")).isEqualTo(ExitCode.OUTPUT_CLOSED);
            readerHasGone.orTimeout(30, TimeUnit.SECONDS).join();
        }

        assertThat(err.size()).isZero();
    }

    /** An output whose reader goes away after some lines. */
    private static final class ClosedAfter extends OutputStream {
        private int lines;

        ClosedAfter(int lines) {
            this.lines = lines;
        }

        @Override
        public void write(int octet) throws IOException {
            if (lines == 0) {
                throw new IOException("Broken pipe");
            }
            if (octet == '\n') {
                lines--;
            }
        }
    }
}
