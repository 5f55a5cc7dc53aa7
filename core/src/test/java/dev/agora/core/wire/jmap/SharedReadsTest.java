package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.mail.objects.SharedAccount;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.OperationId;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A method about many messages asks the store far less often than once for each: on a front end each read is a call to another node. Message {@code n} and
 * message {@code n + 250} are thread {@code n}.
 */
final class SharedReadsTest extends OnJmapNode {
    private static final int THREADS = 250;
    private static final int MESSAGES = 2 * THREADS;

    @BeforeEach
    void fill() {
        node.node.fill(
                node.account,
                MESSAGES,
                number -> "Message-ID: <e%1$d@x>\r\nReferences: <t%2$d@x>\r\n\r\nof e%1$d"
                        .formatted(number + 1, number % THREADS));
    }

    @Test
    void givesEachMessageItsOwnText() throws IOException {
        JsonNode list =
                call("Email/get", "{'ids':null,'fetchTextBodyValues':true}").path("list");

        assertThat(list)
                .hasSize(MESSAGES)
                .allSatisfy(email -> assertThat(
                                email.path("bodyValues").findPath("value").asText())
                        .isEqualTo("of " + email.path("id").asText()));
    }

    /** With a step of 1 all threads share a scan, and with one of 40 none do. */
    @ParameterizedTest
    @ValueSource(ints = {1, 7, 8, 40})
    void givesEachThreadItsOwnMessages(int step) throws IOException {
        List<Integer> threads = IntStream.iterate(THREADS, thread -> thread > 0, thread -> thread - step)
                .boxed()
                .toList();

        JsonNode list = call(
                        "Thread/get",
                        "{'ids':" + threads.stream().map("'t%d'"::formatted).toList() + "}")
                .path("list");

        assertThat(list)
                .map(thread -> thread.path("emailIds").toString())
                .isEqualTo(threads.stream()
                        .map(thread -> "[\"e%d\",\"e%d\"]".formatted(thread, thread + THREADS))
                        .toList());
    }

    @Test
    void findsThreadsByTheirKeywords() throws IOException {
        node.call(
                "Email/set",
                "{'update':{'e7':%1$s,'e258':%1$s,'e9':%1$s,'e259':%1$s}}".formatted("{'keywords/x':true}"));

        assertThat(query("{'someInThreadHaveKeyword':'x'}"))
                .containsExactlyInAnyOrder("e7", "e257", "e8", "e258", "e9", "e259");
        assertThat(query("{'allInThreadHaveKeyword':'x'}")).containsExactlyInAnyOrder("e9", "e259");
    }

    @Test
    void readsOnlyTheMessagesThatMayHaveAHeadersValue() throws IOException {
        var _ = node.node.counted.takeRows();

        assertThat(query("{'header':['Message-ID','77@X']}"))
                .containsExactlyInAnyOrder("e77", "e177", "e277", "e377", "e477");
        assertThat(node.node.counted.takeRows()).isLessThan(MESSAGES / 10);
    }

    @Test
    void readsOnlyTheMessagesWithOneOfSeveralWords() throws IOException {
        String either = "{'operator':'OR','conditions':[{'body':'e7'},{'text':'e7'},{'body':'e300','minSize':1},%s]}";
        var _ = node.node.counted.takeRows();

        assertThat(query(either.formatted("{'from':'nobody'}"))).containsExactlyInAnyOrder("e7", "e300");
        assertThat(node.node.counted.takeRows()).isLessThan(MESSAGES / 10);
        assertThat(query(either.formatted("{'minSize':1}"))).hasSameSizeAs(query("{}"));
        assertThat(query(either.formatted("{'operator':'NOT','conditions':[{'body':'of'}]}")))
                .containsExactlyInAnyOrder("e7", "e300");
    }

    @Test
    void ordersAlternativesAsAWalkDoes() throws IOException {
        List<String> all = query("{}");

        assertThat(query("{'operator':'OR','conditions':[{'body':'e7'},{'body':'of'}]}"))
                .isEqualTo(all);
    }

