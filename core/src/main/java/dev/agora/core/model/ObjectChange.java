package dev.agora.core.model;

import java.util.Optional;

/**
 * A change of a small object of an account, see {@link ObjectKind}.
 *
 * @param id its id; 0 for a new one, which gets the position of its creation; {@link #ONLY} for the one object of a kind that has one
 * @param value its bytes from now on, as whoever owns the kind writes them; empty when it goes
 */
public record ObjectChange(long id, Optional<byte[]> value) {
    /** The id of the one object of a kind; it is created when it is first set. */
    public static final long ONLY = 1;

    /** Most octets of a value. */
    public static final int MOST_OCTETS = 64 * 1024;

    /** The most objects of one kind that an account may have. */
    public static final int MOST_OF_KIND = 10_000;

    /** Checks the range. */
    public ObjectChange {
        if (id < 0) {
            throw new IllegalArgumentException("an object's id must be at least 0, was " + id);
        }
    }
}
