package dev.agora.core.node;

import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Remembers that a data directory was found to be the copy of a running node's. A service manager starts the copy again and again, and at that node's next
 * restart it would take its place (ADR 148). For the threads that start and close the node.
 */
final class RefusedCopy {
    private final Path file;
    private final HostPort rpc;

    /** The voters that the directory knew while it had another address; none if it has not moved. */
    private final List<HostPort> formerVoters;

    /**
     * Looks at the directory of a node that starts with this address.
     *
     * @throws IOException when it was refused at this address before. Another address lifts that, because nobody can remove a file in a pod that does not stay up
     */
    RefusedCopy(Path directory, HostPort rpc) throws IOException {
        this.file = directory.resolve("refused-copy");
        this.rpc = rpc;
        this.formerVoters = LastVoters.ofAnotherAddress(directory, rpc);
        if (Files.exists(file)
                && Files.readString(file, StandardCharsets.ISO_8859_1).equals(rpc.toString())) {
            throw new IOException(
                    directory + " is a copy of the data of a node that was running, and must not take its place."
                            + " If that node is gone for good, remove " + file + " or start at another address");
        }
        Files.deleteIfExists(file);
    }

    /**
     * Notes the copy, if this node has lost its id to one of the former voters, or to a node that advertises the same address.
     *
     * @param own the address of this node's gossip
     * @param namesake that of the process which keeps the id
     */
    void note(HostPort own, Optional<HostPort> namesake) throws IOException {
        if (namesake.filter(other -> other.equals(own) || isOriginal(other)).isPresent()) {
            DurableFiles.replace(file, rpc.toString().getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    private boolean isOriginal(HostPort namesake) {
        return formerVoters.stream().anyMatch(voter -> DerivedNodeId.isOneAddress(voter, namesake));
    }
}
