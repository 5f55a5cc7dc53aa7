package dev.agora.core.store.row;

import dev.agora.core.model.Atom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;

/** Sets of flags: compared without case, system flags in their canonical spelling, {@code \Recent} never stored (RFC 9051 §2.3.2). */
public final class Flags {
    /** Read. */
    public static final String SEEN = "\\Seen";

    /** To be expunged. */
    public static final String DELETED = "\\Deleted";

    /** Answered. */
    public static final String ANSWERED = "\\Answered";

    /** Marked as important. */
    public static final String FLAGGED = "\\Flagged";

    /** Not sent yet. */
    public static final String DRAFT = "\\Draft";

    /** Flags a message may have beside {@link #DELETED}. */
    public static final int MAX_FLAGS = 128;

    /** Characters a flag may have. */
    static final int MAX_FLAG_CHARACTERS = 255;

    private static final List<String> SYSTEM = List.of(SEEN, DELETED, ANSWERED, FLAGGED, DRAFT);

    private Flags() {}

    /** An immutable set of these flags. */
    public static SortedSet<String> of(Collection<String> flags) {
        List<String> sorted = new ArrayList<>(flags);
        sorted.sort(FlagSet.ORDER); // It is stable, and takes linear time for a set with a few more.
        List<String> distinct = new ArrayList<>(sorted.size());
        for (String flag : sorted) {
            if (!flag.equalsIgnoreCase("\\Recent")
                    && (distinct.isEmpty() || !flag.equalsIgnoreCase(distinct.getLast()))) {
                distinct.add(canonical(flag));
            }
        }
        return new FlagSet(distinct);
    }

    /** The set that was written to a row as this list. */
    static SortedSet<String> ofRow(List<String> flags) {
        return new FlagSet(flags);
    }

    /** A set and one flag more. */
    public static SortedSet<String> with(SortedSet<String> flags, String more) {
        List<String> all = new ArrayList<>(flags);
        int index = Collections.binarySearch(all, more, FlagSet.ORDER);
        if (index < 0) {
            all.add(-index - 1, more);
        }
        return new FlagSet(all);
    }

    /** A set without one flag. */
    public static SortedSet<String> without(SortedSet<String> flags, String gone) {
        if (!flags.contains(gone)) {
            return flags;
        }
        List<String> left = new ArrayList<>(flags);
        left.removeIf(gone::equalsIgnoreCase);
        return new FlagSet(left);
    }

    /** The characters of those flags that are no system flags. */
    public static int keywordCharacters(Collection<String> flags) {
        int characters = 0;
        for (String flag : flags) {
            characters += flag.startsWith("\\") ? 0 : flag.length();
        }
        return characters;
    }

    /** Whether each is an allowed flag and they are not too many. */
    public static boolean areAllowed(Collection<String> flags) {
        return flags.size() <= MAX_FLAGS && flags.stream().allMatch(Flags::isAllowed);
    }

    private static boolean isAllowed(String flag) {
        if (flag.isEmpty() || flag.length() > MAX_FLAG_CHARACTERS) {
            return false;
        }
        if (flag.charAt(0) == '\\') {
            return SYSTEM.contains(canonical(flag)) || flag.equalsIgnoreCase("\\Recent");
        }
        // RFC 9051 §9: flag-keyword = "$" forms or atom.
        return Atom.is(flag);
    }

    private static String canonical(String flag) {
        for (String system : SYSTEM) {
            if (system.equalsIgnoreCase(flag)) {
                return system;
            }
        }
        return flag;
    }
}
