package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.security.AddressPolicy;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.security.SecurityNode;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an administrator is told of blocks, over a real store. */
class AddressAdminTest {
    private SecurityNode node;

    @BeforeEach
    void start(@TempDir Path folder) {
        Duration hour = Duration.ofHours(1);
        AddressPolicy policy =
                new AddressPolicy(10, 10, hour, hour, AddressRanges.none(), AddressRanges.parse(List.of("10.1.2.3")));
        node = new SecurityNode(1, folder, policy, new CopyOnWriteArrayList<>());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void namesTheRangeThatKeepsAnAddressOut() throws AdminException {
        call("block", address("192.0.2.0/24"));
        call("block", address("192.0.2.0"));

        JsonNode lifted = call("unblock", address("192.0.2.0"));

        assertThat(lifted.path("warnings").toString()).contains("192.0.2.0/24");
        assertThatThrownBy(() -> call("unblock", address("192.0.2.7"))).hasMessageContaining("unblock 192.0.2.0/24");
        assertThatThrownBy(() -> call("unblock", address("192.0.2.0/23"))).hasMessageContaining("is not blocked");
        assertThat(call("unblock", address("192.0.2.0/24")).path("warnings")).isEmpty();
    }

    @Test
    void warnsWhoBlocksAnMtaOrABalancer() throws AdminException {
        assertThat(call("block", address("10.1.0.0/16")).path("warnings").toString())
                .contains("lmtp.trusted-ips");
    }

    @Test
    void warnsWhoShortensAnothersBlock() throws AdminException {
        call("block", address("192.0.2.7").put("reason", "spam"));

        JsonNode shorter = call("block", address("192.0.2.7").put("forMillis", 60_000));

        assertThat(shorter.path("warnings").toString()).contains("would have lasted until it is lifted: spam");
        assertThat(call("block", address("192.0.2.7")).path("warnings")).isEmpty();
    }

    @Test
    void findsABlockByAnAddressInAnySpelling() throws AdminException {
        call("block", address("2001:db8::/64"));
        call("block", address("192.0.2.0/24"));

        for (String text : List.of("2001:db8::/64", "2001:DB8::7", "192.0.2.7", "192.0.")) {
            assertThat(call("get", JsonNodeFactory.instance.objectNode().put("text", text))
                            .path("list"))
                    .as(text)
                    .hasSize(1);
        }
    }

    /** Who makes an automatic block last copies its reason from the list. */
    @Test
    void keepsMailOutWhateverTheReasonSays() throws AdminException {
        call("block", address("192.0.2.7").put("reason", "10 failed logins"));

        assertThat(node.blocking.mayDeliver(InetAddress.ofLiteral("192.0.2.7"))).isFalse();
    }

    @Test
    void refusesToReplaceOrLiftABlockThatWasNotSeen() throws AdminException {
        String seen = call("block", address("192.0.2.7").put("ifInState", "none"))
                .path("state")
                .asText();
        call("block", address("192.0.2.7").put("reason", "spam").put("ifInState", seen));

        for (String method : List.of("block", "unblock")) {
            for (String stale : List.of("none", seen)) {
                assertThatThrownBy(() -> call(method, address("192.0.2.7").put("ifInState", stale)))
                        .hasFieldOrPropertyWithValue("type", "stateMismatch")
                        .hasMessageContaining("192.0.2.7/32 is blocked until it is lifted by now (spam)");
            }
        }
    }

    @Test
    void givesTheStateOfARangeInAnySpelling() throws AdminException {
        call("block", address("2001:db8::7"));
        ObjectNode search = JsonNodeFactory.instance.objectNode().put("text", "2001:DB8:0::7");
        ObjectNode seen =
                address("2001:db8::7").set("ifInState", call("get", search).path("state"));

        call("unblock", seen);

        assertThat(call("get", search).path("state").asText()).isEqualTo("none");
        assertThatThrownBy(() -> call("unblock", seen)).hasMessageContaining("is not blocked any more");
    }

    private static ObjectNode address(String address) {
        return JsonNodeFactory.instance.objectNode().put("address", address);
    }

    private JsonNode call(String method, ObjectNode arguments) throws AdminException {
        AddressAdmin admin = new AddressAdmin(node.blocking, new MemberAddresses(node));
        return Objects.requireNonNull(admin.handlers().get("x:BlockedAddress/" + method))
                .handle(arguments);
    }
}
