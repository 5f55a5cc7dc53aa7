package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.mail.query.EmailQuery;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Sources;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.jmap.account.AccountMethods;
import dev.agora.core.wire.jmap.call.JmapMethod;
import dev.agora.core.wire.jmap.call.JmapProcessor;
import dev.agora.core.wire.jmap.call.JmapRequest;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;
import dev.agora.core.wire.jmap.call.User;
import dev.agora.core.wire.jmap.email.BlobAccess;
import dev.agora.core.wire.jmap.email.EmailMethods;
import dev.agora.core.wire.jmap.mailbox.MailboxMethods;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Small requests that ask for much. The account's answers have a megabyte of room, and a message has 100,000 octets at most. */
final class AnswerRoomTest {
    private static final AccountId ANNA = new AccountId(1);
    private static final int MOST_OCTETS = 100_000;
    private static final String TOO_LARGE = "requestTooLarge";

    private final Room room = Room.ofUsers(2 << 20);

    @TempDir
    private Path folder = Path.of("");

    private SingleNodeMail node;
    private JmapProcessor processor;

    @BeforeEach
    void start() {
        node = new SingleNodeMail(folder);
        node.useLatestFormat();
        node.write(new Command.CreateAccount("anna@example.org", "hash"));
        BlobAccess blobs = new BlobAccess(node.objects);
        EmailQuery query = new EmailQuery(node.objects, node.search, new MailboxIndexes(), Duration.ofSeconds(30));
        List<JmapMethod> methods = new ArrayList<>(AccountMethods.all(blobs, MOST_OCTETS));
        methods.addAll(EmailMethods.all(new EmailMethods.Parts(query, blobs, Sources.system(), MOST_OCTETS)));
        methods.addAll(MailboxMethods.all());
        processor = new JmapProcessor(node.objects, methods, room, (_, _) -> true);
    }

    @AfterEach
    void stop() {
        node.close();
        assertThat(room.taken()).isZero();
    }

    @Test
    void stopsReferencesThatDoubleAnAnswer() throws Exception {
        String doubling = many(
                14,
                call -> "['Core/echo', {'#a': REF, '#b': REF}, 'NEXT']"
                        .replace("REF", "{'resultOf': '" + call + "', 'name': 'Core/echo', 'path': ''}")
                        .replace("NEXT", Integer.toString(call + 1)));

        JsonNode answers = call("['Core/echo', {'" + "k".repeat(1000) + "': 1}, '0'], " + doubling);

        assertThat(answers.findValuesAsText("type")).contains(TOO_LARGE);
        assertThat(Json.write(answers).length).isLessThan(1 << 20);
    }

    @Test
    void boundsIdsFromAnEarlierCallByTheRoomAndNamedOnesByTheirNumber() throws Exception {
        String destroy = "['Core/echo', {'ids': [IDS]}, '0'], ['Email/set', {'accountId': 'a1',"
                + " '#destroy': {'resultOf': '0', 'name': 'Core/echo', 'path': '/ids'}}, '1']";
        String some = many(501, number -> "'e" + (number + 1) + "'");

        JsonNode referenced = call(destroy.replace("IDS", some));
        JsonNode tooMany = call(destroy.replace("IDS", many(2_500, number -> "'e" + (number + 1) + "'")));
        JsonNode named = call("['Email/set', {'accountId': 'a1', 'destroy': [" + some + "]}, '0']");

        assertThat(referenced.at("/1/1/notDestroyed")).hasSize(501);
        assertThat(tooMany.at("/1/1/type").asText()).isEqualTo(TOO_LARGE);
        assertThat(named.at("/0/1/type").asText()).isEqualTo(TOO_LARGE);
    }

    @Test
    void refusesTwoPatchesOfOneObject() throws Exception {
        JsonNode answers = call("['Mailbox/set', {'accountId': 'a1', 'create': {'k': {'name': 'new'}}}, '0'],"
                + "['Mailbox/set', {'accountId': 'a1', 'update': {'#k': {}, 'NEW': {}}}, '1']"
                        .replace(
                                "NEW",
                                "m" + (node.mail.overview(ANNA).mailboxes().size() + 1)));

        assertThat(answers.at("/1/1/description").asText()).contains("twice");
    }

    @Test
    void countsALongNumberByItsDigits() throws Exception {
        String references = many(500, each -> "'#r" + each + "': {'resultOf': '0', 'name': 'Core/echo', 'path': '/n'}");

        JsonNode answers = call("['Core/echo', {'n': [" + many(5, _ -> "9".repeat(1000)) + "]}, '0'], ['Core/echo', {"
                + references + "}, '1']");

        assertThat(answers.at("/1/1/type").asText()).isEqualTo(TOO_LARGE);
    }

