package dev.agora.core.wire.imap;

import dev.agora.core.runtime.CommandPlaces;
import dev.agora.core.runtime.Room;

/**
 * The state that all connections of a server share.
 *
 * @param strangers room for what clients send before they have logged in
 * @param users the same afterwards
 * @param kept room for what sessions keep of each mailbox or message: for NOTIFY, and while they sort or list
 * @param places for the commands of users
 */
record Shared(Room strangers, Room users, Room kept, CommandPlaces places) {
    /** As many as an account's requests of JMAP. */
    static final int COMMANDS_AT_ONCE = 16;

    Shared(Room kept) {
        this(Room.STRANGERS, Room.USERS, kept, new CommandPlaces(COMMANDS_AT_ONCE));
    }
}
