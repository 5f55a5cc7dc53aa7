package dev.agora.core.bus.switching;

import dev.agora.core.bus.ClusterBus;
import dev.agora.core.bus.CoordinatorLoader;
import dev.agora.core.membership.CoordinatorState;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.store.row.CoordinatorValue;
import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorHealth;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and closes coordinators on the bus, and remembers which are open. If the old and the new coordinator both
 * listen on the node's address, the old one is closed first. Events then travel by node RPC, and opening the new one
 * reports a possible gap. One thread at a time may open and close; {@link #besideTrouble} is for all threads.
 */
final class CoordinatorSlots {
    private static final Logger log = LoggerFactory.getLogger(CoordinatorSlots.class);
    private static final Open NOTHING = new Open("", Map.of());
    private static final String FOREIGN_KEY =
            "its fields were sealed with a cluster key that this node does not have: set the coordinator again"
                    + " with 'agora coordinator set'";

    private final ClusterBus bus;
    private final CoordinatorMaker maker;
    private final CoordinatorFields fields;
    private Open inUse = NOTHING;
    /** What was in use and made room for the one beside. */
    private Open displaced = NOTHING;
    /** Published to the lane of the plan. */
    private volatile Open beside = NOTHING;

    CoordinatorSlots(ClusterBus bus, CoordinatorMaker maker, CoordinatorFields fields) {
        this.bus = bus;
        this.maker = maker;
        this.fields = fields;
    }

    /**
     * Puts one of the node's own settings in use; with trouble the bus runs on node calls alone.
     *
     * @param isBinding false when the cluster's value will soon take its place
     * @throws CoordinatorException when binding settings do not let it start; the default has none, and never keeps a node from starting
     */
    Optional<Trouble> useOwn(String type, Map<String, String> given, boolean isBinding) {
        try {
            bus.use(type, maker.make(type, given));
        } catch (CoordinatorException failed) {
            boolean isDefault = type.equals(CoordinatorLoader.DEFAULT) && given.isEmpty();
            boolean mayPass = isDefault || failed.kind() == CoordinatorException.Kind.TRANSIENT;
            if (isBinding && !mayPass && !CoordinatorLoader.isFault(failed)) {
                throw failed;
            }
            return inUseIsLost(type, new Trouble(failed.getMessage(), !mayPass));
        }
        inUse = new Open(type, given);
        return Optional.empty();
    }

    /** Tries again to open the coordinator of the node's own settings; with trouble the bus runs on node calls alone. */
    Optional<Trouble> useOwnAgain() {
        return use(new Open(maker.ownType(), maker.ownFields()));
    }

    /**
     * Puts a stored value in use; with trouble the bus runs on node calls alone. What is in use already stays open. A start
     * that failed is tried again later: the operator may mend the server, or free the address.
     */
    Optional<Trouble> use(CoordinatorValue value) {
        Optional<Map<String, String>> given;
        try {
            given = fields.open(value);
        } catch (UnavailableException away) {
            return inUseIsLost(value.type(), unread(away));
        }
        if (given.isEmpty()) {
            // The key may still come, with a row that another node stores.
            return inUseIsLost(value.type(), new Trouble(FOREIGN_KEY, false));
        }
        Open wanted = new Open(value.type(), given.get());
        return inUse.equals(wanted) ? Optional.empty() : use(wanted);
    }

    /** Opens a stored value beside, or in the place of the one in use when both listen on one address; empty when it is open. */
    Optional<Trouble> openBeside(long epoch, CoordinatorValue value) {
        String type = value.type();
        Optional<Map<String, String>> given;
        try {
            given = fields.open(value);
        } catch (UnavailableException away) {
            return Optional.of(unread(away));
        }
        Optional<Trouble> trouble = given.isEmpty()
                ? Optional.of(new Trouble(FOREIGN_KEY, true))
                : attempt(
                        new Open(type, given.get()),
                        true,
                        made -> bus.backends().openBeside(epoch, type, made));
        beside = trouble.isPresent() ? NOTHING : new Open(type, given.orElseThrow());
        trouble.ifPresent(why -> log.warn("coordinator {} cannot be opened beside: {}", type, why.why()));
        return trouble;
    }

    void dropBeside(long epoch, String why) {
        bus.backends().dropBeside(epoch, why);
        beside = NOTHING;
    }

    /** Opens what had made room for one beside that is not open any more, if so; with trouble the bus runs on node calls alone. */
    Optional<Trouble> reopen() {
        return displaced.equals(NOTHING) ? Optional.empty() : use(displaced);
    }

    void switchTo(long epoch) {
        bus.backends().switchTo(epoch);
        if (!displaced.equals(NOTHING)) {
            bus.backends().closeOld(epoch); // A stand-in, which nothing is to be published to.
            displaced = NOTHING;
        }
        inUse = beside;
        beside = NOTHING;
    }

    void closeOld(long epoch) {
        bus.backends().closeOld(epoch);
    }

    /** Why the one open beside is not up; empty when it is, or none is open. */
    Optional<String> besideTrouble() {
        Open open = beside;
        if (open.equals(NOTHING) || open.type().equals(CoordinatorLoader.DISABLED)) {
            return Optional.empty();
        }
        return switch (bus.backends().besideHealth()) {
            case CoordinatorHealth.Up _ -> Optional.empty();
            case CoordinatorHealth.Degraded(String reason, var since) -> Optional.of(reason);
            case CoordinatorHealth.Down(String reason, var since) -> Optional.of(reason);
        };
    }

    private Optional<Trouble> use(Open wanted) {
        Optional<Trouble> trouble = attempt(wanted, false, made -> bus.use(wanted.type(), made));
        displaced = NOTHING;
        if (trouble.isPresent()) {
            return inUseIsLost(wanted.type(), trouble.get());
        }
        inUse = wanted;
        return trouble;
    }

    private static Trouble unread(UnavailableException away) {
        return new Trouble("the keys of its fields cannot be read now: " + away.getMessage(), false);
    }

    /** Puts a stand-in in use. A retry that fails as before changes nothing, and is not logged. */
    private Optional<Trouble> inUseIsLost(String type, Trouble trouble) {
        CoordinatorState lost = new CoordinatorState(type, CoordinatorState.Code.DEGRADED, trouble.why());
        if (!inUse.equals(NOTHING) || !bus.health().state().equals(lost)) {
            log.error(
                    "coordinator {} cannot be opened; events travel by node calls alone until it is mended: {}",
                    type,
                    trouble.why());
            bus.use(type, maker.absent(trouble.why()));
        }
        inUse = NOTHING;
        return Optional.of(trouble);
    }

    /**
     * Makes one and opens it, with room made for it.
     *
     * @param isForGood whether a start that the server or the settings refuse is final
     */
    private Optional<Trouble> attempt(Open wanted, boolean isForGood, Opening opening) {
        boolean isMade = false;
        try {
            Coordinator made = maker.make(wanted.type(), wanted.fields());
            isMade = true;
            makeRoomFor(wanted.type());
            opening.open(made);
            if (!displaced.equals(NOTHING)) {
                maker.loan()
                        .reporter()
                        .possibleGap("coordinator " + wanted.type() + " was opened at " + address()
                                + " in the place of the one before");
            }
            return Optional.empty();
        } catch (CoordinatorException failed) {
            boolean mayPass = failed.kind() == CoordinatorException.Kind.TRANSIENT
                    || (isMade && !isForGood && !CoordinatorLoader.isFault(failed));
            return Optional.of(new Trouble(failed.getMessage(), !mayPass));
        } catch (RuntimeException fault) {
            log.error("coordinator {} failed while it was opened", wanted.type(), fault);
            return Optional.of(new Trouble("the plug-in failed: " + fault, true));
        }
    }

    /** Closes the one in use when it listens on the address that {@code type} needs. */
    private void makeRoomFor(String type) {
        if (maker.listens(inUse.type()) && maker.listens(type)) {
            displaced = inUse;
            inUse = NOTHING;
            log.info("coordinator {} is closed so that {} can listen at {}", displaced.type(), type, address());
            bus.use(
                    displaced.type(),
                    maker.absent("closed so that " + type + " can listen at " + address()
                            + "; events travel by node calls until the change of the coordinator has ended"));
        }
    }

    private String address() {
        return maker.loan().localAddress().toString();
    }

    /** Starts a coordinator and subscribes to it; blocks meanwhile. */
    private interface Opening {
        void open(Coordinator coordinator);
    }

    /** The type and settings of an open coordinator. */
    private record Open(String type, Map<String, String> fields) {}
}
