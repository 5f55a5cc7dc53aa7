package dev.agora.core.wire.jmap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mail.objects.Outcome;
import dev.agora.core.mail.objects.SmallObject;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.Sources;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Carries out requests that are named by an Idempotency-Key: a repeat within ten minutes, on whatever node, gets the first answer. Each has an object of the
 * account, which is created once: whoever created it carries the request out, and the others read there what came of it. Safe for all threads; blocks.
 */
record KeyedRequests(MailObjects mail, Sources sources) {
    /** Longer than operations are remembered, by which a repeat finds the object. */
    private static final Duration KEPT = Duration.ofMinutes(30);

    private static final int NONCE_BYTES = 16;
    private static final String NONCE = "nonce";
    private static final String REQUEST = "request";
    private static final String UNTIL = "until";
    private static final String ANSWER = "answer";

    /** The answer of {@code carryOut}, or the one it gave before. */
    Answer answer(Errand errand, Function<Errand, Answer> carryOut) {
        AccountId account = errand.user().account();
        String request = base64(Sha256.of(Json.write(errand.json())));
        ObjectNode mine = Json.object()
                .put(NONCE, base64(sources.random().bytes(NONCE_BYTES)))
                .put(REQUEST, request)
                .put(UNTIL, sources.clock().instant().plus(KEPT).getEpochSecond());
        OperationId once = operation(account, errand.key().orElseThrow());
        WriteResult<List<Outcome>> claimed =
                mail.setObjectsOnce(once, account, ObjectKind.KEYED_REQUEST, claim(account, mine));
        if (!(claimed instanceof WriteResult.Done<List<Outcome>>(List<Outcome> outcomes, var _))) {
            return problem(503, "the cluster did not take the request, and nothing was done: try again");
        }
        long id = outcomes.getFirst().id();
        JsonNode first = mail.read(account, view -> view.object(ObjectKind.KEYED_REQUEST, id))
                .flatMap(Function.identity())
                .map(KeyedRequests::read)
                .orElseGet(Json::object);
        if (first.path(NONCE).equals(mine.path(NONCE))) {
            Answer answer = carryOut.apply(errand);
            keep(account, id, mine, answer);
            return answer;
        }
        if (!first.path(REQUEST).asText().equals(request)) {
            return problem(422, "another request had this Idempotency-Key");
        }
        return first.has(ANSWER)
                ? kept(BlobId.of(Base64.getDecoder().decode(first.path(ANSWER).asText())))
                : problem(
                        409, "a request with this Idempotency-Key is under way, or its node died: look what was done");
    }

    /** Creates the object, and removes those that are too old. */
    private List<ObjectChange> claim(AccountId account, ObjectNode mine) {
        List<ObjectChange> changes = new ArrayList<>();
        changes.add(new ObjectChange(0, Optional.of(Json.write(mine))));
        long now = sources.clock().instant().getEpochSecond();
        mail.read(account, view -> view.objects(ObjectKind.KEYED_REQUEST)).orElse(List.of()).stream()
                .filter(object -> read(object).path(UNTIL).asLong() < now)
                .forEach(old -> changes.add(new ObjectChange(old.id(), Optional.empty())));
        return changes;
    }

    private void keep(AccountId account, long id, ObjectNode mine, Answer answer) {
        byte[] written = Json.write(answer.write());
        try (Spool spool = mail.spool()) {
            spool.write(ByteBuffer.wrap(written), written.length);
            if (mail.upload(account, spool) instanceof WriteResult.Done<BlobId>(BlobId blob, var _)) {
                byte[] value = Json.write(mine.put(ANSWER, base64(blob.toByteArray())));
                // Where this fails, a repeat is told to look.
                var _ = mail.setObjects(
                        account,
                        ObjectKind.KEYED_REQUEST,
                        List.of(new ObjectChange(id, Optional.of(value))),
                        Optional.empty());
            }
        }
    }

    private Answer kept(BlobId blob) {
        Optional<MessageBytes> found = mail.bytes(blob).found();
        if (found.isEmpty()) {
            return problem(503, "the first answer is not to be had now: try again");
        }
        byte[] written = new byte[found.get().size()];
        found.get().copy(0, written, 0, written.length);
        return Answer.read(read(written));
    }

    private static Answer problem(int status, String detail) {
        return Answer.of(RequestError.http(status, detail));
    }

    private static JsonNode read(SmallObject object) {
        return read(object.value());
    }

    private static JsonNode read(byte[] written) {
        try {
            return Json.read(written);
        } catch (IOException damaged) {
            throw new UncheckedIOException("what is kept of a request is damaged", damaged);
        }
    }

    private static OperationId operation(AccountId account, String key) {
        ByteBuffer name =
                ByteBuffer.wrap(Sha256.of(("request of " + account + " " + key).getBytes(StandardCharsets.UTF_8)));
        return new OperationId(name.getLong(), name.getLong());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
