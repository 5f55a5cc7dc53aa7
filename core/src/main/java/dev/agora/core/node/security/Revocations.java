package dev.agora.core.node.security;

import dev.agora.core.bus.BusListener;
import dev.agora.core.bus.EventPlace;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.ClusterEvent.CredentialRevoked;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.security.ReplicatedAccounts;
import dev.agora.core.session.Sessions;
import java.time.Duration;
import java.util.SortedSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Ends the sessions of a revoked credential, whether the log or the bus reports it first. A session that began with the
 * new credential stays: what counts is the credential that the store holds. Looks on threads of its own; safe for all
 * threads.
 */
record Revocations(ReplicatedAccounts accounts, Sessions sessions) implements BusListener {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final String UNCONFIRMED =
            "A credential of this account was revoked, and this node cannot confirm which: log in again";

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
            Thread.ofVirtual().name("revocation").start(() -> end(account, accounts.catchUp()));
        }
    }

    @Override
    public void resync(NodeId origin, String reason) {
        // The cache is emptied by the relay; sessions are looked at below.
    }

    @Override
    public void reread(SortedSet<NodeId> origins) {
        lookAgain();
    }

    /** Looks at all sessions, for a revocation may have been missed. It tries until the store answers. */
    void lookAgain() {
        Thread.ofVirtual().name("revocations").start(() -> {
            if (!endRevoked(_ -> true)) {
                LockSupport.parkNanos(PAUSE.toNanos());
                lookAgain();
            }
        });
    }

    private void end(AccountId account, boolean isKnown) {
        if (!isKnown || !endRevoked(account::equals)) {
            accounts.doubtTokens(account);
            sessions.endUnless(who -> !who.account().equals(account), UNCONFIRMED);
        }
    }

    /** Ends the sessions of these accounts whose credential the store does not hold; false when the store did not answer. */
    private boolean endRevoked(Predicate<AccountId> concerned) {
        try {
            sessions.endUnless(
                    who -> !concerned.test(who.account()) || accounts.isCurrent(who.account(), who.credential()),
                    Sessions.REVOKED);
            return true;
        } catch (UnavailableException unreadable) {
            return false;
        }
    }
}