    @Test
    void countsTheAnswersOfAllCallsTogether() throws Exception {
        append("Subject: s\r\n\r\n", 300, Set.of());

        JsonNode answers = call(many(64, _ -> "['Email/query', {'accountId': 'a1'}, '0']"));

        assertThat(answers.at("/0/1/ids")).hasSize(300);
        assertThat(answers.at("/63/1/type").asText()).isEqualTo(TOO_LARGE);
    }

    @Test
    void stopsAMessageWhosePropertiesAndPartsMultiply() throws Exception {
        append("Content-Type: multipart/mixed; boundary=b\r\n\r\n" + "--b\r\n\r\nx\r\n".repeat(990), 1, Set.of());
        String get =
                "['Email/get', {'accountId': 'a1', 'ids': ['e1'], 'properties': ['textBody'], 'bodyProperties': [NAMES]}, '0']";

        JsonNode answers = call(get.replace("NAMES", many(100_000, name -> "'header:x" + name + "'")) + ", "
                + get.replace("NAMES", "'size'"));

        assertThat(answers.at("/0/1/type").asText()).isEqualTo(TOO_LARGE);
        assertThat(answers.at("/1/1/list/0/textBody"))
                .as("the room is free again")
                .hasSize(990);
    }

    @Test
    void countsAControlCharacterAsItIsWritten() throws Exception {
        JsonNode answers = call("['Blob/upload', {'accountId': 'a1', 'create': {'b': {'data': [{'data:asBase64': '"
                + "AQEB".repeat(33_000) + "'}]}}}, '0'], ['Blob/get', {'accountId': 'a1', 'ids': ['#b']}, '1']");

        assertThat(answers.at("/1/1/type").asText()).isEqualTo(TOO_LARGE);
    }

    @Test
    void refusesADraftThatNamesOneContentTooOften() throws Exception {
        String draft = "{'mailboxIds': {'m1': true}, 'bodyValues': {'t': {'value': '" + "x".repeat(50_000)
                + "'}}, 'attachments': [PARTS]}";

        JsonNode refused = call("['Email/set', {'accountId': 'a1', 'create': {'text': "
                        + draft.replace("PARTS", many(10_000, _ -> "{'partId': 't'}")) + ", 'blob': "
                        + draft.replace("PARTS", many(100, _ -> "{'blobId': 'r1'}")) + "}}, '0']")
                .at("/0/1/notCreated");

        assertThat(refused.findValuesAsText("type")).containsExactly("tooLarge", "tooLarge");
    }

    @Test
    void refusesTooManyRulesBlobsAndMailboxes() throws Exception {
        append("Subject: s\r\n\r\n", 1, Set.of());
        String mailboxes = "{'mailboxIds': {" + many(101, number -> "'m" + (number + 1) + "': true") + "}}";

        JsonNode answers = call(
                "['Email/query', {'accountId': 'a1', 'sort': [" + many(17, _ -> "{'property': 'size'}") + "]}, '0'],"
                        + "['Blob/upload', {'accountId': 'a1', 'create': {"
                        + many(501, number -> "'" + number + "': {}") + "}}, '1'],"
                        + "['Email/set', {'accountId': 'a1', 'create': {'c': " + mailboxes + "}, 'update': {'e1': "
                        + mailboxes + "}}, '2']");

        assertThat(answers.findValuesAsText("type"))
                .containsExactly("unsupportedSort", TOO_LARGE, "tooManyMailboxes", "tooManyMailboxes");
    }

    @Test
    void refusesAYearOfMoreThanFourDigits() throws Exception {
        JsonNode answers = call(
                "['Email/set', {'accountId': 'a1', 'create': {'c': {'mailboxIds': {'m1': true}, 'receivedAt': '+999999999-01-01T00:00:00Z'}}}, '0']");

        assertThat(answers.at("/0/1/notCreated/c/properties/0").asText()).isEqualTo("receivedAt");
    }

    @Test
    void writesNoYearOfMoreThanFourDigits() {
        assertThat(Json.date(Instant.parse("9999-12-31T23:59:59-01:00"))).isEqualTo("9999-12-31T23:59:59Z");
    }

    @Test
    void changesAllMessagesThoughTheyNeedSeveralOperations() throws Exception {
        append(
                "Subject: s\r\n\r\n",
                70,
                IntStream.range(0, 100).mapToObj(number -> "k" + number).collect(Collectors.toSet()));

        JsonNode answers = call("['Email/set', {'accountId': 'a1', 'update': {"
                + many(70, number -> "'e" + (number + 1) + "': {'keywords/$seen': true}") + "}}, '0']");

        assertThat(answers.at("/0/1/updated")).hasSize(70);
        assertThat(node.inbox(ANNA).unseen()).isZero();
    }

