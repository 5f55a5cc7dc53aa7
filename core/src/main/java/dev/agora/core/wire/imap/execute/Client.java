package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Freshness;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.session.Sessions;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.encode.ImapWriter;
import dev.agora.core.wire.net.ClosingLog;
import dev.agora.core.wire.net.Connection;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state of one client: its user, enabled extensions, selected mailbox and pending output. Confined to the
 * connection's serial thread.
 */
public final class Client {
    private static final int DRAIN_BYTES = 64 * 1024;
    private static final int MOST_BAD_COMMANDS = 20;

    /** In a row, from a client that is known: a suite that tries the grammar goes on, a client that lost its way does not. */
    private static final int MOST_BAD_IN_A_ROW = 100;

    private static final String UNCONFIRMED = "the other nodes did not confirm in time that it is the newest";
    private static final int TRIES_BEFORE_A_WRITE = 3;
    private static final String BEHIND = "this node is behind the others: try again, or on another node";

    final Connection connection;
    final Transport transport;
    final ImapServices services;
    final MailService mail;
    final long appendLimit;
    final ImapWriter out;
    final Enabled enabled = new Enabled();
    final News news;
    private Sessions.@Nullable Session session;
    private @Nullable SelectedMailbox selected;
    private @Nullable Workspace workspace;
    private int badCommands;
    private boolean isToldOld;

    private boolean isNamed;
    private boolean hasSentTuid;

    /** Whether this node has caught up with the cluster since the present commands came. */
    private boolean isConfirmed;

    /** The position of the client's last change, until this node is known to show it. */
    private Position written = Position.NONE;

    /** A client that has not logged in; {@code appendLimit} is the size of the largest message that it may append. */
    public Client(Connection connection, Transport transport, ImapServices services, long appendLimit) {
        this.connection = connection;
        this.transport = transport;
        this.services = services;
        this.mail = services.mail();
        this.appendLimit = appendLimit;
        this.out = new ImapWriter(connection::send);
        this.news = new News(this);
    }

    /** What is said to it; sent by {@link #drain}. */
    public ImapWriter out() {
        return out;
    }

    /** Hands what was written to the connection; waits while the client does not read. */
    public void drain() {
        for (ByteBuffer bytes : out.drain()) {
            connection.send(bytes);
        }
    }

    /** The same when it is worth it. */
    void drainWhenLarge() {
        if (out.size() >= DRAIN_BYTES) {
            drain();
        }
    }

    /** The same before a silence that may be long. */
    void rest() {
        drain();
        connection.rest();
    }

    /** Sends an idle client a line, so that no NAT closes its connection. */
    public void keepAlive() {
        news.keepAlive();
    }

    /** Whether the client waits to be told of changes: in IDLE, or after NOTIFY. */
    public boolean awaitsNews() {
        return news.isAwaited();
    }

    /** Says why the connection ends, and ends it. */
    public void bye(String text) {
        if (session != null) {
            ClosingLog.closed(connection.id(), connection.peer(), text);
        }
        out.untagged("BYE " + text);
        drain();
        connection.close();
    }

    /** Notes whether the client names itself, which mbsync never does. */
    void recognize(ImapCommand.Id id) {
        isNamed |= id.hasName();
    }

    /** Notes whether the client may be mbsync, which gives each message that it appends this field. Other programs pass it on. */
    void recognize(ImapCommand.Append append) {
        hasSentTuid = hasSentTuid || append.messages().getFirst().octets().mayHaveField("X-TUID");
    }

    /** Refuses a command for now. After a NO, mbsync would never send that message again, and still delete the one it was moved from (ADR 109). */
    private void unavailable(String tag, String reason) {
        if (hasSentTuid && !isNamed) {
            bye("[UNAVAILABLE] " + reason);
        } else {
            out.tagged(tag, "NO [UNAVAILABLE] " + reason);
        }
    }

    /** Says BYE when the session was ended, as by a change of its password. */
    void byeIfEnded() {
        if (session != null && !connection.isClosing()) {
            session.ended().ifPresent(reason -> bye("[UNAVAILABLE] " + reason));
        }
    }

    /** Whether it has an account. */
    public boolean isLoggedIn() {
        return session != null;
    }

    void loggedIn(Sessions.Session opened) {
        session = opened;
    }

    AccountId account() {
        return session().who().account();
    }

    Sessions.Session session() {
        return Objects.requireNonNull(session, "no account before login");
    }

    /** Counts the memory of the present command, until it ends. */
    Workspace workspace() {
        if (workspace == null) {
            workspace = new Workspace(transport.roomToKeep(account()));
        }
        return workspace;
    }

