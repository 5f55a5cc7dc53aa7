package dev.agora.seeded;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.PropertySpec;
import dev.agora.spi.SpiVersion;
import dev.agora.spi.tck.InMemoryProvider;
import java.util.List;
import org.assertj.core.util.Strings;

/** A provider whose type is made by a library that only tests have. */
public final class NeedyProvider implements CoordinatorProvider {
    private final InMemoryProvider sound = new InMemoryProvider();

    /** For the service loader. */
    public NeedyProvider() {}

    @Override
    public String type() {
        return Strings.concat("Needy");
    }

    @Override
    public SpiVersion spiVersion() {
        return sound.spiVersion();
    }

    @Override
    public List<PropertySpec> properties() {
        return sound.properties();
    }

    @Override
    public Coordinator create(CoordinatorContext context) {
        return sound.create(context);
    }
}
