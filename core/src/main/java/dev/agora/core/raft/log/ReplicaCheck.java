package dev.agora.core.raft.log;

import dev.agora.core.model.BootId;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.runtime.PosixProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at the replica on disk before anything uses it. A replica that may lack entries which it once acknowledged is in doubt: it must not vote,
 * for it could elect a leader that lacks them too. Changes nothing in a directory that is in doubt.
 *
 * @param log what the log holds
 * @param doubt why the replica may lack entries; empty when nothing on this disk speaks for that
 */
public record ReplicaCheck(LogInspection.Finding log, Optional<String> doubt) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaCheck.class);

    /** Reads the whole log once; empty when the directory holds none. {@code boot} is the process that begins to use it. {@link #beside} must follow. */
    public static Optional<ReplicaCheck> of(DataDirectory directory, BootId boot) throws IOException {
        Identity identity = directory.identity();
        Optional<ClusterEpoch> replica = identity.replica();
        if (replica.isEmpty()) {
            return Optional.empty();
        }
        LOG.info("the log in {} is checked; the node answers nobody meanwhile", directory.path());
        LogInspection.Finding finding = LogInspection.of(directory.group(replica.get()));
        Optional<LogMark.Found> mark = LogMark.read(directory.path(), identity.data());
        List<Founder> marked =
                mark.map(found -> found.marked().voters().in(identity.epoch())).orElse(List.of());
        // Ratis would go on with the founders, and a node that began alone would elect itself. Or with damaged names.
        boolean lacksVoters = !marked.isEmpty()
                && !finding.areVotersChecked()
                && !finding.voters().equals(marked);
        Optional<String> doubt = doubt(finding, mark)
                .or(() -> lacksVoters
                        ? Optional.of("its log has lost the names of the voters, or has others than it had")
                        : Optional.empty());
        if (doubt.isPresent()) {
            tell(directory, doubt.get());
        } else {
            LogMark.open(directory.path(), identity.data()).begins(boot);
        }
        boolean isMarkLater = !marked.isEmpty()
                && (lacksVoters
                        || finding.lastIndex() < mark.orElseThrow().marked().index());
        List<Founder> voters = isMarkLater ? marked : finding.votersOrFounders(identity);
        return Optional.of(new ReplicaCheck(finding.withVoters(voters), doubt));
    }

    /** Ends the check once the store is open, which has applied the entries up to {@code applied}. Mends the log if nothing speaks against it. */
    public ReplicaCheck beside(DataDirectory directory, long applied) throws IOException {
        if (doubt.isPresent()) {
            return this;
        }
        Optional<String> lack = lack(log, applied);
        if (lack.isPresent()) {
            tell(directory, lack.get());
        } else {
            LogRepair.run(directory.group(directory.identity().replica().orElseThrow()), log);
        }
        return new ReplicaCheck(log, lack);
    }

    private static void tell(DataDirectory directory, String doubt) throws IOException {
        LOG.warn("the replica in {} may lack entries that it acknowledged: {}", directory.path(), doubt);
        // A fresh copy may be in memory only, and the cluster may go on from it.
        PosixProcess.syncFileSystem(directory.path());
    }

    /** Reads and mends the log of a replica that this process has closed. Returns why it must not be opened again; empty when it may. */
    public static Optional<String> again(Path group, long marked, long applied) throws IOException {
        LogInspection.Finding finding = LogInspection.of(group);

        Optional<String> loss = loss(finding, marked).or(() -> lack(finding, applied));
        if (loss.isEmpty()) {
            LogRepair.run(group, finding);
        }
        return loss;
    }

    /** What speaks against a replica, if anything. Pure. A torn entry behind the mark is left to {@link #beside}, which asks the store. */
    static Optional<String> doubt(LogInspection.Finding finding, Optional<LogMark.Found> mark) {
        if (mark.isEmpty()) {
            return Optional.of("the file " + LogMark.FILE + " is missing or damaged");
        }
        return loss(finding, mark.get().marked().index()).or(mark.get()::doubt);
    }

    /** Only flushed entries are applied, so the store knows of some that the mark does not name yet. An empty store is at entry 0. */
    private static Optional<String> lack(LogInspection.Finding finding, long applied) {
        return applied > Math.max(0, finding.lastIndex())
                ? Optional.of(finding.damage()
                        .orElse("the log ends with entry " + finding.lastIndex() + ", but entry " + applied
                                + " was applied"))
                : Optional.empty();
    }

    private static Optional<String> loss(LogInspection.Finding finding, long marked) {
        if (finding.lastIndex() < marked) {
            return Optional.of(finding.damage()
                    .orElse("the log ends with entry " + finding.lastIndex() + ", but entry " + marked
                            + " was on disk"));
        }
        // The mark lags, so what cannot be read behind it may have been acknowledged.
        return finding.damage().filter(_ -> finding.tail().isEmpty());
    }
}
