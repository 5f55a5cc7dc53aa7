package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web interface of a real node in a real browser. */
class WebIT {
    private static final String OTHER = "grace@agora.example";

    /** Each page by its link, and words that stand on it. */
    private static final Map<String, String> PAGES = Map.of(
            "Events", "What the nodes tell each other",
            "Blocked addresses", "No address is blocked",
            "Certificates", "self-signed certificate",
            "Accounts", ProcessCluster.ADDRESS,
            "Tasks", "Took",
            "Audit", "gave " + ProcessCluster.ADDRESS + " the role admin",
            "Settings", "cluster.key",
            "Cluster › Coordinator", "stwt.agora");

    /** Goal: an administrator sees the cluster, changes it, and sees a node die. Method: each page in both themes, below a proxy's path; then a switch of the coordinator, a viewer, kills and a freeze. */
    @Test
    void anAdministratorSeesAndChangesTheCluster(@TempDir Path folder) throws Exception {
        try (ProcessCluster cluster = ProcessCluster.start(folder, "");
                BrokerProcess broker = BrokerProcess.start("nats", folder)) {
            NodeProcess node = cluster.node(1);
            refusesWhatCannotWork(node);
            node.run("account", "role", ProcessCluster.ADDRESS, "admin");
            try (PathProxy proxy = new PathProxy(link(node).getPort());
                    WebPage page = WebPage.open(link(node, proxy))) {
                page.awaitText("Mail is flowing.");
                page.await("[aria-label^='Latency of deliveries']");
                assertThat(page.barriers()).isEmpty();
                for (Map.Entry<String, String> each : PAGES.entrySet()) {
                    page.go(each.getKey());
                    page.awaitText(each.getValue());
                    assertThat(page.barriers()).as(each.getKey()).isEmpty();
                    assertThat(page.fitsAPhone()).as(each.getKey()).isTrue();
                }

                page.go("Blocked addresses");
                page.awaitText("Never blocked (security.allowed-ips): none");
                page.awaitText("on all nodes together");
                page.fill("Address or range", "198.51.100.0/28");
                page.press("Block");
                page.awaitText("198.51.100.0/28 is blocked on all nodes.");

                turnsThePagesOfALongList(page, node);
                refusesAStaleBlock(page, cluster.node(2));
                showsTheCertificateOfEachNode(page);
                refusesAStaleCertificate(page, cluster.node(2));
                filtersEvents(page, cluster);
                findsByKeyboard(page);
                followsAnAccountWhileAnAppPasswordIsTyped(page, cluster.node(2));
                refusesAStaleForm(page, cluster);
                movesAnAlias(page, node);
                renamesAndKeepsTheRowOpen(page);
                keepsTypingWhenARowComesIn(page, cluster);
                offersNoWayToShutOneselfOut(page);

                switchesTheCoordinator(page, cluster, broker);
                showsAnothersRollBack(page, cluster.node(2));
                showsADeadNode(page, cluster);
                assertThat(page.faults()).isEmpty();

                keepsAFormWhenTheSessionEnds(page);
                showsAViewerAllUntilTheSessionEnds(page, node);
                signsInWithoutAMajority(page, cluster, proxy);
                admitsThatItsNodeIsFrozen(page, node);
                assertThat(page.faults()).allMatch(fault -> fault.contains("status of 401"));
                assertThat(proxy.strays()).isEmpty();
            }
        }
    }

    private static URI link(NodeProcess node) throws IOException {
        return URI.create(node.run("ui").lines().toList().getFirst());
    }

    private static String link(NodeProcess node, PathProxy proxy) throws IOException {
        URI direct = link(node);
        return "http://" + direct.getHost() + ":" + proxy.port() + PathProxy.PATH + "/#" + direct.getRawFragment();
    }

    private static void switchesTheCoordinator(WebPage page, ProcessCluster cluster, BrokerProcess broker)
            throws IOException {
        page.go("Cluster › Coordinator");
        page.awaitText("agora-coordinator-nats");
        page.choose("Redis");
        page.fill("Auth secret", "meant for Redis");
        page.choose("NATS");
        assertThat(page.values()).doesNotContain("meant for Redis");
        page.fill("Addresses", "127.0.0.1:" + broker.port());
        page.fill("Auth secret", "for this server alone");
        page.press("Test connection");
        page.awaitText("Works.");
        cluster.node(2).run("coordinator", "set", "--type", "Disabled");
        page.awaitText("In use: None");
        page.press("Switch all nodes");
        page.awaitText("Somebody else has changed the coordinator meanwhile");

        page.press("Switch all nodes");
        page.awaitText("All nodes use it.");
        removesAStoredSecret(page, broker);
        keepsWhatWasTypedOverAnothersSwitch(page, cluster.node(2), broker);
    }

