package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountAccess;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Freshness;
import dev.agora.core.model.Ids;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.runtime.Workspace;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One request while its calls are carried out. Confined to the thread that carries them out. */
public final class CallContext {
    private static final long SMALL_OCTETS = 16 * 1024;
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final MailObjects mail;
    private final User user;
    private final BiPredicate<AccountId, String> isCurrent;
    private final Allowance room;
    private final Workspace workspace;
    private final Set<Capability> using;
    private final Map<String, String> createdIds = new HashMap<>();
    private final ArrayNode responses = Json.array();
    private String callId = "";
    /** The index of the present call's own response. What it did beside comes behind that. */
    private int place;

    private @Nullable JmapMethod method;
    private boolean isConfirmed;
    private boolean isUncertain;
    private boolean keepsDrafts;
    /** Octets that the present call holds. */
    private long held;

    CallContext(
            MailObjects mail,
            User user,
            Set<Capability> using,
            Allowance room,
            BiPredicate<AccountId, String> isCurrent,
            boolean isConfirmed) {
        this.isConfirmed = isConfirmed;
        this.isCurrent = isCurrent;
        this.mail = mail;
        this.using = using;
        this.user = user;
        this.room = room;
        this.workspace = new Workspace(room);
        Turns.takeFor(user.account());
    }

    /** An account by its id for clients; empty when the user may not use it. */
    Optional<AccountAccess> account(String id) {
        return id.equals(Ids.of(user.account()))
                ? Optional.of(new AccountAccess(user.account(), user.name(), true, false))
                : mail.accounts(user.account()).stream()
                        .filter(access -> id.equals(Ids.of(access.account())))
                        .findFirst();
    }

    /** Whether the user may change nothing in an account. */
    public boolean isReadOnly(AccountId account) {
        return account(Ids.of(account)).map(AccountAccess::isReadOnly).orElse(true);
    }

    /** Whether the user still has a credential. */
    public boolean isCurrent(String credential) {
        return isCurrent.test(user.account(), credential);
    }

    /** A request can last for hours. @throws MethodError when the credential that it came with was revoked meanwhile */
    public void requireCredential() {
        if (!isCurrent(user.credential())) {
            throw new MethodError(
                    "forbidden", "the password or token of this request was revoked, or its account disabled");
        }
    }

    /** For what must not rest on old mail. @throws MethodError when the other nodes did not confirm that this one shows the newest */
    public void requireConfirmed() {
        if (!isConfirmed) {
            throw new MethodError(
                    "serverUnavailable", "the other nodes do not answer this one: try again, or on another node");
        }
    }

    /** Asks the others again if they have not confirmed this node, and outwaits an election. To be called before anything is read. */
    void tryToConfirm() {
        isConfirmed = isConfirmed || mail.catchUp(PATIENCE) == Freshness.NEWEST;
    }

    /** The method that is carried out. */
    JmapMethod method() {
        return Objects.requireNonNull(method, "no call was begun");
    }

    /** The mail of all accounts. */
    public MailObjects mail() {
        return mail;
    }

    /** Counts the memory that the present call needs to find its answer. It is given back when the call ends. */
    public Workspace workspace() {
        return workspace;
    }

    /** Counts octets that an answer holds in memory. @throws MethodError when the user's requests hold too many */
    public void hold(long octets) {
        if (!tryHold(octets)) {
            throw new MethodError("requestTooLarge", "the answer has too many octets: ask for fewer objects at once");
        }
    }

    /** The same; false when they are too many. They are counted in any case. */
    public boolean tryHold(long octets) {
        held += octets;
        boolean hasRoom = room.take(octets);
        if (hasRoom) {
            Turns.next(); // A call must not wait with memory for which there is no room.
        }
        return hasRoom;
    }

    /** Whether a call may change another object. A small one always may: it might move a mail that was just sent out of the drafts. */
    boolean mayGoOn() {
        return tryHold(0) || held < SMALL_OCTETS;
    }

    /** Gives back octets that were held. */
    public void release(long octets) {
        held -= octets;
        var _ = room.take(-octets);
    }

    /**
     * Keeps the response of a call, and gives back what else the call held.
     *
     * @param mayRefuse false when the call may have changed something: the client must hear of that, and the next call is refused instead
     */
    private void keep(ObjectNode response, boolean mayRefuse) {
        workspace.close();
        long more = Json.weight(response) - held;
        if (more > 0 && mayRefuse) {
            hold(more);
        } else {
            var _ = room.take(more);
        }
        held = 0;
    }

    /** Whether the client knows what a capability brings. */
    public boolean uses(Capability capability) {
        return using.contains(capability);
    }

    /** Who makes the request. */
    public User user() {
        return user;
    }

    /** Reads an account as of one moment. @throws MethodError when it is gone */
    public <T> T read(AccountId account, Function<AccountView, T> read) {
        long heldBefore = held;
        long usedBefore = workspace.used();
        return mail.read(account, view -> {
                    if (held > heldBefore) { // A front end may run this again, on another replica.
                        release(held - heldBefore);
                    }
                    workspace.release(workspace.used() - usedBefore);
                    return read.apply(view);
                })
                .orElseThrow(() -> new MethodError("accountNotFound", "the account is gone"));
    }

    /** The message of an account that clients know by this id; empty when there is none. */
    public Optional<EmailObject> email(AccountId account, String id) {
        return Ids.EMAIL.number(id).stream()
                .mapToObj(number -> read(account, view -> view.emails(List.of(new EmailId(number)))))
                .flatMap(List::stream)
                .findFirst();
    }

    /** An id, or what became of the creation id behind a {@code #} (RFC 8620 §5.3); one that does not exist is left as it is. */
    public String id(String id) {
        return id.startsWith("#") ? createdIds.getOrDefault(id.substring(1), id) : id;
    }

    /** An object was created under a creation id. */
    public void created(String creationId, String id) {
        createdIds.put(creationId, id);
    }

    /** A write has failed that may have been meant to save a draft (ADR 142). */
    public void keepDrafts() {
        keepsDrafts = true;
    }

    /** Whether the rest of the request must destroy no draft. */
    public boolean keepsDrafts() {
        return keepsDrafts;
    }

    Map<String, String> createdIds() {
        return createdIds;
    }

    void begin(String id) {
        callId = id;
        place = responses.size();
    }

    void begin(JmapMethod carriedOut) {
        method = carriedOut;
    }

    /** Carries out what a call does beside; that it fails is a response of its own and takes nothing back. */
    public void also(JmapMethod other, ObjectNode arguments) {
        begin(other);
        try {
            respond(responses.size(), other.name(), other.answer().call(new Arguments(arguments), this));
        } catch (MethodError error) {
            fail(responses.size(), error);
        } catch (UnavailableException away) {
            fail(responses.size(), MethodError.unreachable(other.writes()));
        }
    }

    /** Answers the call that is carried out. */
    void answer(JmapMethod called, ObjectNode response) {
        keep(response, !called.writes());
        responses.insertArray(place).add(called.name()).add(response).add(callId);
    }

    /** Answers the call that is carried out with an error. */
    void fail(MethodError error) {
        fail(place, error);
    }

    private void fail(int index, MethodError error) {
        isUncertain |= error.isUncertain();
        respond(index, "error", error.json());
    }

    /** Whether a call of this request has an unknown end. */
    boolean isUncertain() {
        return isUncertain;
    }

    /** Adds a response of the call that is carried out. */
    private void respond(int index, String name, ObjectNode arguments) {
        keep(arguments, false);
        responses.insertArray(index).add(name).add(arguments).add(callId);
    }

    ArrayNode responses() {
        return responses;
    }
}
