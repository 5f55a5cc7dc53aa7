package dev.agora.core.store.write;

import dev.agora.core.store.command.Command;

/** Estimates the memory that applying an operation takes, counted in messages. Its size does not tell: twenty bytes can copy 500 messages. Pure. See ADR 70. */
final class Effort {
    /** A step of a job changes no more. */
    static final int OF_A_STEP = 500;

    /** What one entry may have. All its changes are in memory together, on each replica, and again after a restart. */
    static final int MOST = OF_A_STEP + 200;

    /** The least of a change of messages, which can rewrite the rows of their mailboxes and threads. */
    private static final int OF_A_CHANGE = 50;

    /** One message is in 100 mailboxes at most, whose rows have 300 KB. */
    private static final int OF_ONE_MESSAGE = 10;

    /** A special use is looked for among all mailboxes of the account, which takes time rather than memory. */
    private static final int OF_A_ROLE = 125;

    /** So many mailboxes of an append count as one message. */
    private static final int MAILBOXES_AS_ONE = 4;

    private Effort() {}

    /** As {@link #of}, for an account's first operation in an entry, so that many users who each read a message share one. */
    static int ofFirst(Command command) {
        return switch (command) {
            case Command.ChangeMessages change when change.uids().size() == 1 -> OF_ONE_MESSAGE;
            case Command.ChangeEmails change when change.changes().size() == 1 -> OF_ONE_MESSAGE;
            case Command.IfInState conditional -> ofFirst(conditional.command());
            default -> of(command);
        };
    }

    /** From 0, for an operation that its size bounds, to 500. */
    static int of(Command command) {
        return switch (command) {
            case Command.Continue _ -> OF_A_STEP;
            case Command.ChangeMessages change -> Math.clamp(change.uids().size(), OF_A_CHANGE, OF_A_STEP);
            case Command.ChangeEmails change -> Math.clamp(change.changes().size(), OF_A_CHANGE, OF_A_STEP);
            case Command.Append append ->
                Math.clamp(
                        append.mailboxes().size() / MAILBOXES_AS_ONE,
                        append.replaced().isPresent() ? OF_A_CHANGE : 0,
                        OF_A_STEP);
            case Command.CreateMailbox creation when !creation.role().isEmpty() -> OF_A_ROLE;
            case Command.ChangeMailbox change
            when !change.fields().role().orElse("").isEmpty() -> OF_A_ROLE;
            case Command.Announced _ -> 1;
            case Command.Deliver deliver -> Math.clamp(deliver.recipients().size() - 1, 0, OF_A_STEP);
            case Command.IfInState conditional -> of(conditional.command());
            default -> 0;
        };
    }
}