    /** The form has an address that leads nowhere. The other one's must not take its place unseen. */
    private static void keepsWhatWasTypedOverAnothersSwitch(WebPage page, NodeProcess other, BrokerProcess broker)
            throws IOException {
        other.run("coordinator", "set", "--type", "Nats", "--field=addresses=localhost:" + broker.port());
        page.press("Switch all nodes");
        page.awaitText("Somebody else has changed the coordinator meanwhile");

        assertThat(page.values()).contains("localhost:1,");
    }

    private static void showsAnothersRollBack(WebPage page, NodeProcess node) throws IOException {
        page.go("Tasks");
        page.go("Cluster › Coordinator");
        assertThatThrownBy(() -> node.run("coordinator", "set", "--type", "Redis", "--field=url=redis://127.0.0.1:1"))
                .hasMessageContaining("rolled back");
        page.awaitText("The last switch was rolled back. Node ");
    }

    private static void showsADeadNode(WebPage page, ProcessCluster cluster) throws IOException {
        page.go("Events");
        page.await(".grid tr:nth-child(3) [aria-label='hears it']");
        cluster.node(3).kill();
        page.await(".grid [aria-label='does not hear it']");
        page.go("Overview");
        page.awaitText("Mail is flowing. One node is down.");
        page.awaitText("'agora cluster remove 3'");
        assertThat(page.barriers()).isEmpty();
    }

    private static void keepsAFormWhenTheSessionEnds(WebPage page) {
        page.go("Certificates");
        page.fill("Private key", "half-pasted");
        page.forgetSession();
        page.await(".door input:focus");
        page.fill("Address", ProcessCluster.ADDRESS);
        page.fill("Password", ProcessCluster.PASSWORD);
        page.press("Sign in");
        page.awaitText("Store for all nodes");
        assertThat(page.values()).contains("half-pasted");
    }

    /** Ends at the form that signs in. */
    private static void showsAViewerAllUntilTheSessionEnds(WebPage page, NodeProcess node) throws Exception {
        String script = "<img src=x onerror=alert(1)><script>alert(2)</script>";
        node.ask(
                "x:BlockedAddress/block",
                JsonNodeFactory.instance
                        .objectNode()
                        .put("address", "192.0.2.1")
                        .put("reason", script));
        ObjectNode viewer = JsonNodeFactory.instance.objectNode().put("address", OTHER);
        node.ask("x:Account/enable", viewer);
        node.ask("x:Account/setRole", viewer.deepCopy().put("role", "viewer"));
        page.failNextOfSession();
        page.press("Sign out");
        page.awaitText("you may still be signed in");
        page.press("Sign out");
        page.fill("Address", OTHER);
        page.fill("Password", "not her password");
        page.press("Sign in");
        page.awaitText("wrong name or password");
        assertThat(page.barriers()).isEmpty();
        page.fill("Password", ProcessCluster.PASSWORD);
        page.press("Sign in");
        page.awaitText("who changes nothing");

        page.go("Blocked addresses");
        page.fill("Find", "192.0.2.1");
        page.awaitText(script);
        assertThat(page.has("main :is(img, script, form.line, td button)")).isFalse();

        assertThat(page.takeFaults()).allMatch(fault -> fault.contains("status of 401"));
        node.ask("x:Account/setRole", viewer.deepCopy().put("role", "none"));
        page.await(".door :text('a mail account without a role')");
        node.ask("x:Account/setRole", viewer.deepCopy().put("role", "viewer"));
        page.awaitText(script);
        assertThat(page.takeFaults()).allMatch(fault -> fault.contains("status of 403"));

        node.ask("x:Account/setPassword", viewer.put("password", "another good password"));
        page.awaitText("the session is over: sign in again");
    }

    private static void signsInWithoutAMajority(WebPage page, ProcessCluster cluster, PathProxy proxy)
            throws IOException {
        cluster.node(2).kill();
        page.follow(link(cluster.node(1), proxy));
        page.awaitText("New mail waits. Two nodes are down.");
        page.awaitText("Mail that is read here may be old.");
        page.go("Accounts");
        page.awaitText("What it shows may be old.");
        page.await("td:has-text('" + OTHER + "')");
        for (String name : List.of("Audit", "Blocked addresses")) {
            page.go(name);
            page.awaitText("What it shows may be old.");
        }
    }

