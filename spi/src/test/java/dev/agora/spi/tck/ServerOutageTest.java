package dev.agora.spi.tck;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** The kit does not trust the hooks of an author's server. */
class ServerOutageTest {
    @Test
    void namesTheHookWhenAPauseFreezesNothing() throws Exception {
        CoordinatorTck kit = new InMemoryKit() {
            @Override
            protected KitServer server() {
                return new NeverFrozen();
            }
        };
        try {
            assertThatThrownBy(kit::aFrozenServerBlocksNoPublisher)
                    .hasMessageContainingAll("payloads still arrive", "pause() of the kit's server()");
        } finally {
            kit.closeNodes();
        }
    }

    /** Hooks that do not reach the broker, which runs on. */
    private static final class NeverFrozen implements KitServer {
        @Override
        public String address() {
            return "in-memory";
        }

        @Override
        public void stop() {}

        @Override
        public void start() {}

        @Override
        public void pause() {}

        @Override
        public void resume() {}
    }
}
