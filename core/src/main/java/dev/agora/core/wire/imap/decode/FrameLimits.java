package dev.agora.core.wire.imap.decode;

/**
 * Bounds on one command.
 *
 * @param lineBytes longest line, and sum of a command's lines
 * @param setBytes further octets of the lines that may be digits, commas and colons
 * @param literalBytes sum of the literals of a command other than APPEND's message
 * @param messageBytes sum of the messages of an APPEND; 0 = as other literals
 * @param literals most literals in a command
 */
public record FrameLimits(int lineBytes, int setBytes, int literalBytes, int messageBytes, int literals) {
    private static final int KIB = 1024;

    /** Checks the ranges. */
    public FrameLimits {
        if (lineBytes < 1 || setBytes < 0 || literalBytes < 0 || messageBytes < 0 || literals < 0) {
            throw new IllegalArgumentException("frame limits must not be negative: line " + lineBytes + ", sets "
                    + setBytes + ", literal " + literalBytes + ", message " + messageBytes + ", literals " + literals);
        }
    }

    /** For a client that nobody knows yet: lines and literals of 64 KiB, enough for the longest ID (RFC 2971 §3.3). */
    public static FrameLimits beforeLogin() {
        return new FrameLimits(64 * KIB, 0, 64 * KIB, 0, 64);
    }

    /** For a user: lines of 64 KiB and 1 MiB of sequence sets, which Roundcube and KMail do not split; literals of 256 KiB together, messages of {@code messageBytes}. */
    public static FrameLimits afterLogin(int messageBytes) {
        return new FrameLimits(64 * KIB, 1024 * KIB, 256 * KIB, messageBytes, 256);
    }
}
