package dev.agora.core.wire.jmap.mailbox;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.MailboxObject;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Ids;
import dev.agora.core.model.MailboxFields;
import dev.agora.core.model.MailboxId;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.Capability;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.JmapMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.Patch;
import dev.agora.core.wire.jmap.call.Results;
import dev.agora.core.wire.jmap.call.SetCall;
import dev.agora.core.wire.jmap.call.SetMethod;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code Mailbox/get}, {@code changes} and {@code set}, and the JSON form of a mailbox. */
public final class MailboxMethods {
    /** What a mailbox takes in memory beside its name. */
    private static final int MAILBOX_OCTETS = 256;

    private static final String READ = "mayReadItems";
    private static final List<String> RIGHTS = List.of(
            READ,
            "mayAddItems",
            "mayRemoveItems",
            "maySetSeen",
            "maySetKeywords",
            "mayCreateChild",
            "mayRename",
            "mayDelete",
            "maySubmit");
    private static final Set<String> PROPERTIES = Set.of(
            "id",
            "name",
            "parentId",
            "role",
            "sortOrder",
            "totalEmails",
            "unreadEmails",
            "totalThreads",
            "unreadThreads",
            "myRights",
            "isSubscribed");
    private static final String INBOX = "inbox";

    private MailboxMethods() {}

    /** All methods on mailboxes. */
    public static List<JmapMethod> all() {
        return List.of(
                GetMethod.of("Mailbox/get", Capability.MAIL, PROPERTIES, MailboxMethods::read),
                ChangesMethod.of("Mailbox/changes", Capability.MAIL, ChangeType.MAILBOX, Ids.MAILBOX),
                SetMethod.of(
                        "Mailbox/set", Capability.MAIL, ChangeType.MAILBOX, call -> call.inRounds(() -> set(call))),
                JmapMethod.read("Mailbox/query", Capability.MAIL, new MailboxQuery()::call),
                JmapMethod.read("Mailbox/queryChanges", Capability.MAIL, new MailboxQuery()::changes));
    }

    private static GetMethod.Objects read(AccountId account, Optional<Set<String>> ids, CallContext context) {
        boolean isReadOnly = context.isReadOnly(account);
        return context.read(
                account,
                view -> new GetMethod.Objects(
                        ChangesMethod.State.of(view, ChangeType.MAILBOX),
                        ids.map(wanted -> named(view, wanted)).orElseGet(() -> listed(view, context)).stream()
                                .map(mailbox -> json(mailbox, isReadOnly))
                                .peek(json -> context.hold(Json.weight(json)))
                                .toList()));
    }

    /** All mailboxes of an account, counted in the memory of the call. */
    static List<MailboxObject> listed(AccountView view, CallContext context) {
        List<MailboxObject> all = view.mailboxes();
        context.workspace()
                .take(all.stream()
                        .mapToLong(mailbox -> MAILBOX_OCTETS
                                + Character.BYTES * nameOf(mailbox).length())
                        .sum());
        return all;
    }

    /** The mailboxes with these ids, in ascending order of id. */
    private static List<MailboxObject> named(AccountView view, Collection<String> ids) {
        return view.mailboxes(ids.stream()
                .flatMapToLong(id -> Ids.MAILBOX.number(id).stream())
                .sorted()
                .mapToObj(MailboxId::new)
                .toList());
    }

    private static ObjectNode json(MailboxObject mailbox, boolean isReadOnly) {
        ObjectNode json = Json.object()
                .put("id", Ids.of(mailbox.id()))
                .put("name", nameOf(mailbox))
                .put("parentId", mailbox.parent().map(Ids::of).orElse(null))
                .put("role", mailbox.role().isEmpty() ? null : mailbox.role())
                .put("sortOrder", mailbox.sortOrder())
                .put("totalEmails", mailbox.counts().emails())
                .put("unreadEmails", mailbox.counts().unreadEmails())
                .put("totalThreads", mailbox.counts().threads())
                .put("unreadThreads", mailbox.counts().unreadThreads())
                .put("isSubscribed", mailbox.isSubscribed());
        ObjectNode rights = json.putObject("myRights");
        RIGHTS.forEach(right -> rights.put(right, isReadOnly ? right.equals(READ) : allows(mailbox, right)));
        return json;
    }

    private static boolean allows(MailboxObject mailbox, String right) {
        return !mailbox.role().equals(INBOX) || !(right.equals("mayRename") || right.equals("mayDelete"));
    }

    /** Its name as people see it; IMAP writes the inbox in capitals. */
    static String nameOf(MailboxObject mailbox) {
        return mailbox.role().equals(INBOX) ? "Inbox" : mailbox.name();
    }

    private static void set(SetCall call) {
        boolean removesEmails = call.arguments().flag("onDestroyRemoveEmails");
        call.createEach(object -> {
            // RFC 8621 §2: who makes a mailbox wants to see it.
            MailboxFields fields = new MailboxDraft(call, Optional.empty())
                    .read(Json.object().put("isSubscribed", true).setAll(object));
            MailboxId id = Results.require(
                    call.context().mail().changeMailbox(call.account(), Optional.empty(), fields, call.condition()));
            return created(call, id, object).setAll(respelt(fields, object));
        });
        call.updateEach((id, patch) -> {
            MailboxObject present = call.context()
                    .read(call.account(), view -> view.mailbox(mailbox(id)))
                    .orElseThrow(() -> missing(id));
            MailboxFields fields =
                    new MailboxDraft(call, Optional.of(present)).read(Patch.changes(json(present, false), patch));
            Results.require(call.context()
                    .mail()
                    .changeMailbox(call.account(), Optional.of(present.id()), fields, call.condition()));
            return Optional.of(respelt(fields, patch)).filter(changed -> !changed.isEmpty());
        });
        call.destroyEach(
                call.context().read(call.account(), view -> lowestFirst(view, call.destroys())),
                id -> Results.require(call.context()
                        .mail()
                        .dropMailbox(call.account(), mailbox(id), removesEmails, call.condition())));
    }

    /** A client may name a mailbox before those below it. */
    private static Comparator<String> lowestFirst(AccountView view, Collection<String> ids) {
        Map<String, Integer> levels = new HashMap<>();
        named(view, ids)
                .forEach(mailbox ->
                        levels.put(Ids.of(mailbox.id()), view.path(mailbox.id()).size()));
        return Comparator.comparingInt(id -> -levels.getOrDefault(id, 1));
    }

    /** All properties that the client did not set itself. */
    private static ObjectNode created(SetCall call, MailboxId id, ObjectNode given) {
        ObjectNode made = call.context()
                .read(call.account(), view -> view.mailbox(id).map(mailbox -> json(mailbox, false)))
                .orElseGet(() -> Json.object().put("id", Ids.of(id)));
        given.fieldNames().forEachRemaining(made::remove);
        return made.put("id", Ids.of(id));
    }

    /** The name and the role where they are stored otherwise than the client wrote them (RFC 8620 §5.3). */
    private static ObjectNode respelt(MailboxFields stored, ObjectNode given) {
        ObjectNode other = Json.object();
        stored.name().ifPresent(name -> other.put("name", name));
        stored.role().filter(role -> !role.isEmpty()).ifPresent(role -> other.put("role", role));
        other.properties().removeIf(property -> property.getValue().equals(given.path(property.getKey())));
        return other;
    }

    private static MailboxId mailbox(String id) {
        return new MailboxId(Ids.MAILBOX.number(id).orElseThrow(() -> missing(id)));
    }

    private static MethodError missing(String id) {
        return new MethodError("notFound", "there is no mailbox " + id);
    }
}
