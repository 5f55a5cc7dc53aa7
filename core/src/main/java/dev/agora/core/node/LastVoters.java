package dev.agora.core.node;

import dev.agora.core.membership.GossipMembership;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.HostPort;
import dev.agora.core.raft.RaftNode;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Repeats;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the voters' addresses in a file, and calls them while the node is outside its cluster. Machines are replaced and seeds are not, so after a power failure
 * no seed may be left (ADR 102). Confined to a lane of its own.
 */
final class LastVoters {
    private static final Logger log = LoggerFactory.getLogger(LastVoters.class);
    private static final String FILE = "voters";
    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Pattern LINE = Pattern.compile("(\\S+) ([0-9]{1,5})");

    private final Path file;
    private final HostPort self;
    private final Repeats failures = new Repeats(Duration.ofHours(1));
    private List<HostPort> addresses;

    /** Reads the file. Its first line is the node's own address: a copy on another machine must not call the cluster that it was taken from. */
    LastVoters(Path directory, HostPort self) {
        this.file = directory.resolve(FILE);
        this.self = self;
        List<HostPort> lines = read(file);
        this.addresses = lines.indexOf(self) == 0 ? lines.subList(1, lines.size()) : List.of();
    }

    /** The voters that the file names if a node with another address wrote it; else none. */
    static List<HostPort> ofAnotherAddress(Path directory, HostPort self) {
        List<HostPort> lines = read(directory.resolve(FILE));
        return lines.indexOf(self) == 0 ? List.of() : lines.stream().skip(1).toList();
    }

    /** Begins to look. The lane is the caller's to close. */
    static Lane start(Path directory, GossipMembership membership, RaftNode raft) {
        LastVoters last =
                new LastVoters(directory, membership.view().self().metadata().rpc());
        Lane lane = new Lane("last-voters");
        var _ = lane.every(PERIOD, () -> last.look(membership, raft));
        return lane;
    }

    private void look(GossipMembership membership, RaftNode raft) {
        MembershipView view = membership.view();
        if (raft.readiness().now().isolation().isEmpty()) {
            keep(raft.status().voters().stream()
                    .flatMap(voter -> view.member(voter).stream())
                    .map(Member::gossip)
                    .toList());
        } else if (!view.self().metadata().seeds().isEmpty()) { // Without seeds a node calls nobody.
            membership.contact(addresses);
        }
    }

    List<HostPort> addresses() {
        return addresses;
    }

    /** Writes the file if the addresses have changed. A closed replica names none. */
    void keep(List<HostPort> now) {
        if (now.isEmpty() || now.equals(addresses)) {
            return;
        }
        String text = Stream.concat(Stream.of(self), now.stream())
                .map(address -> address.host() + " " + address.port() + "\n")
                .collect(Collectors.joining());
        try {
            DurableFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
            addresses = now;
        } catch (IOException failed) {
            if (failures.next() > 0) {
                log.warn("{} cannot be written, it is tried again: {}", file, failed.toString());
            }
        }
    }

    private static List<HostPort> read(Path file) {
        try {
            return LINE.matcher(Files.readString(file))
                    .results()
                    .map(line -> new HostPort(line.group(1), Integer.parseInt(line.group(2))))
                    .toList();
        } catch (NoSuchFileException first) {
            return List.of();
        } catch (IOException | IllegalArgumentException damaged) {
            log.warn("{} cannot be read, so only cluster.seed-nodes lead to the cluster: {}", file, damaged.toString());
            return List.of();
        }
    }
}
