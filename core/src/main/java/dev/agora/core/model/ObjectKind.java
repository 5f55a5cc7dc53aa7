package dev.agora.core.model;

import java.time.Duration;
import java.util.Optional;

/** Kinds of small objects that an account has beside its mail. Their numbers are stored and never change. */
public enum ObjectKind {
    /** An address that the user sends from (RFC 8621 §6). */
    IDENTITY(1),
    /** A message that was sent, or is to be (RFC 8621 §7). */
    EMAIL_SUBMISSION(2),
    /** The answer that is given while the user is away (RFC 8621 §8); one an account. */
    VACATION_RESPONSE(3),
    /** Where changes are posted to (RFC 8620 §7.2). */
    PUSH_SUBSCRIPTION(4),
    /** A request that is not to be carried out twice, and what came of it. */
    KEYED_REQUEST(5),
    /** Who was told that the user is away, and when; one an account. */
    VACATION_ANSWERED(6),
    /** An account of somebody else that the user may use. */
    SHARED_ACCOUNT(7),
    /** What the user may do in the administration; one an account. */
    ADMIN_ROLE(8),
    /** One more password, for one device. */
    APP_PASSWORD(9);

    /** How long after its last change an object is of use whose kind passes: a submission, a push subscription, and what was answered. */
    public static final Duration LIFE = Duration.ofDays(7);

    private final int number;

    ObjectKind(int number) {
        this.number = number;
    }

    /** The number that stands for it in the store. */
    public int number() {
        return number;
    }

    /** The kind with that number; empty when this version knows none. */
    public static Optional<ObjectKind> of(int number) {
        return number < 1 || number > values().length ? Optional.empty() : Optional.of(values()[number - 1]);
    }

    /** The type under which clients hear of changes; empty when they do not. */
    public Optional<ChangeType> changeType() {
        return switch (this) {
            case IDENTITY -> Optional.of(ChangeType.IDENTITY);
            case EMAIL_SUBMISSION -> Optional.of(ChangeType.EMAIL_SUBMISSION);
            case VACATION_RESPONSE -> Optional.of(ChangeType.VACATION_RESPONSE);
            case PUSH_SUBSCRIPTION, KEYED_REQUEST, VACATION_ANSWERED, SHARED_ACCOUNT, ADMIN_ROLE, APP_PASSWORD ->
                Optional.empty();
        };
    }
}
