package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.Envelope;
import dev.agora.core.mime.MimePart;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Ids;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.search.MessageText;
import dev.agora.core.search.Snippet;
import dev.agora.core.search.Words;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.header.HeaderForm;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** {@code SearchSnippet/get} (RFC 8621 §5.1): where the words of a query stand in messages. */
final class SnippetGet {
    /** For each character of a text: itself, and its normal form of up to three characters. */
    private static final long OCTETS_OF_TEXT = 8;
    /** For each character that is looked for, which may be a term of its own. */
    private static final long OCTETS_OF_WORDS = 64;

    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        Set<String> ids = GetMethod.ids(arguments, "emailIds", context)
                .orElseThrow(() -> MethodError.invalid("emailIds is missing"));
        List<Words> words =
                new FilterReader(context).filter(arguments.get("filter")).words();
        words.forEach(
                own -> context.workspace().take(OCTETS_OF_WORDS * own.text().length()));
        SummarizedEmails found =
                context.read(account, view -> SummarizedEmails.read(view, EmailGet.emails(ids), context));
        ObjectNode response = Json.object().put("accountId", Ids.of(account));
        ArrayNode list = response.putArray("list");
        Set<String> missing = new LinkedHashSet<>(ids);
        var read = context.mail().bytes(found.emails());
        for (EmailObject email : found.emails()) {

            missing.remove(Ids.of(email.id()));
            int place = list.size();
            Optional<EncodedSummary> summary = found.summaries().get(place);
            // Empty when the message was purged meanwhile. Then it has no snippet.
            Supplier<Optional<MimePart>> message = () -> BlobAccess.bytes(read.get(place))
                    .map(bytes -> new EmailContent(BlobName.of(email), summary, () -> bytes).message());
            Supplier<Optional<Envelope>> envelope = () -> summary.filter(EncodedSummary::isWhole)
                    .map(EncodedSummary::envelope)
                    .or(() -> message.get().map(MimePart::envelope));
            ObjectNode snippet = list.addObject()
                    .put("emailId", Ids.of(email.id()))
                    .put("subject", subject(envelope, words).orElse(null))
                    .put("preview", preview(message, words, context.workspace()).orElse(null));
            context.hold(Json.weight(snippet));
        }
        response.set("notFound", missing.isEmpty() ? null : Json.array(missing, id -> id));
        return response;
    }

    private static Optional<String> subject(Supplier<Optional<Envelope>> envelope, List<Words> words) {
        List<Words> wanted = of(Words.Field.SUBJECT, words);
        return wanted.isEmpty()
                ? Optional.empty()
                : envelope.get()
                        .flatMap(Envelope::subject)
                        .flatMap(text -> Snippet.whole(HeaderForm.text(text), wanted));
    }

    private static Optional<String> preview(
            Supplier<Optional<MimePart>> message, List<Words> words, Workspace workspace) {
        List<Words> wanted = of(Words.Field.BODY, words);
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        String body = message.get()
                .map(root -> Turns.whole(() -> MessageText.body(root)))
                .orElse("");
        workspace.take(OCTETS_OF_TEXT * body.length());
        Optional<String> snippet = Snippet.around(body, wanted).map(DecodedText::whole);
        workspace.release(OCTETS_OF_TEXT * body.length());
        return snippet;
    }

    private static List<Words> of(Words.Field field, List<Words> words) {
        return words.stream()
                .filter(own -> own.field() == Words.Field.TEXT || own.field() == field)
                .toList();
    }
}