    private static void admitsThatItsNodeIsFrozen(WebPage page, NodeProcess node) throws IOException {
        page.go("Overview");
        node.signal("STOP");
        try {
            page.awaitText("What follows is as of");
        } finally {
            node.signal("CONT");
        }
    }

    private static void refusesWhatCannotWork(NodeProcess node) {
        ObjectNode mailOnly = JsonNodeFactory.instance.objectNode().put("address", ProcessCluster.ADDRESS);
        ObjectNode none = JsonNodeFactory.instance.objectNode().put("type", "Disabled");
        ObjectNode misshapen =
                JsonNodeFactory.instance.objectNode().put("type", "Nats").put("fields", "host:4222");

        assertThatThrownBy(() -> node.ask("x:Account/signIn", mailOnly)).hasMessageContaining("without a role");
        assertThatThrownBy(() -> node.ask("x:Coordinator/test", none)).hasMessageContaining("no connection to test");
        assertThatThrownBy(() -> node.ask("x:Coordinator/test", misshapen)).hasMessageContaining("must be an object");
        misshapen.removeAll().putObject("fields").put("addresses", "host:4222");
        assertThatThrownBy(() -> node.ask("x:Coordinator/test", misshapen)).hasMessageContaining("need a type");
        misshapen
                .put("type", "Nats")
                .putObject("fields")
                .putArray("addresses")
                .add("host:4222")
                .addObject();
        assertThatThrownBy(() -> node.ask("x:Coordinator/test", misshapen)).hasMessageContaining("a list of these");
        assertThatThrownBy(() -> node.ask("x:Account/delete", mailOnly.put("ifinstate", "0")))
                .hasMessageContaining("did you mean 'ifInState'?");
    }

    private static void removesAStoredSecret(WebPage page, BrokerProcess broker) {
        page.fill("Addresses", "localhost:" + broker.port());
        page.press("Test connection");
        page.awaitText("type them again, or remove them");
        page.tick("Remove the stored");
        page.press("Test connection");
        page.awaitText("Works.");
        page.fill("Addresses", "localhost:1");
        assertThat(page.has("b:text('Works.')")).isFalse();
    }

    /** One range is blocked already, and it sorts first. */
    private static void turnsThePagesOfALongList(WebPage page, NodeProcess node) throws AdminException {
        for (int last = 100; last < 200; last++) {
            node.ask(
                    "x:BlockedAddress/block",
                    JsonNodeFactory.instance.objectNode().put("address", "203.0.113." + last));
        }
        page.awaitText("101 addresses are blocked");
        assertThat(page.staysInView(".notice")).isTrue();
        page.press("Next 100");
        page.await("tbody tr:only-child:has-text('203.0.113.199')");
        page.fill("Find", "113.150");
        page.await("tbody tr:only-child:has-text('203.0.113.150')");
    }

    /** The other block is not on the page that is shown, and its address is spelt in another way. */
    private static void refusesAStaleBlock(WebPage page, NodeProcess other) throws AdminException {
        page.fill("Address or range", "2001:DB8::7");
        other.ask(
                "x:BlockedAddress/block",
                JsonNodeFactory.instance
                        .objectNode()
                        .put("address", "2001:db8::7")
                        .put("reason", "spam"));
        page.awaitText("102 addresses are blocked");

        page.press("Block");
        page.awaitText("is blocked until it is lifted by now (spam), so your change was not made");
        page.await("tbody tr:only-child:has-text('spam')");

        page.press("Block");
        page.await("tbody tr:only-child:has-text('by an administrator')");
        page.click("[aria-label^='Admit 2001:db8:']");
        page.awaitText("is admitted again.");
    }

    private static void refusesAStaleCertificate(WebPage page, NodeProcess other) throws AdminException {
        TlsMaterial mine =
                SelfSigned.certificate(List.of("mail.agora.example"), WallClock.system(), RandomSource.secure());
        TlsMaterial theirs =
                SelfSigned.certificate(List.of("mail.agora.example"), WallClock.system(), RandomSource.secure());
        page.fill("Certificate chain", mine.chainPem());
        page.fill("Private key", mine.privateKeyPem());
        other.ask(
                "x:Certificate/add",
                JsonNodeFactory.instance
                        .objectNode()
                        .put("chain", theirs.chainPem())
                        .put("key", theirs.privateKeyPem()));
        page.await("td:has-text('mail.agora.example')");

        page.submitTwice();
        page.awaitText("A certificate was added, renewed or removed meanwhile");

        page.press("Store for all nodes");
        page.awaitText("Stored. All nodes show it");
    }