    /** Whether a password may be sent here as it is. */
    boolean isPrivate() {
        return connection.isSecure() || connection.peer().isLoopbackAddress();
    }

    boolean hasSelected() {
        return selected != null;
    }

    boolean hasSelected(MailboxId mailbox) {
        return selected != null && selected.id().equals(mailbox);
    }

    SelectedMailbox selected() {
        return Objects.requireNonNull(selected, "no mailbox is selected");
    }

    void select(SelectedMailbox mailbox) {
        selected = mailbox;
    }

    void unselect() {
        SelectedMailbox open = selected;
        selected = null;
        if (open != null) {
            open.updates().close();
            open.announce();
        }
    }

    /** From now on, or no longer, the client waits for news. */
    public void idling(boolean waits) {
        news.idling(waits);
        if (waits) {
            rest();
            if (selected != null) {
                selected.forgetContent();
            }
        } else {
            endCommand();
        }
    }

    private void endCommand() {
        if (selected != null) {
            selected.updates().endCommand();
        }
    }

    /** The client knows MODSEQ. */
    void useCondstore() {
        if (!enabled.isCondstore) {
            enabled.isCondstore = true;
            if (selected != null) {
                selected.updates().tellHighestModSeq();
            }
        }
    }

    /** The connection is gone. */
    public void closed() {
        news.close();
        if (session != null) {
            session.close();
        }
        unselect(); // Comes last, because it reads the store, which may be away.
    }

    void ok(String tag, String command) {
        out.tagged(tag, "OK " + command + " completed");
    }

    /** Answers what the client should not have sent. */
    public void bad(String tag, String text) {
        out.tagged(tag, "BAD " + text);
        if (++badCommands >= (session == null ? MOST_BAD_COMMANDS : MOST_BAD_IN_A_ROW)) {
            services.watch().broken(connection.peer());
            bye("Too many bad commands");
        }
    }

    /** Carries out a command; a known client that sends a good one begins anew with its mistakes. */
    void during(Runnable command) {
        int before = badCommands;
        try {
            command.run();
        } finally {
            if (workspace != null) {
                workspace.close();
                workspace = null;
            }
            endCommand();
        }
        if (session != null && badCommands == before) {
            badCommands = 0;
        }
    }

    /** Answers what is no command. HTTP's field {@code Host} ends the connection: a stranger's web page may have put commands into the request's body. */
    public void broken(String tag, String text) {
        reportBroken();
        if (tag.equalsIgnoreCase("Host:")) {
            bye("This is IMAP, not HTTP");
        } else {
            bad(tag, text);
        }
    }

    /** Takes note of broken protocol. After login it is the fault of a known client, not the probing of an unknown one. */
    public void reportBroken() {
        if (session == null) {
            services.watch().broken(connection.peer());
        }
    }

    /** Whether this node has applied a position of the account. */
    boolean shows(Position position) {
        return !position.isAfter(Position.NONE) || !position.isAfter(mail.position(account()));
    }

    /** Whether this node shows a change that the client has made. If it does not, the client's next command waits for the change. */
    boolean showsOwn(WriteResult.Done<?> change) {
        boolean isShown = shows(change.position());
        written = isShown ? written : change.position();
        return isShown;
    }

    /** Whether a command may read or change mail here; if not, it is answered. A client is never shown less than it has written. */
    boolean mayTouchMail(String tag) {
        if (!shows(written) && mail.catchUp() != Freshness.NEWEST) {
            return mayRead(tag, Freshness.BEHIND);
        }
        written = Position.NONE;
        return mayRead(tag, services.isolation().get());
    }

    /**
     * Says, before anything that is read, that it may be old, and later that it is not any more; once each. Where old mail shall not be read, the command
     * is answered, and this returns false.
     *
     * @param doubt why this node may lack what the others have
     */
    private boolean mayRead(String tag, Optional<String> doubt) {
        if (doubt.isPresent() && !services.readsWhenIsolated()) {
            unavailable(tag, doubt.get());
            return false;
        }
        tellDoubt(doubt);
        return true;
    }

    /** Says why what this node shows may be old, or that it is not any more, unless the client knows that. */
    void tellDoubt(Optional<String> doubt) {
        if (doubt.isPresent() != isToldOld) {
            isToldOld = doubt.isPresent();
            out.untagged(doubt.map(reason -> "OK What this node shows may be old: " + reason)
                    .orElse("OK This node is up to date again"));
        }
    }

    /** Waits until this node shows what the cluster has acknowledged. Where it may not be read from, the command is answered, and this returns false. */
    boolean catchUp(String tag) {
        return mayRead(tag, freshness());
    }

