package dev.agora.core.gossip;

import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Hosts;
import dev.agora.core.runtime.SoleThread;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Looks up all addresses of all seeds, on a thread of its own, at every attempt; leaves out this node's own. Safe for all threads. */
final class SeedResolver {

    private final List<Seed> seeds;
    private final InetSocketAddress bound;
    private final SoleThread worker = new SoleThread("gossip-seeds");
    private final AtomicBoolean onlySelf = new AtomicBoolean();

    SeedResolver(List<Seed> seeds, InetSocketAddress bound) {
        this.seeds = seeds;
        this.bound = bound;
    }

    /** Whether the last attempt found no address but this node's own. */
    boolean foundOnlySelf() {
        return onlySelf.get();
    }

    /** Gives the addresses to {@code found} on another thread; does nothing while an attempt is under way. */
    void resolve(Consumer<List<HostPort>> found) {
        if (!seeds.isEmpty()) {
            worker.start(() -> found.accept(lookUp()));
        }
    }

    private List<HostPort> lookUp() {
        Set<HostPort> others = new LinkedHashSet<>();
        int own = 0;
        for (Seed seed : seeds) {
            for (HostPort candidate : seed.candidates(bound.getPort())) {
                for (InetAddress address : Hosts.addresses(candidate.host())) {
                    if (isOwn(address, candidate.port())) {
                        own++;
                    } else {
                        others.add(AddressBook.numeric(new InetSocketAddress(address, candidate.port())));
                    }
                }
            }
        }
        onlySelf.set(own > 0 && others.isEmpty());
        return new ArrayList<>(others);
    }

    /** Whether this node itself listens there. */
    boolean isOwn(InetAddress address, int port) {
        if (port != bound.getPort()) {
            return false;
        }
        if (!bound.getAddress().isAnyLocalAddress()) {
            return address.equals(bound.getAddress());
        }
        try {
            return address.isAnyLocalAddress()
                    || address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unreadable) {
            return false;
        }
    }
}
