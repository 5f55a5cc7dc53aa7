package dev.agora.core.store.command;

import dev.agora.core.model.ObjectKind;
import java.util.Map;

/**
 * Formats of the log: which ones a version of Agora applies, and which one brought each command. A new command, or another way to apply an old one,
 * takes the next format; it stays off until {@link Command.FormatVersion} has switched the log to it.
 *
 * @param highest the highest format that this version applies
 * @param since the format that brought a command; those not named are as old as the log
 */
public record LogFormats(int highest, Map<Class<? extends Command>, Integer> since) {
    /** The format of a log that was never switched. Format 1 was that of a preview, and no version reads it any more. */
    public static final int FIRST = 2;

    /** From this format on, a mailbox notes when something but its totals changed, and a refused deletion tells of mailboxes below. */
    public static final int MAILBOXES_APART = 5;

    /**
     * From this format on, the log of changes notes a message that has come back from {@code \Deleted}, and a thread that gains as many messages as it loses.
     * Accounts may have objects of the kind {@link ObjectKind#APP_PASSWORD}.
     */
    public static final int EXACT_CHANGES = 6;

    /** From this format on, each step of a COPY or MOVE checks the quota, and a COPY that is refused in a later step removes its copies. */
    public static final int WHOLE_COPIES = 7;

    /** From this format on, the change of an account may name the state that it expects. */
    public static final int ACCOUNT_STATES = 8;

    /** From this format on, a restore skips the ids that clients may remember. */
    public static final int SKIPPED_IDS = 9;

    /**
     * From this format on, the work of one operation and what an account stores beside its mail are bounded (ADR 70), and so are the names below a mailbox that
     * moves. Old fingerprints of deliveries go as fast as new ones come, and the removal of an account notes how far it is (ADR 67). Command time follows clocks that were
     * set back by more than a day, and new accounts count on from deleted ones (ADR 69).
     */
    public static final int BOUNDED_WORK = 10;

    /** From this format on, an upload beyond the quota deletes the account's oldest uploads (ADR 74), and a mailbox that JMAP destroys leaves no subscription. */
    public static final int LEFTOVERS_GO = 11;

    /**
     * From this format on, a COPY also copies the messages that leave its source while it runs, and a refused one removes no message's last place. A mailbox
     * that is being deleted does not hinder changes of its messages (ADR 76).
     */
    public static final int OVERTAKEN_JOBS = 12;

    /**
     * From this format on, {@code \Deleted} does not count among a message's flags, so that one with all of them can be deleted. Ending a mailbox's subscription also ends
     * an older one of its name, which a renaming had hidden.
     */
    public static final int FINAL_REMOVALS = 13;

    /** From this format on, an account that is over its quota takes imported mail, and a REPLACE that adds no octets (ADR 86). */
    public static final int QUOTA_ON_GROWTH = 14;

    /** From this format on, the store notes a digest of each leader's first commands, by which replicas find that they differ (ADR 87). A long purge notes how far it is. */
    public static final int RUN_DIGESTS = 15;

    /** From this format on, a change of settings may name the state that it expects (ADR 63). */
    public static final int SETTINGS_STATES = 16;

    /**
     * From this format on, a refusal harms nothing else: a refused COPY keeps the copies whose originals have gone, a refused update of a message takes no UID, and a
     * mailbox without UIDs refuses mail for its own recipient only.
     */
    public static final int CLEAN_REFUSALS = 17;

    /** From this format on, the removal of a mailbox and a long purge of uploads note how far they are (ADR 99). */
    public static final int NOTED_PROGRESS = 18;

    /** From this format on, a mailbox gets a new UIDVALIDITY when two histories have given out its UIDs, and no new one is below command time (ADR 101). */
    public static final int RAISED_VALIDITY = 19;

    /** From this format on, the quota also bounds what rows take beside the messages' octets, and the keywords in a mailbox's row are short together (ADR 118). */
    public static final int COUNTED_OVERHEAD = 20;

    /** From this format on, an alias goes to another account in one operation. */
    public static final int MOVED_ALIASES = 21;

    /** From this format on, a refusal lists no flags, a job notes the positions of its first steps only, and no message joins a thread that is in hundreds of mailboxes (ADR 144). */
    public static final int BOUNDED_ROWS = 22;

    /** From this format on, an account can get another own address (ADR 149). */
    public static final int RENAMED_ACCOUNTS = 23;

    /** The formats of this version. */
    public static final LogFormats CURRENT = new LogFormats(
            RENAMED_ACCOUNTS,
            Map.ofEntries(
                    Map.entry(Command.ChangeEmails.class, 3),
                    Map.entry(Command.ChangeMailbox.class, 3),
                    Map.entry(Command.DropMailbox.class, 3),
                    Map.entry(Command.SetObjects.class, 3),
                    Map.entry(Command.Upload.class, 3),
                    Map.entry(Command.IfInState.class, 3),
                    Map.entry(Command.ClaimTask.class, 4),
                    Map.entry(Command.ReportTask.class, 4),
                    Map.entry(Command.AsHolder.class, 4),
                    Map.entry(Command.RemoveTombstones.class, 4),
                    Map.entry(Command.IfAccountInState.class, ACCOUNT_STATES),
                    Map.entry(Command.SkipIds.class, SKIPPED_IDS),
                    Map.entry(Command.SwapSettings.class, SETTINGS_STATES),
                    Map.entry(Command.RaiseUidValidity.class, RAISED_VALIDITY),
                    Map.entry(Command.MoveAlias.class, MOVED_ALIASES),
                    Map.entry(Command.RenameAccount.class, RENAMED_ACCOUNTS)));

    /** Copies the map. */
    public LogFormats {
        since = Map.copyOf(since);
    }

    /** The format that the log must have before a command may be in it. */
    public int of(Command command) {
        int own = since.getOrDefault(command.getClass(), FIRST);
        return Math.max(
                own,
                switch (command) {
                    case Command.SetObjects set when set.kind() == ObjectKind.APP_PASSWORD -> EXACT_CHANGES;
                    case Command.IfInState conditional -> of(conditional.command());
                    case Command.IfAccountInState conditional -> of(conditional.command());
                    case Command.AsHolder fenced -> of(fenced.command());
                    default -> FIRST;
                });
    }

    /** The format that a replica must know to apply an entry. */
    public int neededFor(Entry entry) {
        return entry.operations().stream()
                .map(Operation::command)
                .mapToInt(command -> command instanceof Command.FormatVersion(int next) ? next : of(command))
                .max()
                .orElse(FIRST);
    }

    /** Why a state or an entry of another format is not for this version, and the remedy. */
    public String refusal(int needed) {
        return "the cluster runs log format " + needed + ", this version of Agora applies up to " + highest
                + ": install the version of the other nodes";
    }
}
