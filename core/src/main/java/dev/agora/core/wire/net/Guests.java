package dev.agora.core.wire.net;

import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.OpenFiles;
import dev.agora.core.security.AddressRange;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts connections and enforces three limits: per server, per process, and per address for connections without a
 * login. The process limit leaves descriptors for files. When server or process is full, the account that holds the most connections
 * gives up its oldest one for each newcomer (ADR 77). Safe for all threads.
 */
final class Guests {
    private static final int ADDRESSES = 16;

    /** So many connections are few: an address may always have them without a login, and an account never has to give them up. */
    private static final int FEW = 64;

    private static final double NEARLY_FULL = 0.95;
    private static final String CROWDED =
            " clients, and nearly so many are connected; further ones are refused, or displace others: ";

    /** Guards the state of all servers, because the system counts descriptors for the process. */
    private static final Object LOCK = new Object();

    /** The holders of all servers that have more than {@link #FEW}. */
    private static final Set<Holder> LARGE = new HashSet<>();

    private static int openInProcess;

    private final int most;
    private final int share;
    private final Map<AddressRange, Integer> strangers = new HashMap<>();
    private final Map<AccountId, Holder> holders = new HashMap<>();
    private int open;

    Guests(int most) {
        this.most = most;
        this.share = Math.max(FEW, Math.min(most, OpenFiles.mostForClients()) / ADDRESSES);
    }

    /** Counts a connection; empty when it is one too many. */
    Optional<Stay> begin(Peer peer) {
        Stay stay = new Stay(peer);
        synchronized (LOCK) {
            boolean isFull = open >= most || openInProcess >= OpenFiles.mostForClients();
            if (strangers.getOrDefault(stay.client, 0) >= share || (isFull && !freeAPlace())) {
                return Optional.empty();
            }
            openInProcess++;
            open++;
            strangers.merge(stay.client, 1, Integer::sum);
        }
        return Optional.of(stay);
    }

    /** That the process or this server is full or nearly so, with the remedy; empty when neither is. */
    Optional<String> crowding(String server) {
        synchronized (LOCK) {
            if (openInProcess >= NEARLY_FULL * OpenFiles.mostForClients()) {
                return Optional.of("the limit of open files allows " + OpenFiles.mostForClients() + CROWDED
                        + "raise 'ulimit -n', or LimitNOFILE of systemd");
            }
            return open < NEARLY_FULL * most
                    ? Optional.empty()
                    : Optional.of(server + " allows " + most + CROWDED + "add a node"
                            + (most < NetLimits.MOST_CONNECTIONS ? ", or enlarge the heap" : ""));
        }
    }

    /** Ends the oldest connection of the largest holder, if there is a large one. When only the process is full, a connection of any server will do. */
    private boolean freeAPlace() {
        Optional<Holder> largest = LARGE.stream()
                .filter(holder -> open < most || holders.get(holder.account) == holder)
                .max(Comparator.comparingInt(holder -> holder.stays.size()));
        largest.ifPresent(holder -> holder.stays.getFirst().giveWay());
        return largest.isPresent();
    }

    /** The connections of one account to one server, the oldest first. */
    private static final class Holder {
        private final AccountId account;
        private final SequencedSet<Stay> stays = LinkedHashSet.newLinkedHashSet(1);

        private Holder(AccountId account) {
            this.account = account;
        }
    }

    /** One connection that is counted. */
    final class Stay {
        private final Peer peer;
        private final AddressRange client;
        private boolean isStranger = true;
        private boolean isOpen = true;
        private @Nullable Holder holder;
        private Runnable cut = () -> {};

        private Stay(Peer peer) {
            this.peer = peer;
            this.client = AddressRange.ofClient(peer.address());
        }

        Peer peer() {
            return peer;
        }

        /** The client is no stranger. */
        void known() {
            synchronized (LOCK) {
                if (isStranger) {
                    isStranger = false;
                    strangers.computeIfPresent(client, (_, count) -> count == 1 ? null : Integer.valueOf(count - 1));
                }
            }
        }

        /** The connection counts for this account and no other from now on. {@code cut} closes it when it must give way, and does not block. */
        void loggedIn(AccountId account, Runnable cut) {
            synchronized (LOCK) {
                if (!isOpen || (holder != null && holder.account.equals(account))) {
                    return;
                }
                known();
                leaveHolder();
                this.cut = cut;
                holder = holders.computeIfAbsent(account, Holder::new);
                holder.stays.add(this);
                if (holder.stays.size() > FEW) {
                    LARGE.add(holder);
                }
            }
        }

        /** The connection is closed. */
        void end() {
            synchronized (LOCK) {
                if (isOpen) {
                    isOpen = false;
                    known();
                    leaveHolder();
                    open--;
                    openInProcess--;
                }
            }
        }

        private void giveWay() {
            end();
            cut.run();
        }

        private void leaveHolder() {
            if (holder == null) {
                return;
            }
            holder.stays.remove(this);
            if (holder.stays.size() == FEW) {
                LARGE.remove(holder);
            } else if (holder.stays.isEmpty()) {
                holders.remove(holder.account);
            }
            holder = null;
        }
    }
}
