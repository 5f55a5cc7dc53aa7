package dev.agora.spi;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;

/** The settings and resources that core gives a coordinator for its lifetime. All members are safe for all threads. */
public interface CoordinatorContext {
    /** This node's id, positive, unique in the cluster. */
    int nodeId();

    /** The topic, always {@value Topic#NAME}; given so that a test may isolate itself. */
    String topic();

    /** The parsed and validated settings of the singleton, defaults filled in. */
    CoordinatorSettings settings();

    /** Where this node's own coordinator transport shall listen: the advertised host, or {@code cluster.bind-addr} when that host is not this machine's. Local, never part of the singleton. */
    PeerAddress localAddress();

    /** The live members other than this node, read anew at each call. A member that has not opened its coordinator yet may be missing. */
    List<PeerAddress> peers();

    /**
     * TLS between nodes; empty in a cluster without a key. Read anew at each call: it changes with the cluster key, and a coordinator whose connections are made with it
     * makes them anew then, within seconds, since who was trusted before may be no more.
     */
    Optional<TlsMaterial> tls();

    /** Wall clock. */
    InstantSource clock();

    /** Timers; tasks must be short. Owned by core: a coordinator cancels its own tasks in close and never shuts this down. */
    ScheduledExecutorService scheduler();

    /** For work that may block; owned by core. */
    Executor executor();

    /** Where to report gaps, health and failures. */
    EventReporter reporter();
}
