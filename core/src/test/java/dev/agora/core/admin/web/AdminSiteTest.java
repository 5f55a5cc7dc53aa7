package dev.agora.core.admin.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.security.AdminRole;
import dev.agora.core.security.AppPasswords;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.EndedSessions;
import dev.agora.core.store.StoreClosedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may do what in the administration over HTTP, and for how long. */
final class AdminSiteTest extends OnAdminSite {
    @Test
    void carriesOutCallsOfAnAdministrator() throws Exception {
        String cookie = signIn(ADMIN);

        HttpResponse<String> done = api(cookie, calling("x:BlockedAddress/block"));
        HttpResponse<String> refused = api(cookie, calling("x:Account/add"));

        assertThat(response(done).path(1).path("value").asText()).isEqualTo("x:BlockedAddress/block");
        assertThat(response(refused).path(0).asText()).isEqualTo("error");
        assertThat(response(refused).path(1).path("description").asText()).isEqualTo("the account exists already");
        assertThat(calls)
                .containsExactly(
                        ADMIN + " x:BlockedAddress/block",
                        ADMIN + " x:Account/add refused: the account exists already");
    }

    @Test
    void recordsWhyASwitchWasRolledBack() throws Exception {
        api(signIn(ADMIN), calling("x:Coordinator/set"));

        assertThat(calls).containsExactly(ADMIN + " x:Coordinator/set refused: it was rolled back; node 3: no plug-in");
    }

    @Test
    void offersNothingOverHttpThatIsForTheCommandLineAlone() throws Exception {
        HttpResponse<String> answer = api(signIn(ADMIN), calling("x:Cluster/leave"));

        assertThat(response(answer).path(1).path("type").asText()).isEqualTo("unknownMethod");
    }

    @Test
    void letsAViewerSeeAndNotChange() throws Exception {
        String cookie = signIn(VIEWER);

        assertThat(api(cookie, calling("x:Cluster/get")).statusCode()).isEqualTo(200);
        assertThat(api(cookie, calling("x:Account/add")).statusCode()).isEqualTo(403);
    }

