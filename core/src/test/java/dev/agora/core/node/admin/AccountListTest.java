package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.security.AdminRole;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.jmap.call.Json;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of 300 accounts with an alias each, over a real store. */
class AccountListTest {
    private SingleNodeMail node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        node.useLatestFormat();
        node.writeMany(300, number -> new Command.CreateAccount(user(number), "hash"));
        node.writeMany(
                300, number -> new Command.SetAlias(user(number), "alias" + (999 - number) + "@example.com", true));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void givesEachAccountOnceOverItsPages() throws AdminException {
        List<String> all = new ArrayList<>();
        ObjectNode arguments = Json.object().put("limit", 100);
        JsonNode page = Json.object();

        for (int turn = 0; turn < 3; turn++) {
            page = get(arguments.put("from", page.path("next").textValue()));
            all.addAll(page.findValuesAsText("address"));
        }

        assertThat(all)
                .isEqualTo(
                        IntStream.range(0, 300).mapToObj(AccountListTest::user).toList());
        assertThat(page.get("next").isNull()).isTrue();
    }

    @Test
    void readsOnlyTheRowsOfAPage() throws AdminException {
        JsonNode page = get(Json.object().put("from", user(150)).put("limit", 5));

        assertThat(page.findValuesAsText("address")).hasSize(5).startsWith(user(150));
        assertThat(node.counted.takeRows()).isLessThan(30);
    }

    @Test
    void findsAnAccountOnceByItsAliasesInAnyCase() throws AdminException {
        node.write(new Command.SetAlias(user(7), "a.alias992@example.net", true));

        JsonNode page = get(Json.object().put("text", "ALIAS992"));

        assertThat(page.findValuesAsText("address")).containsExactly(user(7));
    }

    @Test
    void endsAPageEarlyWhenItHasManyAliases() throws AdminException {
        for (int account = 0; account < 11; account++) {
            String address = user(account);
            node.writeMany(999, number -> new Command.SetAlias(address, "z" + number + address, true));
        }

        JsonNode page = get(Json.object());

        assertThat(page.path("list")).hasSize(10);
        assertThat(page.path("next").asText()).isEqualTo(user(10));
    }

    @Test
    void givesTheAccountsWithTheNamedIds() throws AdminException {
        ObjectNode arguments = Json.object();
        arguments.putArray("ids").add(3).add(5000);

        assertThat(get(arguments).findValuesAsText("address")).containsExactly(user(2));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'limit':0}",
                "{'limit':1001}",
                "{'limit':'5'}",
                "{'ids':1}",
                "{'ids':[0]}",
                "{'ids':[1],'text':'a'}"
            })
    void refusesArgumentsOutOfRange(String arguments) {
        byte[] json = arguments.replace('\'', '"').getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> get(Json.read(json))).hasFieldOrPropertyWithValue("type", "invalidArguments");
    }

    @Test
    void findsAnAdministratorBehindTheFirstPage() throws AdminException {
        node.writeMany(1000, number -> new Command.CreateAccount("early" + number + "@example.org", "hash"));
        assertThat(new AccountList(node.accounts).firstAdministrator()).isEmpty();

        node.accounts.edit(user(299)).setRole(AdminRole.ADMIN);

        assertThat(new AccountList(node.accounts).firstAdministrator()).contains(user(299));
    }

    private JsonNode get(JsonNode arguments) throws AdminException {
        return new AccountList(node.accounts).get(arguments);
    }

    @Test
    void listsWithoutAMajorityOnlyWhenAskedForLocalRows() throws AdminException {
        node.accounts.add("local@example.org", "a good password");
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no majority is in sight");
        ObjectNode arguments = JsonNodeFactory.instance.objectNode().put("text", "local@");
        AccountList list = new AccountList(node.accounts);

        assertThatThrownBy(() -> list.get(arguments)).hasMessageContaining("cannot confirm");
        assertThat(list.get(arguments.put("local", true)).path("list")).hasSize(1);
    }

    private static String user(int number) {
        return "user" + (100 + number) + "@example.org";
    }
}
