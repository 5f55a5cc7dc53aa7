package dev.agora.core.node.replica;

import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Repeats;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the small files of {@code data.path} again that somebody removes under a running node: lock, identity and keys. The node has them
 * in memory, and only its next start would miss them (ADR 136). Confined to a lane of its own.
 */
public final class KeptFiles {
    private static final Logger log = LoggerFactory.getLogger(KeptFiles.class);
    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final DataDirectory directory;
    private final StoreSecret secret;
    private final Repeats failures = new Repeats(Duration.ofMinutes(10));

    KeptFiles(DataDirectory directory, StoreSecret secret) {
        this.directory = directory;
        this.secret = secret;
    }

    /** Begins to look. The caller closes the lane before the directory. */
    public static Lane start(DataDirectory directory, StoreSecret secret) {
        Lane lane = new Lane("kept-files");
        var _ = lane.every(PERIOD, new KeptFiles(directory, secret)::look);
        return lane;
    }

    void look() {
        try {
            directory.keepLock();
            // A directory that was emptied is to begin anew, so it gets no keys.
            if (directory.keepIdentity()) {
                secret.keepFile();
                secret.cluster().keychain().keepAgainIfLost();
            }
        } catch (IOException failed) {
            if (failures.next() > 0) {
                log.warn("files in {} cannot be checked or written again: {}", directory.path(), Causes.words(failed));
            }
        }
    }
}