    @Test
    void answersABlockedAddressOnlyItsHealthChecks() throws Exception {
        String cookie = signIn(ADMIN);
        isBlocked = true;

        assertThat(send("GET", "/healthz/live", "").statusCode()).isEqualTo(200);
        assertThat(send("GET", "/metrics", "").statusCode()).isEqualTo(403);
        assertThat(sessionStatus("Cookie", cookie)).isEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"address\":\"0.0.0.0/0\"}", "{\"#address\":{\"resultOf\":\"0\"}}"})
    void refusesABlockThatCouldShutOutItsSender(String arguments) throws Exception {
        String block = calling("x:BlockedAddress/block").replace("{}", arguments);

        HttpResponse<String> answer = api(signIn(ADMIN), block);

        assertThat(answer.statusCode()).isEqualTo(403);
        assertThat(answer.body()).contains("127.0.0.1", "agora address block");
        assertThat(calls).isEmpty();
    }

    @Test
    void refusesWhoHasNoRoleOrIsNobody() throws Exception {
        String login = "{\"name\":\"" + NOBODY + "\",\"password\":\"" + PASSWORD + "\"}";
        assertThat(send("POST", "/session", login, "Origin", site).statusCode()).isEqualTo(403);
        assertThat(send("POST", "/session", login.replace(PASSWORD, "wrong"), "Origin", site)
                        .statusCode())
                .isEqualTo(401);
        assertThat(send("POST", "/api", calling("x:Cluster/get")).statusCode()).isEqualTo(401);
        assertThat(send("GET", "/events", "").statusCode()).isEqualTo(401);
    }

    @Test
    void refusesWhatThePageOfAnotherSiteAsksFor() throws Exception {
        HttpResponse<String> answer = send(
                "POST", "/api", calling("x:Cluster/get"), "Cookie", signIn(ADMIN), "Origin", "https://evil.example");

        assertThat(answer.statusCode()).isEqualTo(403);
        assertThat(answer.body()).contains("evil.example");
    }

    @ParameterizedTest
    @CsvSource({
        "evil.example:PORT, 421",
        "localhost.evil.example:PORT, 421",
        "127.0.0.1.evil.example:PORT, 421",
        "localhost:PORT, 200",
        "[::1]:PORT, 200",
        "own.example:PORT, 200",
        "proxy.example, 200"
    })
    void refusesAForeignNameThatLeadsToItsPort(String host, int status) throws IOException {
        int port = server.boundPort().orElseThrow();
        String request =
                "GET /healthz/live HTTP/1.0\r\nHost: " + host.replace("PORT", Integer.toString(port)) + "\r\n\r\n";

        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));

            assertThat(socket.getInputStream())
                    .asString(StandardCharsets.US_ASCII)
                    .startsWith("HTTP/1.1 " + status);
        }
    }

    @Test
    void endsTheSessionWithThePasswordAndWithTheRole() throws Exception {
        String admin = signIn(ADMIN);
        String viewer = signIn(VIEWER);

        node.accounts.edit(ADMIN).setPassword("another password");
        node.accounts.edit(VIEWER).setRole(AdminRole.NONE);

        assertThat(sessionStatus("Cookie", admin)).isEqualTo(401);
        assertThat(sessionStatus("Cookie", viewer)).isEqualTo(403);
    }

    @Test
    void endsEachCopyOfACookieAtTheSignOut() throws Exception {
        String cookie = signIn(ADMIN);
        String otherBrowser = signIn(ADMIN);

        HttpResponse<String> answer = send("DELETE", "/session", "", "Cookie", cookie, "Origin", site);

        assertThat(answer.body()).isEqualTo("{}");
        assertThat(answer.headers().firstValue("Set-Cookie").orElseThrow()).contains("Max-Age=0");
        assertThat(sessionStatus("Cookie", cookie)).isEqualTo(401);
        assertThat(sessionStatus("Cookie", otherBrowser)).isEqualTo(200);
    }

    @Test
    void storesTheSignOutOfADisabledAccount() throws Exception {
        String cookie = signIn(ADMIN);
        node.accounts.edit(ADMIN).setEnabled(false);

        send("DELETE", "/session", "", "Cookie", cookie, "Origin", site);
        node.accounts.edit(ADMIN).setEnabled(true);

        assertThat(sessionStatus("Cookie", cookie)).isEqualTo(401);
    }

    /** A sender can hold back the end of a request, or put slow calls first, for minutes. */
    @ParameterizedTest
    @ValueSource(strings = {"password", "account", "role"})
    void refusesTheRestOfARequestOnceTheRightIsLost(String lost) throws Exception {
        duringVerify = () -> takeAway(lost, ADMIN, AdminRole.VIEWER);
        String both = calling("x:Cluster/verify").replace("]]", "],[\"x:Account/setRole\",{},\"1\"]]");

        HttpResponse<String> answer = api(signIn(ADMIN), both);

        assertThat(answer.body()).contains("\"type\":\"forbidden\"");
        assertThat(calls).hasSize(2).last().asString().startsWith(ADMIN + " x:Account/setRole refused");
    }

    @Test
    void letsNoCallUndoTheDismissalOfItsCaller() throws Exception {
        duringVerify = () -> {
            takeAway("role", ADMIN, AdminRole.NONE);
            var _ = node.accounts.edit(ADMIN).setRole(AdminRole.ADMIN);
        };
        String cookie = signIn(ADMIN);

        assertThat(api(cookie, calling("x:Cluster/verify")).statusCode()).isEqualTo(200);

        assertThat(api(cookie, calling("x:Cluster/get")).statusCode()).isEqualTo(403);
    }

    private void takeAway(String lost, String address, AdminRole left) {
        var _ = switch (lost) {
            case "password" -> node.accounts.edit(address).setPassword("another password");
            case "account" -> node.accounts.edit(address).setEnabled(false);
            default -> node.accounts.edit(address).setRole(left);
        };
    }

    @Test
    void takesItsOwnTokenAndNoneForMail() throws Exception {
        LoginOutcome.Accepted ada = (LoginOutcome.Accepted) node.logins.vouch(ADMIN);
        String token = tokens.issue(ada.account(), ada.credential(), AccessTokens.Use.PROGRAM, Duration.ofDays(1));
        String own = tokens.issue(ada.account(), ada.credential(), AccessTokens.Use.ADMINISTRATION, Duration.ofDays(1));
        String basic = Base64.getEncoder().encodeToString((ADMIN + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));

        assertThat(sessionStatus("Authorization", "Basic " + basic)).isEqualTo(200);
        assertThat(sessionStatus("Authorization", "Bearer " + own)).isEqualTo(200);
        assertThat(sessionStatus("Authorization", "Bearer " + token)).isEqualTo(401);
    }

    @Test
    void signsInByALinkOnce() throws Exception {
        LoginOutcome.Accepted ada = (LoginOutcome.Accepted) node.logins.vouch(ADMIN);
        AccountId account = ada.account();
        String link = "{\"link\":\"" + signIn.link(account, ada.credential()) + "\"}";

        assertThat(send("POST", "/session", link, "Origin", site).statusCode()).isEqualTo(200);
        assertThat(send("POST", "/session", link, "Origin", site).statusCode()).isEqualTo(401);
    }

    @Test
    void refusesTheLinkOfAnotherNodeOrAnEarlierStart() throws Exception {
        LoginOutcome.Accepted ada = (LoginOutcome.Accepted) node.logins.vouch(ADMIN);
        SignIn other = new SignIn(node.logins, tokens, ended, node.accounts, () -> "test");
        String link = "{\"link\":\"" + other.link(ada.account(), ada.credential()) + "\"}";

        HttpResponse<String> answer = send("POST", "/session", link, "Origin", site);

        assertThat(answer.statusCode()).isEqualTo(401);
        assertThat(answer.body()).contains("for another node");
    }

    @Test
    void refusesAnAppPasswordAndItsTokens() throws Exception {
        WriteResult<String> made = new AppPasswords(node.store, node.writer, Sources.system()).add(ADMIN, "phone");
        String password = ((WriteResult.Done<String>) made).value();
        LoginOutcome.Accepted ada = (LoginOutcome.Accepted) node.logins.verify(ADMIN, password);
        Function<AccessTokens.Use, String> token =
                use -> tokens.issue(ada.account(), ada.credential(), use, SignIn.LINK_VALIDITY);
        String form = "{\"name\":\"" + ADMIN + "\",\"password\":\"" + password + "\"}";
        String link = "{\"link\":\"" + signIn.link(ada.account(), ada.credential()) + "\"}";
        String basic = Base64.getEncoder().encodeToString((ADMIN + ":" + password).getBytes(StandardCharsets.UTF_8));
        String call = calling("x:Cluster/get");

        List<HttpResponse<String>> answers = List.of(
                send("POST", "/session", form, "Origin", site),
                send("POST", "/session", link, "Origin", site),
                send("POST", "/api", call, "Authorization", "Basic " + basic),
                send("POST", "/api", call, "Authorization", "Bearer " + token.apply(AccessTokens.Use.ADMINISTRATION)),
                send("GET", "/events", "", "Cookie", "agora-test=" + token.apply(AccessTokens.Use.SESSION)),
                send("POST", "/api", call, "Authorization", "Bearer " + token.apply(AccessTokens.Use.LINK)));

        assertThat(answers).map(HttpResponse::statusCode).containsExactly(403, 403, 403, 403, 403, 401);
        assertThat(answers.getFirst().body()).contains("an app password is for mail alone");
    }

    @Test
    void countsAndAuditsACallThatBreaks() throws Exception {
        long before = Room.ADMINISTRATORS.taken();
        duringVerify = () -> {
            calls.add("counted " + (Room.ADMINISTRATORS.taken() - before > 500_000));
            throw new StoreClosedException();
        };

        api(signIn(ADMIN), calling("x:Cluster/verify") + " ".repeat(900_000));

        assertThat(calls).contains("counted true").anyMatch(call -> call.contains("verify refused: it failed"));
    }

    @Test
    void givesSafariOnLoopbackACookieThatItKeeps() throws Exception {
        String login = "{\"name\":\"" + ADMIN + "\",\"password\":\"" + PASSWORD + "\"}";

        var answer = send("POST", "/session", login, "Origin", site, "User-Agent", "Version/18.0 Safari/605.1.15");

        assertThat(answer.headers().firstValue("Set-Cookie").orElseThrow()).doesNotContain("Secure");
    }

    @Test
    void streamsEvents() throws Exception {
        HttpResponse<String> answer = send("GET", "/events", "", "Cookie", signIn(VIEWER));

        assertThat(answer.headers().firstValue("Content-Type")).hasValue("text/event-stream");
        assertThat(answer.headers().firstValue("X-Accel-Buffering")).hasValue("no");
        assertThat(answer.body()).contains("data: {\"kind\":\"StateChanged\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"password", "account", "role", "session", "time"})
    void endsTheEventsOfWhoLostTheRightToThem(String lost) throws Exception {
        isTailEndless = true;
        String cookie = signIn(VIEWER);
        HttpRequest request = HttpRequest.newBuilder(URI.create(site + "/events"))
                .header("Cookie", cookie)
                .build();
        try (Stream<String> lines =
                client.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
            switch (lost) {
                case "session" -> send("DELETE", "/session", "", "Cookie", cookie, "Origin", site);
                case "time" -> skipped = EndedSessions.VALIDITY;
                default -> takeAway(lost, VIEWER, AdminRole.NONE);
            }

            assertThat(CompletableFuture.supplyAsync(lines::toList)).succeedsWithin(Duration.ofSeconds(30));
        }
    }

    @Test
    void servesItsPagesAndNoOtherFile() throws Exception {
        HttpResponse<String> page = send("GET", "/", "");
        String tag = page.headers().firstValue("ETag").orElseThrow();

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'self'", "frame-ancestors 'none'");
        assertThat(send("GET", "/", "", "If-None-Match", tag).statusCode()).isEqualTo(304);
        assertThat(send("GET", "/app.js", "").body())
                .as("not packed, for gzip was not asked for")
                .contains("import ");
        assertThat(send("GET", "/lit-html.js", "").statusCode())
                .as("the library, which the build unpacks")
                .isEqualTo(200);
        assertThat(send("GET", "/../AdminSite.class", "").statusCode()).isEqualTo(404);
        assertThat(send("GET", "/none.js", "").statusCode()).isEqualTo(404);
    }

    @Test
    void sendsAllItsFilesInFewerThan50000Bytes() throws Exception {
        long bytes = 0;
        Path page = Path.of("target/classes/dev/agora/core/admin/web/page");
        try (Stream<Path> files = Files.walk(page)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                var fields = send("GET", "/" + page.relativize(file), "", "Accept-Encoding", "gzip")
                        .headers();
                bytes += fields.firstValueAsLong("Content-Length").orElseThrow();
            }
        }

        assertThat(bytes).isBetween(10_000L, 50_000L);
    }

    @Test
    void takesNoChangeOnAReplicaThatIsBehind() throws Exception {
        String cookie = signIn(ADMIN);
        node.log.unapplied = 1;

        var answer = api(cookie, calling("x:Account/delete"));

        assertThat(answer.body()).contains("forbidden");
    }

    @Test
    void refusesTheRestOfARequestOnceItsKeyIsRemoved() throws Exception {
        duringVerify = () -> key = TestKeys.named("the next key of the administration's tests");
        String both = calling("x:Cluster/verify").replace("]]", "],[\"x:Account/issueToken\",{},\"1\"]]");

        assertThat(api(signIn(ADMIN), both).body()).contains("forbidden").doesNotContain("issueToken");
    }

    @Test
    void blocksAnAddressWithoutAMajority() throws Exception {
        String cookie = signIn(ADMIN);
        node.log.hasMajority = false;

        api(cookie, calling("x:BlockedAddress/block"));

        assertThat(calls).containsExactly(ADMIN + " x:BlockedAddress/block");
    }
}