    @Test
    void refusesWhatTakesTooMuchForEachCopyOfAMessage() throws Exception {
        append("Subject: " + "s".repeat(100) + "\r\nMessage-ID: <1@x>\r\n\r\n", 1, Set.of());
        MailboxId inbox = new MailboxId(1);
        for (int count = 1; count < 16_384; count *= 2) {
            assertThat(node.mail.copy(ANNA, inbox, UidSet.range(1, count), inbox))
                    .isInstanceOf(WriteResult.Done.class);
        }
        String blob = call("['Email/get', {'accountId': 'a1', 'ids': ['e1']}, '0']")
                .at("/0/1/list/0/blobId")
                .asText();

        JsonNode answers =
                call("['Email/query', {'accountId': 'a1', 'sort': [{'property': 'subject'}], 'limit': 1}, '0'],"
                        + "['Thread/get', {'accountId': 'a1', 'ids': ['t1']}, '1'],"
                        + "['Blob/lookup', {'accountId': 'a1', 'ids': ['" + blob + "'], 'typeNames': ['Email']}, '2'],"
                        + "['Email/queryChanges', {'accountId': 'a1', 'sinceQueryState': '0'}, '3'],"
                        + "['Email/query', {'accountId': 'a1', 'sort': [{'property': 'size'}], 'position': -1}, '4'],"
                        + "['Email/changes', {'accountId': 'a1', 'sinceState': '0'}, '5']");

        assertThat(answers.findValuesAsText("type"))
                .containsExactly(TOO_LARGE, TOO_LARGE, TOO_LARGE, "cannotCalculateChanges");
        assertThat(answers.at("/4/1/ids/0").asText()).isEqualTo("e16384");
        assertThat(answers.at("/5/1/hasMoreChanges").asBoolean()).isTrue();
    }

    @Test
    void countsTheWorkOfReferencesThatFindNothing() throws Exception {
        String references =
                many(100, name -> "'#k" + name + "': {'resultOf': '0', 'name': 'Core/echo', 'path': '/a/*'}");

        JsonNode answers = call(
                "['Core/echo', {'a': [" + many(1000, _ -> "[]") + "]}, '0'], ['Core/echo', {" + references + "}, '1']");

        assertThat(answers.at("/1/1/type").asText()).isEqualTo(TOO_LARGE);
    }

    @Test
    void triesNoMoreObjectsWhenTheirErrorsFillTheRoom() throws Exception {
        String drafts =
                many(100, name -> "'" + name + "': {'mailboxIds': {'m1': true}, '" + "x".repeat(10_000) + "': 1}");

        JsonNode refused = call("['Email/set', {'accountId': 'a1', 'create': {" + drafts + "}}, '0']")
                .at("/0/1/notCreated");

        assertThat(refused.findValuesAsText("type"))
                .startsWith("invalidProperties")
                .endsWith("rateLimit");
    }

    @Test
    void givesTheBeginningOfATextThatHasNoRoomAsAWhole() throws Exception {
        append("\r\n" + "x".repeat(600_000), 1, Set.of());

        JsonNode answers = call(
                "['Email/get', {'accountId': 'a1', 'ids': ['e1'], 'fetchAllBodyValues': true, 'maxBodyValueBytes': 3}, '0']");

        assertThat(answers.findValuesAsText("value")).containsExactly("xxx");
    }

    @Test
    void changesAMessageWhileOtherRequestsFillTheRoom() throws Exception {
        append("\r\nx", 1, Set.of());
        Allowance others = room.of(ANNA);
        assertThat(others.take(2 << 20)).isFalse();

        JsonNode answers = call("['Email/set', {'accountId': 'a1', 'update': {'e1': {'keywords/$seen': true}}}, '0']");
        others.giveBack();

        assertThat(answers.at("/0/1/updated").has("e1")).as("%s", answers).isTrue();
    }

    @Test
    void countsTheHitsOfEachCondition() throws Exception {
        append("To: a@b.example\r\n\r\n", 500, Set.of());

        JsonNode answers = call("['Email/query', {'accountId': 'a1', 'filter': {'operator': 'OR', 'conditions': ["
                + many(200, length -> "{'to': 'a" + "!".repeat(length) + "'}") + "]}}, '0']");

        assertThat(answers.at("/0/1/type").asText()).isEqualTo(TOO_LARGE);
    }

    @Test
    void countsTheKeysByWhichMailboxesAreSorted() throws Exception {
        node.writeMany(
                200,
                number -> new Command.CreateMailbox(
                        ANNA, Character.toString(0xFDFA).repeat(300) + number));

        JsonNode answers = call("['Mailbox/query', {'accountId': 'a1', 'sort': [{'property': 'name'}]}, '0']");

        assertThat(answers.at("/0/1/type").asText()).isEqualTo(TOO_LARGE);
    }

