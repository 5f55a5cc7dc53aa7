package dev.agora.core.bus;

import dev.agora.core.model.HostPort;
import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.EventReporter;
import dev.agora.spi.PeerAddress;
import dev.agora.spi.TlsMaterial;
import dev.agora.spi.Topic;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The context of a coordinator in a running node. Immutable; safe for all threads.
 */
record BusCoordinatorContext(CoordinatorLoan loan, CoordinatorSettings settings) implements CoordinatorContext {
    @Override
    public int nodeId() {
        return loan.node().value();
    }

    @Override
    public String topic() {
        return Topic.NAME;
    }

    @Override
    public PeerAddress localAddress() {
        HostPort address = loan.localAddress();
        return new PeerAddress(nodeId(), address.host(), address.port());
    }

    @Override
    public List<PeerAddress> peers() {
        return loan.peers().get();
    }

    @Override
    public Optional<TlsMaterial> tls() {
        return loan.tls().get();
    }

    @Override
    public InstantSource clock() {
        return loan.clock();
    }

    @Override
    public ScheduledExecutorService scheduler() {
        return loan.threads().scheduler();
    }

    @Override
    public Executor executor() {
        return loan.threads().executor();
    }

    @Override
    public EventReporter reporter() {
        return loan.reporter();
    }
}
