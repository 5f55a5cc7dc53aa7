package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Ids;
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

/** {@code SearchSnippet/get} (RFC 8621 §5.1): where the words of a query stand in messages. */
final class SnippetGet {
    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        Set<String> ids = GetMethod.ids(arguments, "emailIds", context)
                .orElseThrow(() -> MethodError.invalid("emailIds is missing"));
        List<Words> words =
                new FilterReader(context).filter(arguments.get("filter")).words();
        List<EmailObject> emails = context.read(account, view -> view.emails(EmailGet.emails(ids)));
        ObjectNode response = Json.object().put("accountId", Ids.of(account));
        ArrayNode list = response.putArray("list");
        Set<String> missing = new LinkedHashSet<>(ids);
        var read = context.mail().bytes(emails);
        for (EmailObject email : emails) {

            missing.remove(Ids.of(email.id()));
            Optional<MimePart> message = words.isEmpty()
                    ? Optional.empty()
                    : BlobAccess.bytes(read.get(list.size())).map((MessageBytes bytes) -> MimePart.of(bytes));
            ObjectNode snippet = list.addObject()
                    .put("emailId", Ids.of(email.id()))
                    .put("subject", message.flatMap(own -> subject(own, words)).orElse(null))
                    .put("preview", message.flatMap(own -> preview(own, words)).orElse(null));
            context.hold(Json.weight(snippet));
        }
        response.set("notFound", missing.isEmpty() ? null : Json.array(missing, id -> id));
        return response;
    }

    private static Optional<String> subject(MimePart message, List<Words> words) {
        String subject = HeaderForm.text(message.envelope().subject().orElse(""));
        return Snippet.whole(subject, of(Words.Field.SUBJECT, words));
    }

    private static Optional<String> preview(MimePart message, List<Words> words) {
        List<Words> wanted = of(Words.Field.BODY, words);
        return wanted.isEmpty() ? Optional.empty() : Snippet.around(MessageText.body(message), wanted);
    }

    private static List<Words> of(Words.Field field, List<Words> words) {
        return words.stream()
                .filter(own -> own.field() == Words.Field.TEXT || own.field() == field)
                .toList();
    }
}
