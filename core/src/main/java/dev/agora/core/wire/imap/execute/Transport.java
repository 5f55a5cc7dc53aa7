package dev.agora.core.wire.imap.execute;

import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Allowance;

/** The operations of a connection that commands use, such as starting TLS. Called on its serial thread. */
public interface Transport {
    /** Says that TLS begins, and begins it. */
    void startTls(String tag);

    /** Says that both directions are packed, and packs them. */
    void compress(String tag);

    /** Room for what a session of an account keeps of each mailbox or message. */
    Allowance roomToKeep(AccountId account);

    /** Runs work that may hold as much as a command does, in one of the account's places for commands. Waits until one is free. */
    void inPlace(Runnable work);

    /** Whether both directions are packed already. */
    boolean isCompressed();

    /** Waits for the line that ends IDLE, and tells the client meanwhile that the server is there. */
    void idle(String tag);

    /** Tells the client now and then that the server is there, for as long as {@link Client#awaitsNews}. */
    void scheduleKeepalive();

    /** The client is this account's: it may do more now, and be silent for longer. */
    void loggedIn(AccountId account);
}
