package dev.agora.core.wire.imap;

import dev.agora.core.runtime.Room;

/**
 * The state that all connections of a server share.
 *
 * @param strangers room for what clients send before they have logged in
 * @param users the same afterwards
 * @param notified room for the mailboxes that sessions remember for NOTIFY
 * @param places for the commands of each account
 */
record Shared(Room strangers, Room users, Room notified, CommandPlaces places) {
    Shared(Room notified) {
        this(Room.ofStrangers(), Room.ofUsers(), notified, new CommandPlaces());
    }
}