    /** The same for a write, which must not rest on old mail. Outwaits an election, as the write itself would. */
    boolean isNewest(String tag) {
        Freshness freshness = freshness();
        for (int tried = 1; tried < TRIES_BEFORE_A_WRITE && freshness == Freshness.UNCONFIRMED; tried++) {
            freshness = freshness();
        }
        boolean isNewest = freshness == Freshness.NEWEST;
        if (!isNewest) {
            unavailable(tag, "this node may lack the latest changes: try again, or on another node");
        }
        return isNewest;
    }

    /** Commands that came together share one confirmation: each was sent before that was asked for, so it covers them all. */
    private Freshness freshness() {
        Freshness freshness = isConfirmed ? Freshness.NEWEST : mail.catchUp();
        isConfirmed = freshness == Freshness.NEWEST;
        return freshness;
    }

    /** All commands that came together are answered. */
    public void readComplete() {
        isConfirmed = false;
        drain();
    }

    /** Whether rows of this freshness may be read; if not, the command is answered. */
    boolean mayRead(String tag, Freshness freshness) {
        return switch (freshness) {
            case NEWEST -> true;
            case UNCONFIRMED ->
                mayRead(tag, Optional.of(services.isolation().get().orElse(UNCONFIRMED)));
            case BEHIND -> {
                unavailable(tag, BEHIND);
                yield false;
            }
        };
    }

    /** The mailbox of that name; without one the command is answered, and {@code absent} says that there is none only when that is certain. */
    Optional<MailboxInfo> mailbox(String tag, String name, String absent) {
        Freshness freshness = freshness();
        if (!mayRead(tag, freshness)) {
            return Optional.empty();
        }
        Optional<MailboxInfo> found = mail.mailbox(account(), name);
        if (found.isEmpty()) {
            out.tagged(
                    tag,
                    freshness == Freshness.NEWEST
                            ? "NO [" + absent + "] No such mailbox"
                            : "NO [UNAVAILABLE] the other nodes did not confirm in time whether the mailbox exists: try again");
        }
        return found;
    }

    /** The same for a write. On old rows the name may lead to a mailbox that is in the trash by now. */
    Optional<MailboxInfo> target(String tag, String name, String absent) {
        return isNewest(tag) ? mailbox(tag, name, absent) : Optional.empty();
    }

    /** The code for a write from one mailbox into {@code target} that does not find the one or the other. */
    String absent(WriteResult<?> result, MailboxInfo target) {
        return result instanceof WriteResult.Refused<?> && mail.exists(account(), target)
                ? "EXPUNGEISSUED"
                : "TRYCREATE";
    }

    /** Answers a write: {@code done} makes the reply of success; true when it was. {@code absent} is the code for a mailbox that is not there. */
    <T> boolean answer(String tag, WriteResult<T> result, String absent, Function<T, String> done) {
        return answerBy(tag, result, absent, value -> out.tagged(tag, "OK " + done.apply(value)));
    }

    /** The same where {@code done} writes the whole reply of success, which may be long. */
    <T> boolean answerBy(String tag, WriteResult<T> result, String absent, Consumer<T> done) {
        switch (result) {
            case WriteResult.Done<T> success -> {
                written = success.position();
                done.accept(success.value());
                return true;
            }
            case WriteResult.Refused<T> refused
            when refused.reason() == Reason.NO_SPACE -> unavailable(tag, refused.text());
            case WriteResult.Refused<T> refused ->
                out.tagged(tag, "NO [" + code(refused.reason(), absent) + "] " + refused.text());
            case WriteResult.Unavailable<T> unavailable -> unavailable(tag, unavailable.text());
            // It may have happened: NO would be a lie, so the connection ends without a reply.
            case WriteResult.Unknown<T> unknown -> bye("[UNAVAILABLE] Outcome unknown: " + unknown.text());
        }
        return false;
    }

    private static String code(Reason reason, String absent) {
        return switch (reason) {
            case NOT_FOUND -> absent;
            case EXISTS -> "ALREADYEXISTS";
            case INVALID, FORBIDDEN, OTHER_STATE, HAS_EMAILS -> "CANNOT";
            case HAS_CHILDREN -> "HASCHILDREN";
            case TOO_LARGE -> "TOOBIG";
            case OVER_QUOTA -> "OVERQUOTA";
            // RFC 9051 §7.1: OVERQUOTA and LIMIT would blame the user's mailbox.
            case NO_SPACE -> "UNAVAILABLE";
        };
    }

    /** The extensions that a client has enabled, by ENABLE or by using them. */
    static final class Enabled {
        /** Flags are told with their MODSEQ (RFC 7162 §3.1). */
        boolean isCondstore;

        /** Expunged messages are told by UID (RFC 7162 §3.2.3). */
        boolean isQresync;
    }
}
