package dev.agora.core.push;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.NodeId;
import java.util.Collection;

/**
 * Decides which node sends an account's push messages. Nodes that see the same members decide alike, and the accounts
 * of a node that leaves are spread over the others. Pure.
 */
final class Owner {
    private Owner() {}

    /** Whether it is {@code self}, which is one of the members. Source: rendezvous hashing (Thaler and Ravishankar 1998). */
    static boolean isSelf(AccountId account, NodeId self, Collection<NodeId> members) {
        long own = weight(account, self);
        return members.stream().allMatch(member -> member.equals(self) || weight(account, member) < own);
    }

    /** Mixes two numbers so that each bit depends on all. Source: the finalizer of SplitMix64 (Steele et al. 2014). */
    private static long weight(AccountId account, NodeId member) {
        long mixed = account.value() * 0x9E3779B97F4A7C15L + member.value();
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
