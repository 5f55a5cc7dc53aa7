package dev.agora.core.node.keys;

import dev.agora.core.crypto.Keychain;
import dev.agora.core.membership.KeyReport;
import dev.agora.core.membership.Membership;

/**
 * Gossips which cluster keys this node has, and removes keys that another node has removed. A liar gains nothing: only
 * keys that are not in use any more go, and which one is in use nobody learns here. Never blocks.
 */
public record KeyFollower(Keychain keychain, Membership membership) {
    /** Begins; ends with the two. */
    public void start() {
        keychain.listen(_ -> changed());
        var _ = membership.listen(_ -> follow());
        changed();
    }

    private void changed() {
        membership.describe(now -> now.withKeys(KeyReport.of(keychain.ring())));
        follow();
    }

    private void follow() {
        membership
                .view()
                .live()
                .forEach(member -> keychain.follow(member.metadata().keys()::prune));
    }
}
