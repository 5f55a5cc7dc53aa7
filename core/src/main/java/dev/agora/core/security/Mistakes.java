package dev.agora.core.security;

import dev.agora.core.event.ClusterEvent;
import dev.agora.core.runtime.Caches;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Forgives mistyped passwords: once a client logs in under a name, its failed logins under that name count no more. Only the node
 * where a login failed knows the name, so the other nodes tell it of good logins. Safe for all threads, and never blocks.
 */
final class Mistakes {
    private static final int MOST = 16_384;

    private final FailureLog failures;
    private final PeerWords peers;
    private final Consumer<ClusterEvent> publish;
    /** The number of failed logins on this node. */
    private final Map<ClientLogin, Long> failed;
    /** The sum of the client's counts on other nodes when they were last told: a client of JMAP logs in with each request. */
    private final Map<ClientLogin, Long> told;

    Mistakes(FailureLog failures, PeerWords peers, Consumer<ClusterEvent> publish, Duration window) {
        this.failures = failures;
        this.peers = peers;
        this.publish = publish;
        this.failed = bounded(window);
        this.told = bounded(window);
        peers.onLogin((client, name) -> makeUp(new ClientLogin(client, name)));
    }

    private static Map<ClientLogin, Long> bounded(Duration window) {
        return Caches.builder()
                .maximumSize(MOST)
                .expireAfterWrite(window)
                .<ClientLogin, Long>build()
                .asMap();
    }

    void failed(AddressRange client, String name) {
        if (name.length() <= NewAddress.MAX_OCTETS) { // A longer name never logs in.
            failed.merge(ClientLogin.of(client, name), 1L, Long::sum);
        }
    }

    void loggedIn(AddressRange client, String name) {
        ClientLogin login = ClientLogin.of(client, name);
        makeUp(login);
        Map<FailureSpan, Long> elsewhere = failures.loginsElsewhere(login.client());
        Long sum = elsewhere.values().stream().reduce(0L, Long::sum);
        if (!elsewhere.isEmpty() && !sum.equals(told.put(login, sum))) {
            elsewhere.keySet().stream()
                    .map(FailureSpan::node)
                    .distinct()
                    .forEach(node -> peers.tellOfLogin(node, login.client(), login.name()));
        }
    }

    private void makeUp(ClientLogin login) {
        Long count = failed.remove(login);
        if (count != null) {
            publish.accept(new ClusterEvent.AuthenticationFailures(failures.madeUp(login.client(), count)));
        }
    }
}