    /** Each node has made its own. */
    private static void showsTheCertificateOfEachNode(WebPage page) {
        page.go("Certificates");
        page.await("tbody tr:nth-child(3) td:nth-child(2):has-text('127.0.0.1')");
    }

    private static void filtersEvents(WebPage page, ProcessCluster cluster) throws AdminException {
        page.goToEventsWithoutAStream();
        page.awaitText("so some may be missing");
        page.await("td:nth-child(2):text-matches('^[0-9]+[.][0-9]$')");
        page.fill("Account or words", ProcessCluster.ADDRESS);
        ObjectNode account =
                JsonNodeFactory.instance.objectNode().put("address", OTHER).put("password", ProcessCluster.PASSWORD);
        cluster.node(2).ask("x:Account/add", account);
        cluster.node(2).ask("x:Account/disable", account.retain("address"));
        page.awaitText("None of the last events fits.");
        page.fill("Account or words", OTHER);
        page.select("Kind", "CredentialRevoked");
        page.select("Node", "2");
        page.await(".log tr:has-text('CredentialRevoked'):has-text('" + OTHER + "')");
        page.select("Node", "3");
        page.awaitText("None of the last events fits.");
    }

    /** Ends with the other account open. */
    private static void findsByKeyboard(WebPage page) throws IOException {
        page.key("Control+k");
        page.type("node");
        page.awaitText("Three results.");
        assertThat(page.barriers()).isEmpty();
        page.key("ArrowUp");
        page.key("Enter");
        page.await("article:focus:has-text('node 3')");

        page.key("Control+k");
        page.type("grace");
        page.awaitText("One result.");
        page.key("Enter");
        page.await("tr:has-text('" + OTHER + "') button[aria-expanded=true]:focus");
    }

    private static void followsAnAccountWhileAnAppPasswordIsTyped(WebPage page, NodeProcess other) throws IOException {
        page.fill("New app password for", "phone");
        other.run("account", "alias", OTHER, "hopper@agora.example");
        page.await(".tools .row:has-text('hopper@agora.example')");
    }

    /** The page has heard of the other change before the form is sent, and still sends the state in which typing began. */
    private static void refusesAStaleForm(WebPage page, ProcessCluster cluster) throws AdminException {
        page.fill("Quota in GiB", "5");
        cluster.node(2)
                .ask(
                        "x:Account/setQuota",
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("address", OTHER)
                                .put("octets", 1L << 30));
        page.awaitText("1.0 GiB");
        page.press("Set");
        page.awaitText("Somebody else has changed the account " + OTHER + " meanwhile");

        page.fill("Quota in GiB", "5");
        page.submitTwice();
        page.awaitText("5.0 GiB");
        assertThat(page.has(".notice.bad")).as("the second call is refused").isFalse();
        // The form is reset after each change, and an empty field meant "no quota".
        page.await("input[name=quota][value='5']:valid");
    }

    private static void movesAnAlias(WebPage page, NodeProcess node) throws IOException {
        node.run("account", "alias", ProcessCluster.ADDRESS, "info@agora.example");
        page.fill("Another address", "Info@agora.example");
        page.key("Enter");
        page.awaitText("info@agora.example is an alias of " + ProcessCluster.ADDRESS);

        page.press("Move it here");

        page.awaitText("Mail for info@agora.example comes here now.");
        page.await("[aria-label='Take away info@agora.example']");
        page.await(".notice button:focus");
    }

    private static void renamesAndKeepsTheRowOpen(WebPage page) {
        page.press("Rename to info@agora.example");
        page.awaitText("The account is info@agora.example now");
        page.press("Rename to " + OTHER);
        page.await("[aria-label='Take away info@agora.example']");
    }

    private static void offersNoWayToShutOneselfOut(WebPage page) {
        page.press("Change " + ProcessCluster.ADDRESS);
        page.awaitText("This is your own account.");
        assertThat(page.has(".tools :is([aria-pressed], .danger)")).isFalse();
    }

    private static void keepsTypingWhenARowComesIn(WebPage page, ProcessCluster cluster) throws AdminException {
        page.fill("Another address", "half-typed");
        cluster.node(2)
                .ask(
                        "x:Account/add",
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("address", "aaa@agora.example")
                                .put("password", "long enough"));
        page.awaitText("aaa@agora.example");

        assertThat(page.values()).contains("half-typed");
        page.fill("Password", "long enough");
        page.fill("Address", "bbb@agora.example");
        assertThat(page.submitAndType("ccc@agora.example")).contains("Sending").doesNotContain("comes here now");
        page.awaitText("bbb@agora.example is there.");
        assertThat(page.values()).contains("ccc@agora.example").doesNotContain("long enough");
    }
}
