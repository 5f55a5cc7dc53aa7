package dev.agora.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.AdminServer;
import dev.agora.core.admin.StateCheck;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.security.AdminRole;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ifInState} with the accounts of a real store. */
class AdminStatesTest {
    private static final String ADA = "ada@example.org";
    private static final String SET_QUOTA = "x:Account/setQuota";

    private SingleNodeMail node;
    private StateCheck check;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        node.accounts.add(ADA, "a good password");
        check = new StateCheck(new AdminStates(node.accounts, node.store, () -> false));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void carriesOutCallsWithThePresentStateOrNone() throws AdminException {
        ObjectNode read = read();
        node.accounts.add("bob@example.org", "a good password");

        assertThat(call(SET_QUOTA, read, given -> given)).isSameAs(read);
        assertThat(call(SET_QUOTA, read.put("address", "Ada@example.org"), given -> given))
                .isSameAs(read);
        assertThat(call(SET_QUOTA, read.putNull("ifInState"), given -> given)).isSameAs(read);
    }

    @Test
    void refusesAfterEachKindOfChangeToTheAccount() {
        List<Runnable> changes = List.of(
                () -> node.accounts.setQuota(ADA, 7),
                () -> node.accounts.setAlias(ADA, "info@example.org", true),
                () -> node.accounts.setRole(ADA, AdminRole.VIEWER),
                () -> node.accounts.setPassword(ADA, "another password"),
                () -> node.accounts.setEnabled(ADA, false),
                () -> node.accounts.delete(ADA));

        for (Runnable change : changes) {
            ObjectNode read = read();
            change.run();

            assertThatThrownBy(() -> call(SET_QUOTA, read, _ -> fail("the change was made")))
                    .hasFieldOrPropertyWithValue("type", "stateMismatch")
                    .hasMessageContainingAll("somebody else", ADA, "repeat your change");
        }
    }

    @Test
    void refusesASecondCallWhileTheFirstIsUnderWay() {
        ObjectNode read = read();

        assertThatThrownBy(() -> call(SET_QUOTA, read, _ -> call("x:Account/delete", read, given -> given)))
                .hasFieldOrPropertyWithValue("type", "stateMismatch")
                .hasMessageContaining("at this moment");
    }

    @Test
    void refusesAStateThatTheMethodWouldIgnore() {
        assertThatThrownBy(() -> call("x:Account/add", read(), given -> given))
                .hasMessageContaining("leave out ifInState");
    }

    @Test
    void refusesWhenTheNodeCannotCatchUp() {
        assertThatThrownBy(() -> call("x:Coordinator/set", read(), given -> given))
                .hasFieldOrPropertyWithValue("type", "refused")
                .hasMessageContaining("cannot confirm");
    }

    private ObjectNode read() {
        String state = node.accounts.list().orElseThrow().getFirst().state();
        return JsonNodeFactory.instance.objectNode().put("address", ADA).put("ifInState", state);
    }

    private JsonNode call(String method, ObjectNode arguments, AdminHandler handler) throws AdminException {
        AdminServer.Commands guarded =
                check.guard(new AdminServer.Commands(Map.of(method, handler), Map.of(), Map.of()));
        return Objects.requireNonNull(guarded.handlers().get(method)).handle(arguments);
    }
}
