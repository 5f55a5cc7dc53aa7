package dev.agora.distribution.attacks;

import java.util.List;
import java.util.stream.Stream;

/**
 * One way in which a user or a stranger tries to take a node away from the others.
 *
 * @param name for the command line
 * @param summary for the table
 */
record Attack(String name, String summary, Target target, Script script) {
    /** An attack on a single node. */
    Attack(String name, String summary, Script script) {
        this(name, summary, Target.ONE_NODE, script);
    }

    /** Where the attackers and the other user connect. */
    enum Target {
        ONE_NODE,
        THREE_NODES,
        /** A node without a replica, before one voter. */
        FRONT_END
    }

    Attack atFrontEnd() {
        return new Attack(name, "at a front end: " + summary, Target.FRONT_END, script);
    }

    /** What the attacker does. It throws when a preparation fails, so that an attack that was never made does not pass for repelled. */
    interface Script {
        void run(Attacker attacker) throws Exception;
    }

    static List<Attack> all() {
        return Stream.of(MemoryAttacks.ALL, TimeAttacks.ALL, WriteAttacks.ALL)
                .flatMap(List::stream)
                .toList();
    }

    static Attack named(String name) {
        return all().stream()
                .filter(attack -> attack.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no attack '" + name + "'; choose from "
                        + all().stream().map(Attack::name).toList()));
    }
}
