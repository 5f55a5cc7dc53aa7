package dev.agora.core.raft;

import dev.agora.core.membership.Member;
import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Hosts;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the members that a seed address names. Safe for all threads; blocks while a name is looked up. */
final class SeedMatch {
    private final Function<String, List<InetAddress>> lookUp;

    /** Asks the system's resolver; Java remembers its answers for half a minute. */
    SeedMatch() {
        this(Hosts::addresses);
    }

    SeedMatch(Function<String, List<InetAddress>> lookUp) {
        this.lookUp = lookUp;
    }

    /**
     * What a seed leads to.
     *
     * @param members the members at its addresses
     * @param unmet addresses at which no member is; empty when all were met
     */
    record Found(Set<Member> members, List<HostPort> unmet) {}

    /**
     * Looks for the members that {@code seed} names, a seed of {@code namer}. A name stands for all its addresses, of IPv4 or of IPv6: a host with
     * both listens on one of them.
     */
    Found find(HostPort seed, Member namer, List<Member> members) {
        Map<Boolean, List<InetAddress>> families =
                lookUp.apply(seed.host()).stream().collect(Collectors.partitioningBy(Inet4Address.class::isInstance));
        Set<Member> found = new LinkedHashSet<>();
        List<List<HostPort>> unmet = new ArrayList<>();
        families.values().stream().filter(family -> !family.isEmpty()).forEach(family -> {
            List<HostPort> missing = new ArrayList<>();
            for (InetAddress address : family) {
                List<Member> there = members.stream()
                        .filter(member -> isPort(seed.port(), member) && isHost(address, member, namer))
                        .toList();
                found.addAll(there);
                if (there.isEmpty()) {
                    missing.add(family.size() == 1 ? seed : new HostPort(address.getHostAddress(), seed.port()));
                }
            }
            unmet.add(missing);
        });
        return new Found(
                found, unmet.stream().min(Comparator.comparingInt(List::size)).orElse(List.of(seed)));
    }

    /** Seeds are gossip's addresses; that of node RPC is taken for it, because both have the same port unless told otherwise. */
    private static boolean isPort(int port, Member member) {
        return port == 0
                || port == member.gossip().port()
                || port == member.metadata().rpc().port();
    }

    private boolean isHost(InetAddress address, Member member, Member namer) {
        List<InetAddress> hosts = hosts(member);
        // "localhost" means the machine of the node that says it, whatever address that machine has for others.
        boolean own = address.isLoopbackAddress()
                && member.id().equals(namer.id())
                && hosts.stream().noneMatch(InetAddress::isLoopbackAddress);
        return own || hosts.contains(address);
    }

    private List<InetAddress> hosts(Member member) {
        List<InetAddress> hosts =
                new ArrayList<>(lookUp.apply(member.metadata().rpc().host()));
        hosts.addAll(lookUp.apply(member.gossip().host()));
        return hosts;
    }
}
