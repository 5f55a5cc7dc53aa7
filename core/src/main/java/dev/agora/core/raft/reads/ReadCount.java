package dev.agora.core.raft.reads;

import com.google.protobuf.ByteString;
import dev.agora.core.wireformat.raft.TermAnswer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the index of one read in the voters' answers: what a leader has committed, once a majority of its voters knows no later term. While the group
 * changes, both its majorities count (Raft thesis §4.3, §6.4). Has its own lock.
 */
final class ReadCount {
    private final CompletableFuture<OptionalLong> index = new CompletableFuture<>();
    private final ByteString group;
    private final Map<String, Long> terms = new LinkedHashMap<>();
    private int open;
    private @Nullable TermAnswer leader;

    /** Counts the answers of {@code asked} voters of a group. */
    ReadCount(ByteString group, int asked) {
        this.group = group;
        this.open = asked;
        if (asked == 0) {
            index.complete(OptionalLong.empty());
        }
    }

    /** The index; empty when the answers do not prove one. Completes as soon as that is certain. */
    CompletableFuture<OptionalLong> index() {
        return index;
    }

    /** Takes one voter's answer, null when it gave none. */
    synchronized void take(@Nullable TermAnswer answer) {
        open--;
        if (answer != null && answer.getGroup().equals(group)) {
            terms.put(answer.getPeer(), answer.getTerm());
            if (answer.hasLeading() && (leader == null || answer.getTerm() > leader.getTerm())) {
                leader = answer;
            }
        }
        TermAnswer found = leader;
        if (found != null
                && isMajorityOf(found.getLeading().getVotersList(), found.getTerm())
                && (found.getLeading().getBeforeCount() == 0
                        || isMajorityOf(found.getLeading().getBeforeList(), found.getTerm()))) {
            index.complete(OptionalLong.of(found.getLeading().getCommitted()));
        } else if (open == 0) {
            index.complete(OptionalLong.empty());
        }
    }

    /** The leader and the first others whose answers prove the index, no more than are needed; empty while the group changes. */
    synchronized Set<String> proof() {
        TermAnswer found = leader;
        if (found == null || found.getLeading().getBeforeCount() > 0) {
            return Set.of();
        }
        List<String> voters = found.getLeading().getVotersList();
        return Stream.concat(Stream.of(found.getPeer()), terms.keySet().stream())
                .distinct()
                .filter(voters::contains)
                .filter(voter -> terms.getOrDefault(voter, Long.MAX_VALUE) <= found.getTerm())
                .limit(voters.size() / 2 + 1)
                .collect(Collectors.toUnmodifiableSet());
    }

    private boolean isMajorityOf(List<String> voters, long term) {
        long agreed = voters.stream()
                .map(terms::get)
                .filter(known -> known != null && known <= term)
                .count();
        return 2 * agreed > voters.size();
    }
}
