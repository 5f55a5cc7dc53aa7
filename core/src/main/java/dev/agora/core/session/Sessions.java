package dev.agora.core.session;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.notify.PositionNotifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The sessions of users on this node. Safe for all threads. */
public final class Sessions {
    /** The usual reason for which a session must end. */
    public static final String REVOKED = "The credential you logged in with was revoked";

    /** How long an ended session may go on sending. A client that reads slowly could make one answer last for days. */
    public static final Duration LAST_ANSWER = Duration.ofSeconds(5);

    private final PositionNotifier notifier;
    private final Set<Session> open = ConcurrentHashMap.newKeySet();

    /** No sessions yet; they hear of changes from {@code notifier}. */
    public Sessions(PositionNotifier notifier) {
        this.notifier = notifier;
    }

    /** Opens a session of a user who has logged in. */
    public Session open(Who who) {
        Session session = new Session(who);
        open.add(session);
        return session;
    }

    /** Ends the sessions for which {@code holds} is false: each is told the reason, a line of US-ASCII, by {@link Session#onEnd}. */
    public void endUnless(Predicate<Who> holds, String reason) {
        open.stream().filter(session -> !holds.test(session.who)).forEach(session -> session.end(reason));
    }

    /** The sessions that are open now. */
    public List<Session> all() {
        return List.copyOf(open);
    }

    /** Number of sessions. */
    public int count() {
        return open.size();
    }

    /** Number of sessions of one protocol. */
    public long count(String protocol) {
        return open.stream()
                .filter(session -> session.who.protocol().equals(protocol))
                .count();
    }

    /** The protocol, account and credential of a session. */
    public record Who(String protocol, AccountId account, String credential) {}

    /** One user's session. Its watches are confined to its connection. */
    public final class Session implements AutoCloseable {
        private final Who who;
        private final List<Watch> watches = new ArrayList<>(1);

        /** Published to the connection; null while the session may go on. */
        private volatile @Nullable String reason;
        /** Published to whoever ends it. */
        private volatile Consumer<String> onEnd = _ -> {};

        private Session(Who who) {
            this.who = who;
        }

        /** Whose it is. */
        public Who who() {
            return who;
        }

        /** Calls {@code ended}, which must not block, with the reason when the session may not go on, at once when that is so already; it may be called twice. */
        public void onEnd(Consumer<String> ended) {
            onEnd = ended;
            String known = reason;
            if (known != null) {
                ended.accept(known);
            }
        }

        /** Whether it was not closed yet; for all threads. */
        public boolean isOpen() {
            return open.contains(this);
        }

        /** Why the user may not go on; empty while they may. */
        public Optional<String> ended() {
            return Optional.ofNullable(reason);
        }

        /** The user may not go on, for that reason. */
        public void end(String why) {
            reason = why;
            onEnd.accept(why);
        }

        /** The last position of the account that this node has heard of; its replica may still lack it. */
        public Position heard() {
            return notifier.heard(who.account());
        }

        /** Calls {@code changed}, which must not block, whenever the account's mailboxes or messages moved; {@link Watch#rearm} first. */
        public Watch watch(Runnable changed) {
            return watch(who.account(), EnumSet.of(ChangeType.EMAIL, ChangeType.MAILBOX), changed);
        }

        /** The same for changes of any of these types in an account that the user may read. */
        public Watch watch(AccountId account, Set<ChangeType> types, Runnable changed) {
            Watch watch = new Watch(this, account, types, changed);
            watches.add(watch);
            return watch;
        }

        /** Ends the session and its watches. */
        @Override
        public void close() {
            open.remove(this);
            List.copyOf(watches).forEach(Watch::close);
        }
    }

    /** A subscription to an account's changes. After one notification, further changes wait until {@link #rearm}. */
    public final class Watch implements AutoCloseable {
        private final AtomicBoolean isDirty = new AtomicBoolean();
        private final Session session;
        private final PositionNotifier.Registration registration;

        private Watch(Session session, AccountId account, Set<ChangeType> wanted, Runnable changed) {
            this.session = session;
            registration = notifier.listen(account, (types, position) -> {
                if (!Collections.disjoint(types, wanted) && isDirty.compareAndSet(false, true)) {
                    changed.run();
                }
            });
        }

        /** Whether something moved since the last time; call it before reading, so that later moves are told again. */
        public boolean rearm() {
            return isDirty.getAndSet(false);
        }

        @Override
        public void close() {
            registration.close();
            session.watches.remove(this);
        }
    }
}
