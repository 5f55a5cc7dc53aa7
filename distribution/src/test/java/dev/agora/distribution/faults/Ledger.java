package dev.agora.distribution.faults;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.LedgerMail;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** What the cluster has promised: mail that it acknowledged, and the flags and deletions that it confirmed. Safe for all threads. */
final class Ledger {
    private final Ticker ticker = Ticker.system();
    private final Map<String, LedgerMail> acknowledged = new ConcurrentHashMap<>();
    /** When each mail was offered first, and when it was acknowledged, by {@link Ticker#nanos()}. */
    private final Map<String, Long> offered = new ConcurrentHashMap<>();

    private final Map<String, Long> taken = new ConcurrentHashMap<>();
    private final Set<String> flagged = ConcurrentHashMap.newKeySet();
    private final Set<String> deletionBegun = ConcurrentHashMap.newKeySet();
    private final Set<String> deleted = ConcurrentHashMap.newKeySet();
    private final List<String> denials = new CopyOnWriteArrayList<>();
    private volatile Watch watch = new Watch(Long.MAX_VALUE, new CompletableFuture<>());

    private record Watch(long since, CompletableFuture<Duration> first) {}

    /** A mail is offered to the cluster for the first time. */
    void offer(LedgerMail mail) {
        offered.put(mail.messageId(), ticker.nanos());
    }

    /** A node answered 250 to a try that began at {@code begunNanos} of {@link Ticker#system()}. */
    void acknowledge(LedgerMail mail, long begunNanos) {
        taken.put(mail.messageId(), ticker.nanos());
        acknowledged.put(mail.messageId(), mail);
        Watch watching = watch;
        if (begunNanos >= watching.since()) {
            watching.first().complete(Duration.ofNanos(ticker.nanos() - watching.since()));
        }
    }

    /** A node refused a mail for good, so that its sender is told that it failed. */
    void bounce(LedgerMail mail, String reply) {
        denials.add(mail.messageId() + " to " + mail.recipient() + ": " + reply);
    }

    /** A node said that a right password is wrong. */
    void denyPassword(String account, String reply) {
        denials.add(account + ": " + reply);
    }

    /** A node confirmed the flag. */
    void flag(LedgerMail mail) {
        flagged.add(mail.messageId());
    }

    /** A client begins to delete; from here on the mail may be gone. */
    void beginDeletion(LedgerMail mail) {
        deletionBegun.add(mail.messageId());
    }

    /** A node confirmed the deletion. */
    void delete(LedgerMail mail) {
        deleted.add(mail.messageId());
    }

    /** Completes with the time from now to the first 250 for a try that begins after now. One can be waited for at a time. */
    CompletableFuture<Duration> nextAcknowledgement() {
        Watch fresh = new Watch(ticker.nanos(), new CompletableFuture<>());
        watch = fresh;
        return fresh.first();
    }

    /** The longest time from the first try of a mail to its 250; up to now for mail that waits for it. */
    Duration slowest() {
        long now = ticker.nanos();
        return Duration.ofNanos(offered.entrySet().stream()
                .mapToLong(mail -> taken.getOrDefault(mail.getKey(), now) - mail.getValue())
                .max()
                .orElse(0));
    }

    /** What was acknowledged up to now, by Message-ID. */
    Map<String, LedgerMail> acknowledged() {
        return Map.copyOf(acknowledged);
    }

    int count() {
        return acknowledged.size();
    }

    boolean wasOffered(String messageId) {
        return offered.containsKey(messageId);
    }

    /** What was acknowledged and confirmed up to one moment, by Message-ID. */
    record Promises(Map<String, LedgerMail> acknowledged, Set<String> flagged, Set<String> deleted) {}

    Promises promises() {
        return new Promises(acknowledged(), Set.copyOf(flagged), Set.copyOf(deleted));
    }

    boolean isDeletionBegun(String messageId) {
        return deletionBegun.contains(messageId);
    }

    /** Each answer that denied a user who exists, with what was asked. */
    List<String> denials() {
        return List.copyOf(denials);
    }
}
