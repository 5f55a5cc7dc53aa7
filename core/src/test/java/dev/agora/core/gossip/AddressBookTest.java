package dev.agora.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Ticker;
import dev.agora.spi.tck.server.SteeredNames;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Which address of a name gets the datagrams. */
class AddressBookTest {
    @Test
    void prefersTheAddressThatWasHeardFrom() {
        SteeredNames.give("two.gossip.test", "192.0.2.1", "192.0.2.2");
        HostPort node = new HostPort("two.gossip.test", 1179);
        AddressBook book = new AddressBook(Ticker.system());
        await().atMost(Duration.ofSeconds(30)).until(() -> book.find(node).isPresent());
        assertThat(book.find(node)).as("each in turn").isNotEqualTo(book.find(node));

        book.heard(InetAddress.ofLiteral("192.0.2.2"));

        assertThat(book.find(node))
                .contains(new InetSocketAddress("192.0.2.2", 1179))
                .isEqualTo(book.find(node));
    }
}