    @Test
    void findsAPartOfASignatureWhichTheIndexLacks() throws IOException {
        node.append("DKIM-Signature: b=K1nQzPj0xW7v+Lm3Tq9/Yb5Rc8Hd2Gs6Fe4A=\r\n\r\n");

        assertThat(query("{'header':['DKIM-Signature','0xW7v']}")).containsExactly("e501");
    }

    @Test
    void findsAFieldWithAQuoteOrBackslashInItsName() throws IOException {
        node.append("X-One\\Two: a\r\nX-Three\"Four: b\r\n\r\n");

        assertThat(query("{'header':['X-One\\u005CTwo']}")).containsExactly("e501");
        assertThat(query("{'header':['X-Three\\u0022Four']}")).containsExactly("e501");
    }

    @Test
    void readsNoFileForTheHeaderOfALargeMessage() throws IOException {
        node.append("List-Id: news\r\nSubject: rain\r\n\r\n" + "b".repeat(Body.MOST_INLINE_BYTES));
        assertThat(query("{'header':['List-Id']}")).as("the index has read it").containsExactly("e501");
        DurableFiles.deleteTree(folder.resolve("blobs"));

        assertThat(query("{'header':['List-Id','news']}")).containsExactly("e501");
        assertThat(call("Email/get", "{'ids':['e501'],'properties':['header:List-Id']}")
                        .at("/list/0/header:List-Id")
                        .asText())
                .isEqualTo(" news");
        assertThat(call("SearchSnippet/get", "{'emailIds':['e501'],'filter':{'subject':'rain'}}")
                        .at("/list/0/subject")
                        .asText())
                .isEqualTo("<mark>rain</mark>");
    }

    @Test
    void readsTheMessagesOfOneSetTogether() throws IOException {
        List<String> ids = IntStream.rangeClosed(2, MESSAGES - 1)
                .mapToObj("'e%d'"::formatted)
                .toList();

        JsonNode answer = call("Email/set", "{'update':{'e1':{'keywords/x':true},'e999':{}},'destroy':" + ids + "}");

        assertThat(answer.path("updated").has("e1")).isTrue();
        assertThat(answer.at("/notUpdated/e999/type").asText()).isEqualTo("notFound");
        assertThat(answer.path("destroyed")).hasSameSizeAs(ids);
    }

    @Test
    void givesNoSnippetOfAMessageThatIsPurgedBetweenTheReads() throws IOException {
        node.node.counted.afterRead = result -> {
            if (result.toString().contains("EmailObject")) {
                node.node.write(new Command.DeleteAccount("anna@example.org"));
                OperationId job =
                        node.node.store.read(MailReads::jobs).getFirst().id();
                node.node.write(new Command.Continue(node.account, job));
            }
        };

        JsonNode answer = node.call("SearchSnippet/get", "{'emailIds':['e1'],'filter':{'body':'of'}}");

        assertThat(answer.at("/list/0/preview").isNull()).as("%s", answer).isTrue();
    }

    private List<String> query(String filter) throws IOException {
        return call("Email/query", "{'filter':" + filter + "}")
                .path("ids")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    private JsonNode call(String method, String arguments) throws IOException {
        var _ = node.node.counted.takeCalls();
        JsonNode answer = node.call(method, arguments);
        assertThat(node.node.counted.takeCalls()).isLessThan(MESSAGES / 10);
        return answer;
    }

    @Test
    void readsManyMailboxesAndSharedAccountsAtOnce() throws IOException {
        node.node.writeMany(50, number -> new Command.CreateMailbox(node.account, "box" + number));
        node.node.writeMany(50, number -> new Command.CreateAccount(number + "@example.org", "hash"));
        List<ObjectChange> shares = IntStream.rangeClosed(2, 51)
                .mapToObj(owner ->
                        new ObjectChange(0, Optional.of(new SharedAccount(new AccountId(owner), true).encode())))
                .toList();
        node.node.write(new Command.SetObjects(node.account, ObjectKind.SHARED_ACCOUNT, shares));
        List<String> ids =
                IntStream.rangeClosed(1, 50).mapToObj("'m%d'"::formatted).toList();
        var _ = node.node.counted.takeCalls();

        assertThat(node.call("Mailbox/get", "{'ids':" + ids + "}").path("list")).hasSize(50);

        assertThat(node.node.counted.takeCalls()).isLessThan(20);
    }
}
