package dev.agora.core.wire.jmap;

import dev.agora.core.config.JmapConfig;

/**
 * The settings of JMAP.
 *
 * @param config the settings of {@code jmap.*}
 * @param mostOctets largest message and upload
 * @param servesOldReads whether requests are answered, with what may be old mail, while the cluster is out of reach
 */
public record JmapSettings(JmapConfig config, long mostOctets, boolean servesOldReads) {
    /** Largest request. */
    static final int MOST_REQUEST_OCTETS = 10_000_000;

    /** Requests that an account has under way at once. */
    static final int MOST_REQUESTS = 16;

    /** Downloads that a user has under way at once. A browser opens six connections, and a slow one holds some hundred KiB. */
    static final int MOST_DOWNLOADS = 32;

    /** Uploads that an account has under way at once. */
    static final int MOST_UPLOADS = 8;
}
