package dev.agora.coordinator.nats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.CoordinatorHealth.Up;
import dev.agora.spi.tck.server.SteeredNames;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Servers that are given by a host name. */
class NamesTest {
    private final Nodes nodes = new Nodes();

    @AfterEach
    void closeNodes() {
        nodes.close();
    }

    @Test
    void reachesAServerWhoseNameHasAnUnderscore() throws Exception {
        SteeredNames.give("mail_nats_1", "127.0.0.1");

        assertThat(healthWithServerAt("mail_nats_1")).isInstanceOf(Up.class);
    }

    @Test
    void triesEachAddressOfAName() throws Exception {
        SteeredNames.give("nats.agora.test", "127.0.0.2", "127.0.0.1", "127.0.0.3");

        assertThat(healthWithServerAt("nats.agora.test")).isInstanceOf(Up.class);
    }

    private CoordinatorHealth healthWithServerAt(String name) throws Exception {
        try (NatsServer server = NatsServer.running("")) {
            return nodes.started(Map.of("addresses", name + ":" + server.port()))
                    .coordinator()
                    .health();
        }
    }
}
