package dev.agora.core.gossip;

import dev.agora.core.model.HostPort;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Finds out why no node answers at a seed, in words for the operator. Blocks for half a second for each address at most. */
final class SeedProbe {
    /** Length of the datagram that looks whether a port is open; no node answers it. An empty one would not show that a port is closed. */
    static final int BYTES = 1;

    private static final int WAIT_MILLIS = 250;
    private static final int MAX_ADDRESSES = 8;

    private final int ownPort;
    private final Predicate<HostPort> hasOtherKey;
    private final Predicate<InetSocketAddress> isOwn;

    /** {@code hasOtherKey} tells whether a node with another cluster key was heard at an address. */
    SeedProbe(int ownPort, Predicate<HostPort> hasOtherKey, Predicate<InetSocketAddress> isOwn) {
        this.ownPort = ownPort;
        this.hasOtherKey = hasOtherKey;
        this.isOwn = isOwn;
    }

    /** What is at an address, the most telling first. */
    private enum Finding {
        OTHER_KEY(
                "a node with another cluster key: give this node the key that is in use there, as cluster.key before its start;"
                        + " or by 'agora cluster key add', if it has only missed a change of the key"),
        SILENT("no answer: it is not running, or a firewall drops UDP"),
        NO_NODE(
                "no node: a program listens there on TCP and none on UDP; name the port of gossip, cluster.bind-port of that node"),
        CLOSED("nothing listens there: start the node, or correct the address"),
        UNREACHABLE("no way leads there: correct the address, or the routes of this machine"),
        OWN("this node itself");

        private final String words;

        Finding(String words) {
            this.words = words;
        }
    }

    /** The seed as it was written, and what was found there. */
    String describe(Seed seed) {
        List<Finding> findings = new ArrayList<>();
        try {
            for (InetAddress address : InetAddress.getAllByName(seed.given().host())) {
                List<Finding> here = seed.candidates(ownPort).stream()
                        .limit(MAX_ADDRESSES - findings.size())
                        .map(candidate -> look(new InetSocketAddress(address, candidate.port())))
                        .toList();
                // The other ports that a seed may mean are this node's too, or closed.
                boolean isSelf = here.contains(Finding.OWN) && !here.contains(Finding.OTHER_KEY);
                findings.addAll(isSelf ? List.of(Finding.OWN) : here);
            }
        } catch (UnknownHostException unknown) {
            return seed + " (the name has no address: correct it, or mend the name service)";
        }
        Finding best = findings.stream().min(Comparator.naturalOrder()).orElse(Finding.SILENT);
        return seed + " (" + best.words + ")";
    }

    private Finding look(InetSocketAddress address) {
        if (isOwn.test(address)) {
            return Finding.OWN;
        }
        if (hasOtherKey.test(AddressBook.numeric(address))) {
            return Finding.OTHER_KEY;
        }
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(address); // Only a connected socket is told that a port is closed.
            socket.setSoTimeout(WAIT_MILLIS);
            socket.send(new DatagramPacket(new byte[BYTES], BYTES));
            socket.receive(new DatagramPacket(new byte[1], 1));
            return Finding.SILENT;
        } catch (PortUnreachableException closed) {
            return acceptsConnections(address) ? Finding.NO_NODE : Finding.CLOSED;
        } catch (SocketTimeoutException silent) {
            return Finding.SILENT;
        } catch (IOException | RuntimeException noWay) {
            return Finding.UNREACHABLE;
        }
    }

    private static boolean acceptsConnections(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, WAIT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
