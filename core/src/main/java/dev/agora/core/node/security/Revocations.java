package dev.agora.core.node.security;

import dev.agora.core.bus.BusListener;
import dev.agora.core.bus.EventPlace;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.ClusterEvent.CredentialRevoked;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Freshness;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Sweep;
import dev.agora.core.runtime.Throttle;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.security.PasswordLogins;
import dev.agora.core.session.Sessions;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Ends the sessions of a revoked credential, whether the log or the bus reports it first. A session that began with the
 * new credential stays: what counts is the credential that the store holds. Looks on threads of its own; safe for all
 * threads.
 *
 * <p>A Resync may stand for any revocation. So a replica that is in doubt, and stays behind the others, ends all its sessions (ADR 115).
 * So does one that stays closed while the others go on: its clients would else wait there for new mail.
 */
final class Revocations implements BusListener, AutoCloseable {
    /** A replica that is only busy has caught up by then. */
    static final Duration MOST_BEHIND = Duration.ofMinutes(1);

    private static final Duration BETWEEN_CONFIRMATIONS = Duration.ofSeconds(1);
    private static final Duration BETWEEN_LOOKS_AT_THE_REPLICA = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final String UNCONFIRMED =
            "A credential of this account was revoked, and this node cannot confirm which: log in again";

    private static final String BEHIND =
            "This node is behind the others and cannot confirm your credential: log in again";

    private final PasswordLogins logins;
    private final Sessions sessions;
    private final Ticker ticker;
    private final BooleanSupplier isLeftBehind;
    private final Lane lane = new Lane("revocations");
    private final Throttle confirmations = new Throttle(lane, BETWEEN_CONFIRMATIONS, this::confirm);
    /** Apart from the confirmations, which may wait for the cluster. */
    private final Lane looking = new Lane("revocations-look");

    private final Throttle looks = new Throttle(looking, PAUSE, this::look);
    private final AtomicBoolean isLookWanted = new AtomicBoolean();
    private final Sweep<Sessions.Session> unchecked = new Sweep<>();

    /** Since when the confirmations have found this node behind. Confined to the lane. */
    private OptionalLong behindSince = OptionalLong.empty();

    /** {@code isLeftBehind} says whether the others go on without this node's closed replica. It is asked on one lane, and must not block. */
    Revocations(PasswordLogins logins, Sessions sessions, Ticker ticker, BooleanSupplier isLeftBehind) {
        this.logins = logins;
        this.sessions = sessions;
        this.ticker = ticker;
        this.isLeftBehind = isLeftBehind;
        var _ = lane.every(BETWEEN_LOOKS_AT_THE_REPLICA, () -> {
            if (isLeftBehind.getAsBoolean()) {
                confirmations.plan();
            }
        });
    }

    /** The log brought another credential of an account, and this replica holds it. */
    void logged(AccountId account) {
        Thread.ofVirtual().name("revocation").start(() -> end(account, true));
    }

    @Override
    public void event(EventPlace place, ClusterEvent event) {
        told(event);
    }

    /** Acts on an event of another node or of this one. Does not block. */
    void told(ClusterEvent event) {
        if (event instanceof CredentialRevoked(AccountId account)) {
            // The new credential is committed; without word from the leader nothing older may be trusted.
            Thread.ofVirtual().name("revocation").start(() -> end(account, logins.catchUp()));
        }
    }

    @Override
    public void resync(NodeId origin, String reason) {
        // The relay has verified logins confirmed again; sessions are looked at below.
    }

    @Override
    public void reread(SortedSet<NodeId> origins) {
        lookAgain();
        confirmations.plan();
    }

    /** Looks at all sessions, for a revocation may have been missed. It tries until the store answers. */
    void lookAgain() {
        isLookWanted.set(true);
        looks.plan();
    }

    private void look() {
        if (isLookWanted.getAndSet(false)) {
            unchecked.add(sessions.all());
        }
        try {
            unchecked.run(session -> {
                if (session.isOpen()
                        && !logins.isCurrent(
                                session.who().account(), session.who().credential())) {
                    session.end(Sessions.REVOKED);
                }
            });
        } catch (UnavailableException unreadable) {
            looks.plan();
        }
    }

    /** Tries until this node has caught up. The log then has brought each revocation. */
    private void confirm() {
        Freshness freshness = logins.doubts().settle();
        if (freshness != Freshness.NEWEST) {
            confirmations.plan();
        }
        long now = ticker.nanos();
        boolean isBehind = freshness == Freshness.BEHIND || isLeftBehind.getAsBoolean();
        behindSince = isBehind ? OptionalLong.of(behindSince.orElse(now)) : OptionalLong.empty();
        if (now - behindSince.orElse(now) >= MOST_BEHIND.toNanos()) {
            logins.doubts().addAll();
            logins.forgetVerified();
            sessions.endUnless(_ -> false, BEHIND);
        }
    }

    private void end(AccountId account, boolean isKnown) {
        if (!isKnown || !endRevoked(account)) {
            logins.doubts().add(account);
            logins.forgetVerified(account); // One may have been accepted since the event.
            confirmations.plan();
            sessions.endUnless(who -> !who.account().equals(account), UNCONFIRMED);
        }
    }

    /** Ends the sessions of an account whose credential the store does not hold; false when the store did not answer. */
    private boolean endRevoked(AccountId account) {
        try {
            sessions.endUnless(
                    who -> !who.account().equals(account) || logins.isCurrent(who.account(), who.credential()),
                    Sessions.REVOKED);
            return true;
        } catch (UnavailableException unreadable) {
            return false;
        }
    }

    @Override
    public void close() {
        lane.close();
        looking.close();
    }
}
