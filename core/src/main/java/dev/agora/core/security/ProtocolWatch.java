package dev.agora.core.security;

import java.net.InetAddress;

/**
 * Counts protocol errors against the client's address. These are an IMAP line before login that is no command, a
 * malformed HTTP request, and a connection cut for too many bad commands. A command that is only refused, fails, or comes at the
 * wrong moment does not count, so that a faulty client is not shut out. LMTP reports nothing, because its client is the operator's
 * own MTA. Safe for all threads; never blocks.
 */
@FunctionalInterface
public interface ProtocolWatch {
    /** An address broke the protocol once more. */
    void broken(InetAddress peer);

    /** Nobody counts. */
    static ProtocolWatch none() {
        return peer -> {};
    }
}
