package dev.agora.core.raft;

import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.formation.Acquaintance;
import dev.agora.core.raft.formation.FormationView;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.formation.UnmetSeed;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** Tells formation whom this node knows and whom their seeds name, from what membership says. Looks names up. */
final class Universe {
    private final Founder self;
    private final OptionalInt expect;
    private final SeedMatch seeds;

    Universe(Founder self, OptionalInt expect, SeedMatch seeds) {
        this.self = self;
        this.expect = expect;
        this.seeds = seeds;
    }

    FormationView view(MembershipView members) {
        List<Acquaintance> known = new ArrayList<>();
        Map<HostPort, UnmetSeed> unmet = new LinkedHashMap<>();
        for (Member member : members.inSight()) {
            Set<NodeId> names = new HashSet<>();
            for (HostPort seed : member.metadata().seeds()) {
                SeedMatch.Found found = seeds.find(seed, member, members.inSight());
                found.members().forEach(named -> names.add(named.id()));
                found.unmet()
                        .forEach(address -> unmet.putIfAbsent(address, new UnmetSeed(inWords(address), member.id())));
            }
            known.add(new Acquaintance(
                    new Founder(member.id(), member.metadata().data()),
                    part(member),
                    member.state() == MemberState.ALIVE,
                    names));
        }
        return new FormationView(self, known, List.copyOf(unmet.values()), expect);
    }

    private static String inWords(HostPort address) {
        return address.port() == 0 ? address.host() : address.toString();
    }

    private static Acquaintance.Part part(Member member) {
        if (member.metadata().replica() != ReplicaKind.VOTER || member.state() == MemberState.LEFT) {
            return Acquaintance.Part.BYSTANDER;
        }
        return member.metadata().cluster().isPresent() ? Acquaintance.Part.SETTLED : Acquaintance.Part.FOUNDER;
    }
}