    @Test
    void countsTheTextOfOneSnippetAtATime() throws Exception {
        append("\r\n" + "word ".repeat(12_000), 3, Set.of());
        append("\r\n" + "word ".repeat(100_000), 1, Set.of());
        String get = "['SearchSnippet/get', {'accountId': 'a1', 'filter': {'body': 'word'}, 'emailIds': [IDS]}, '0']";

        JsonNode answers = call(get.replace("IDS", "'e1', 'e2', 'e3'") + "," + get.replace("IDS", "'e4'"));

        assertThat(answers.at("/0/1/list")).hasSize(3);
        assertThat(answers.at("/1/1/type").asText()).isEqualTo(TOO_LARGE);
    }

    @Test
    void weighsEachTextByItsOctetsAndTheirCopy() {
        for (String letter : List.of("x", "\"", "\n", "ä", "€", "😀")) {
            JsonNode text = Json.array().add(letter.repeat(1000));

            assertThat(Json.weight(text)).as(letter).isGreaterThan(2L * Json.write(text).length);
        }
    }

    private void append(String message, int count, Set<String> flags) {
        try (Spool spool = node.spool(message.getBytes(StandardCharsets.UTF_8))) {
            var mails = Collections.nCopies(count, new MailService.NewMail(spool, flags, Instant.EPOCH));
            assertThat(node.mail.append(ANNA, new MailboxId(1), mails)).isInstanceOf(WriteResult.Done.class);
        }
    }

    @Test
    void countsTheKeywordsOfMessagesThatItReads() throws Exception {
        append(
                "\r\nx",
                60,
                IntStream.range(0, 100)
                        .mapToObj(number -> "k".repeat(240) + number)
                        .collect(Collectors.toSet()));
        String ids = many(60, number -> "'e" + (number + 1) + "'");

        JsonNode answers = call("['Email/get', {'accountId': 'a1', 'properties': ['id'], 'ids': [" + ids + "]}, '0']");

        assertThat(answers.at("/0/1/type").asText()).isEqualTo(TOO_LARGE);
    }

    @Test
    void countsAddressesThatItParsesAndDoesNotGive() throws Exception {
        append("To: " + "a@b,".repeat(4000) + "\r\n\r\n", 1, Set.of());

        JsonNode answers = call("['Email/get', {'accountId': 'a1', 'properties': ['subject'], 'ids': ['e1']}, '0']");

        assertThat(answers.at("/0/1/type").asText()).isEqualTo(TOO_LARGE);
    }

    @Test
    void countsABlobBeforeItIsRead() throws Exception {
        append("\r\n" + "x".repeat(400_000), 1, Set.of());
        JsonNode blob =
                call("['Email/get', {'accountId': 'a1', 'ids': ['e1']}, '0']").at("/0/1/list/0/blobId");

        JsonNode answers = call("['Blob/get', {'accountId': 'a1', 'ids': [" + blob + "]}, '0']");

        assertThat(answers.at("/0/1/type").asText()).isEqualTo(TOO_LARGE);
    }

    @Test
    void followsNoLongPath() throws Exception {
        JsonNode answers = call(
                "['Core/echo', {'KEY': 1}, '0'], ['Core/echo', {'#a': {'resultOf': '0', 'name': 'Core/echo', 'path': '/KEY'}}, '1']"
                        .replace("KEY", "k".repeat(1024)));

        assertThat(answers.at("/1/1/type").asText()).isEqualTo("invalidResultReference");
    }

    @Test
    void countsFieldsThatHideBelowTheNameOfBodyValues() throws Exception {
        String part = "{'header:" + "X".repeat(4000) + ":all': [" + many(2000, _ -> "''") + "]}";

        JsonNode answers = call(
                "['Email/set', {'accountId': 'a1', 'create': {'c': {'mailboxIds': {'m1': true}, 'bodyStructure': {'type': 'multipart/mixed', 'subParts': {'bodyValues': "
                        + part + "}}}}}, '0']");

        assertThat(answers.at("/0/1/notCreated/c/type").asText()).isEqualTo("tooLarge");
    }

    private static String many(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(", "));
    }

    private JsonNode call(String calls) throws IOException, RequestError {
        String request =
                "{'using': ['urn:ietf:params:jmap:core', 'urn:ietf:params:jmap:mail', 'urn:ietf:params:jmap:blob'], 'methodCalls': ["
                        + calls + "]}";
        JsonNode json = Json.read(request.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        return processor
                .process(JmapRequest.of(json), new User(ANNA, "anna@example.org", "first"), true)
                .get("methodResponses");
    }
}
