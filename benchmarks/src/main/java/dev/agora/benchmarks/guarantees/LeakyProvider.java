package dev.agora.benchmarks.guarantees;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.MessageHandler;
import dev.agora.spi.PropertySpec;
import dev.agora.spi.SpiVersion;
import dev.agora.spi.Subscription;
import dev.agora.spi.tck.fault.Forwarding;
import java.util.List;

/** The real coordinators of a backend, behind a {@link Leak} that is tight until it is told otherwise. */
record LeakyProvider(CoordinatorProvider real, Leak leak) implements CoordinatorProvider {
    @Override
    public String type() {
        return real.type();
    }

    @Override
    public SpiVersion spiVersion() {
        return real.spiVersion();
    }

    @Override
    public List<PropertySpec> properties() {
        return real.properties();
    }

    @Override
    public boolean listens() {
        return real.listens();
    }

    @Override
    public Coordinator create(CoordinatorContext context) {
        return new Forwarding(real.create(context)) {
            @Override
            public Subscription subscribe(MessageHandler handler) {
                return sound.subscribe(payload -> {
                    if (leak.passes(payload)) {
                        handler.onMessage(payload);
                    }
                });
            }
        };
    }
}
