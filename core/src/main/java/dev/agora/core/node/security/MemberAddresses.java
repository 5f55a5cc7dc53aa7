package dev.agora.core.node.security;

import dev.agora.core.membership.Membership;
import dev.agora.core.runtime.Hosts;
import dev.agora.core.security.AddressRange;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether a node of the cluster has an address in a range; asks DNS for members known by name, so it may block. */
record MemberAddresses(Membership membership) implements Predicate<AddressRange> {
    private static final Logger log = LoggerFactory.getLogger(MemberAddresses.class);

    @Override
    public boolean test(AddressRange range) {
        return membership.view().live().stream()
                .map(member -> member.metadata().rpc().host())
                .anyMatch(host -> isIn(range, host));
    }

    private static boolean isIn(AddressRange range, String host) {
        List<InetAddress> addresses = Hosts.addresses(host);
        if (addresses.isEmpty()) {
            log.warn("the name of member {} does not resolve, so an automatic block may hit it", host);
        }
        return addresses.stream().anyMatch(range::contains);
    }
}
