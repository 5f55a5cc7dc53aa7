package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mail.objects.MailboxObject;
import dev.agora.core.mail.query.EmailQuery;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Ids;
import dev.agora.core.runtime.Sources;
import dev.agora.core.wire.jmap.call.Capability;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.JmapMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.SetMethod;
import java.util.List;

/** The methods on messages, threads and search snippets. */
public final class EmailMethods {
    private EmailMethods() {}

    /** The dependencies of these methods. {@code mostOctets} limits the size of a new message. */
    public record Parts(EmailQuery query, BlobAccess blobs, Sources sources, long mostOctets) {}

    /** All of them. */
    public static List<JmapMethod> all(Parts parts) {
        return List.of(
                read("Email/get", new EmailGet()::call),
                ChangesMethod.of("Email/changes", Capability.MAIL, ChangeType.EMAIL, Ids.EMAIL),
                read("Email/query", new EmailQueryMethod(parts.query)::call),
                read(
                        "Email/queryChanges",
                        (arguments, context) -> new EmailQueryChanges(arguments, context).call(parts.query)),
                set(parts),
                JmapMethod.write(
                        "Email/import", Capability.MAIL, new EmailImport(parts.blobs, parts.sources.clock())::call),
                JmapMethod.write("Email/copy", Capability.MAIL, new EmailCopy(set(parts))::call),
                read("Email/parse", new EmailParse(parts.blobs)::call),
                GetMethod.of("Thread/get", Capability.MAIL, ThreadGet.PROPERTIES, new ThreadGet()),
                ChangesMethod.of("Thread/changes", Capability.MAIL, ChangeType.THREAD, Ids.THREAD),
                read("SearchSnippet/get", new SnippetGet()::call));
    }

    /** {@code Email/set}, which other methods call too. */
    public static JmapMethod set(Parts parts) {
        return SetMethod.of(
                "Email/set",
                Capability.MAIL,
                ChangeType.EMAIL,
                new EmailSet(parts.blobs, parts.sources, parts.mostOctets));
    }

    private static JmapMethod read(String name, JmapMethod.Answer answer) {
        return JmapMethod.read(name, Capability.MAIL, answer);
    }

    /** What the session says of mail (RFC 8621 §1.3.1). */
    public static ObjectNode limits(long mostOctets) {
        ObjectNode limits = Json.object()
                .put("maxMailboxesPerEmail", EmailObject.MOST_MAILBOXES)
                .put("maxMailboxDepth", MailboxObject.MOST_LEVELS)
                .put("maxSizeMailboxName", MailboxObject.MOST_NAME_OCTETS)
                .put("maxSizeAttachmentsPerEmail", attachmentOctets(mostOctets))
                .put("mayCreateTopLevelMailbox", true);
        limits.set("emailQuerySortOptions", Json.array(FilterReader.SORTED_BY, property -> property));
        return limits;
    }

    /** Base64 writes a line of 78 octets for each 57. A hundredth of the message is left for header fields and text. */
    private static long attachmentOctets(long mostOctets) {
        return (mostOctets - mostOctets / 100) / 78 * 57;
    }
}
