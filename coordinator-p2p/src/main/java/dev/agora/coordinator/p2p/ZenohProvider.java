package dev.agora.coordinator.p2p;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorCapabilities;
import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.PropertySpec;
import dev.agora.spi.SpiVersion;
import dev.agora.spi.support.LinkedCoordinator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Entry point of the peer-to-peer coordinator, type {@code Zenoh}, alias {@code PeerToPeer}. */
public final class ZenohProvider implements CoordinatorProvider {
    @Override
    public String type() {
        return "Zenoh";
    }

    @Override
    public Set<String> aliases() {
        return Set.of("PeerToPeer");
    }

    @Override
    public SpiVersion spiVersion() {
        return new SpiVersion(1, 4);
    }

    @Override
    public List<PropertySpec> properties() {
        return ZenohSettings.TABLE;
    }

    @Override
    public boolean listens() {
        return true;
    }

    @Override
    public Coordinator create(CoordinatorContext context) {
        return create(context, NativeLibrary::load);
    }

    static Coordinator create(CoordinatorContext context, Supplier<ZenohLibrary> library) {
        ZenohSettings settings = ZenohSettings.of(context.settings());
        Membership members = new Membership(context.nodeId(), System.nanoTime());
        return new LinkedCoordinator(
                context,
                "Zenoh at port " + context.localAddress().port(),
                CoordinatorCapabilities.atMostOnce().inOrder(),
                settings.bounds(),
                (arriving, _) -> new ZenohLink(context, settings, library.get(), members, arriving));
    }
}
