package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Ids;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.TimeRange;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** {@code Email/get} (RFC 8621 §4.2). */
final class EmailGet {
    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        Optional<Set<String>> ids = GetMethod.ids(arguments, "ids", context);
        Wanted wanted = Wanted.ofGet(arguments);
        SummarizedEmails answer = context.read(
                account, view -> SummarizedEmails.read(view, ids.isPresent() ? emails(ids.get()) : all(view), context));
        ObjectNode response = GetMethod.response(account, answer.state());
        ArrayNode list = response.putArray("list");
        Set<String> missing = new LinkedHashSet<>(ids.orElse(Set.of()));
        EmailWriter writer = new EmailWriter(wanted, context);
        var bytes = context.mail().bytes(answer.emails());
        for (EmailObject email : answer.emails()) {
            int place = list.size();

            ObjectNode json = stored(email, wanted.properties());
            writer.write(content(email, answer.summaries().get(place), () -> bytes.get(place)), json);
            list.add(json);
            missing.remove(Ids.of(email.id()));
        }
        response.set("notFound", Json.array(missing, id -> id));
        return response;
    }

    /** The messages that ids name. */
    static List<EmailId> emails(Set<String> ids) {
        return ids.stream()
                .flatMap(id -> Ids.EMAIL.number(id).stream().boxed())
                .map(EmailId::new)
                .toList();
    }

    private static List<EmailId> all(AccountView view) {
        List<EmailId> all = new ArrayList<>();
        view.list(
                Optional.empty(),
                TimeRange.ALL,
                (email, thread) -> all.add(email) && all.size() <= GetMethod.MOST_OBJECTS);
        if (all.size() > GetMethod.MOST_OBJECTS) {
            throw new MethodError(
                    "requestTooLarge",
                    "the account has more than " + GetMethod.MOST_OBJECTS + " messages: name those that you want");
        }
        return all;
    }

    /** One property of a message; empty when messages have none of that name. */
    static Optional<JsonNode> value(String property, EmailObject email, CallContext context) {
        return Wanted.of(property).map(wanted -> {
            ObjectNode json = stored(email, wanted.properties());
            new EmailWriter(wanted, context)
                    .write(content(email, Optional.empty(), () -> context.mail().bytes(email)), json);
            return json.path(property);
        });
    }

    private static EmailContent content(
            EmailObject email, Optional<EncodedSummary> summary, Supplier<MessageRead> bytes) {
        return new EmailContent(
                BlobName.of(email),
                summary,
                () -> BlobAccess.bytes(bytes.get())
                        .orElseThrow(() -> new MethodError("serverUnavailable", "a message has just gone: try again")));
    }

    /** What the store knows of it, with the id in any case. */
    static ObjectNode stored(EmailObject email, List<String> properties) {
        ObjectNode json = Json.object().put("id", Ids.of(email.id()));
        for (String property : properties) {
            switch (property) {
                case "blobId" -> json.put(property, BlobName.of(email));
                case "threadId" -> json.put(property, Ids.of(email.thread()));
                case "mailboxIds" -> json.set(property, mailboxes(email.mailboxes()));
                case "keywords" -> json.set(property, Keywords.json(email.flags()));
                case "size" -> json.put(property, email.octets());
                case "receivedAt" -> json.put(property, Json.date(email.received()));
                default -> {} // The message itself answers it.
            }
        }
        return json;
    }

    private static ObjectNode mailboxes(Set<MailboxId> mailboxes) {
        ObjectNode json = Json.object();
        mailboxes.forEach(mailbox -> json.put(Ids.of(mailbox), true));
        return json;
    }
}
