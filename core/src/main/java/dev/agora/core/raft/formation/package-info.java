/**
 * Formation of a cluster from empty nodes: one single-decree Paxos among the voters, as pure step functions without thread, clock or disk.
 * Called by {@code raft} on its lane, which persists what {@link dev.agora.core.raft.formation.AcceptorState} says before it answers. Read
 * {@link dev.agora.core.raft.formation.Proposer} and {@link dev.agora.core.raft.formation.FormationView} first.
 *
 * <p><b>Who decides.</b> Two majorities can only found two clusters when they do not overlap, and they need not overlap when two nodes know of
 * different nodes. So a node proposes only after it met a node at every seed address that it or anybody whom it met names. Follow the seeds
 * from any node: they end in a <i>core</i>, a group whose members lead to each other and to nobody else. Three nodes in a ring, or nodes that all
 * name each other, are one core. Which nodes are a core follows from the settings alone, and a node that has met every named address has met
 * the core in which its seeds end. A founding needs more than half of the voters of each core that the proposer knows.
 *
 * <p><b>Why there is one cluster.</b> Let the seeds of all nodes end in the same core. Then any two proposers ask more than half of the same
 * group, and two such halves share a voter. That voter's promise is on its disk: either it refuses the older ballot, or it tells the newer one
 * what it accepted, which the newer one then proposes instead of its own. Cuts, crashes and restarts change who is asked first, never this.
 *
 * <p><b>What this does not cover.</b> Seeds that end in two cores describe two clusters: two nodes without seeds, for example. {@code
 * cluster.expect} replaces the cores by a number, for which the operator answers. A seed whose name leads elsewhere on each node, and a disk lost
 * in the seconds of formation, take away the shared voter. A proposal whose members have lost half of their disks is dropped for a new one.
 */
@NullMarked
package dev.agora.core.raft.formation;

import org.jspecify.annotations.NullMarked;
