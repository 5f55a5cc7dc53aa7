package dev.agora.core.node.security;

import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.StoredCertificates;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers the certificate of this node's watched files to the cluster, again and again until the cluster has decided. Its own lane waits for the log, so that
 * listeners get new certificates meanwhile. Safe for all threads.
 */
final class FileSharing implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(FileSharing.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final StoredCertificates stored;
    private final Consumer<KeyedChain> announce;
    private final Lane lane = new Lane("certificate-files");
    /** What the files held last. Published to the lane. */
    private volatile Optional<KeyedChain> latest = Optional.empty();

    /** @param announce is told of each certificate that was stored */
    FileSharing(StoredCertificates stored, Consumer<KeyedChain> announce) {
        this.stored = stored;
        this.announce = announce;
    }

    /** Offers a certificate in place of one that still waits. Does not block. */
    void offer(KeyedChain file) {
        latest = Optional.of(file);
        lane.execute(() -> attempt(file, ""));
    }

    private void attempt(KeyedChain file, String lastProblem) {
        if (!latest.equals(Optional.of(file))) {
            return;
        }
        String names = String.join(", ", file.names());
        try {
            if (stored.offer(file)) {
                log.info("the certificate for {} in this node's files is stored for all nodes", names);
                announce.accept(file);
            }
        } catch (IOException | UnavailableException notNow) {
            String problem = String.valueOf(notNow.getMessage());
            if (!problem.equals(lastProblem)) {
                log.info(
                        "the certificate for {} in this node's files is offered to the cluster later: {}",
                        names,
                        problem);
            }
            var _ = lane.after(PAUSE, () -> attempt(file, problem));
        }
    }

    @Override
    public void close() {
        lane.close();
    }
}
