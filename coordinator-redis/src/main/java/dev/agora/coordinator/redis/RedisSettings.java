package dev.agora.coordinator.redis;

import dev.agora.coordinator.redis.RedisServer.Account;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.support.ClientTls;
import dev.agora.spi.support.LinkedCoordinator.Bounds;
import io.lettuce.core.protocol.ProtocolVersion;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The settings of all three types in their own types.
 *
 * @param mode which of the three
 * @param servers where to begin: the server, the sentinels, or nodes of the cluster
 * @param tls certificates, used where a server's address asks for TLS
 * @param protocol RESP2 or RESP3
 * @param times deadlines
 * @param connections connections that this node may hold at most
 * @param bounds payloads that wait for an answer, and for a handler
 */
record RedisSettings(
        Mode mode,
        List<RedisServer> servers,
        ClientTls tls,
        ProtocolVersion protocol,
        Times times,
        int connections,
        Bounds bounds) {
    /** The way to find the server. */
    sealed interface Mode {
        /** The server at the given address. */
        record Single() implements Mode {}

        /** The primary that sentinels know as {@code serviceName}; {@code account} logs in to it. */
        record Sentinel(String serviceName, Account account) implements Mode {}

        /** Any node of a cluster, {@code retries} further ones before a pause, replicas too when {@code replicas}. */
        record Cluster(int retries, boolean replicas) implements Mode {}
    }

    /** Deadlines: to connect, of the start, of silence, and the interval of pings. */
    record Times(Duration connect, Duration start, Duration silence, Duration ping) {}

    static RedisSettings single(CoordinatorSettings given) {
        return of(given, new Mode.Single(), given.text("url").stream().toList(), account(given, "auth"));
    }

    static RedisSettings sentinel(CoordinatorSettings given) {
        String service = given.given("serviceName")
                .orElseThrow(() ->
                        refused("serviceName is empty; give the name under which the sentinels know the primary"));
        if (given.count("poolMaxConnections") < 3) {
            throw refused("poolMaxConnections is " + given.count("poolMaxConnections")
                    + ", and a node with sentinels needs 3: one that publishes, one that is subscribed and one to a"
                    + " sentinel; set it to 3 or more");
        }
        Mode mode = new Mode.Sentinel(service, account(given, "auth"));
        return of(given, mode, given.list("urls"), account(given, "sentinel"));
    }

    static RedisSettings cluster(CoordinatorSettings given) {
        Mode mode = new Mode.Cluster(given.count("retries"), given.flag("readFromReplicas"));
        return of(given, mode, given.list("urls"), account(given, "auth"));
    }

    private static RedisSettings of(CoordinatorSettings given, Mode mode, List<String> urls, Account account) {
        boolean areSentinels = mode instanceof Mode.Sentinel;
        List<RedisServer> servers = urls.stream()
                .map(url -> RedisServer.parse(url, areSentinels ? 26_379 : 6_379))
                .toList();
        List<Account> inUrls = servers.stream()
                .map(RedisServer::account)
                .filter(each -> !each.equals(Account.NONE))
                .distinct()
                .toList();
        if (!inUrls.isEmpty() && (areSentinels || !account.equals(Account.NONE) || inUrls.size() > 1)) {
            throw refused("the addresses carry user or password *** besides, or instead of, the properties for them;"
                    + " leave them out of the addresses, and give authUsername and authSecret, or for the sentinels"
                    + " themselves sentinelUsername and sentinelSecret");
        }
        boolean secure = servers.getFirst().tls();
        if (servers.stream().anyMatch(server -> server.tls() != secure)) {
            throw refused("urls mixes redis:// and rediss://; use one of the two for all");
        }
        List<String> problems = ClientTls.problems(given, secure, "begin the address with rediss://");
        if (!problems.isEmpty()) {
            throw refused(String.join("; ", problems));
        }
        Account chosen = inUrls.isEmpty() ? account : inUrls.getFirst();
        return new RedisSettings(
                mode,
                servers.stream().map(server -> server.as(chosen)).distinct().toList(),
                ClientTls.of(given),
                ProtocolVersion.valueOf(
                        given.text("protocolVersion").orElseThrow().toUpperCase(Locale.ROOT)),
                times(given),
                given.count("poolMaxConnections"),
                Bounds.of(given));
    }

    private static Times times(CoordinatorSettings given) {
        Duration timeout = given.duration("timeout");
        Duration recycle = given.duration("poolTimeoutRecycle");
        Duration ping = given.duration("pingInterval");
        if (ping.compareTo(least(timeout, recycle)) >= 0) {
            throw refused("pingInterval " + ping.toMillis() + " ms must be less than timeout " + timeout.toMillis()
                    + " ms and poolTimeoutRecycle " + recycle.toMillis() + " ms, else no answer could come in time");
        }
        return new Times(
                least(timeout, given.duration("poolTimeoutCreate")),
                given.duration("poolTimeoutWait"),
                least(timeout, recycle, ping.multipliedBy(3)),
                ping);
    }

    private static Duration least(Duration... of) {
        return Stream.of(of).min(Duration::compareTo).orElseThrow();
    }

    /** The two properties that begin with {@code whose}. */
    private static Account account(CoordinatorSettings given, String whose) {
        Account account = new Account(
                given.given(whose + "Username"), given.text(whose + "Secret").filter(text -> !text.isEmpty()));
        if (account.username().isPresent() && account.secret().isEmpty()) {
            throw refused(whose + "Username '" + account.username().get() + "' is given without " + whose
                    + "Secret; give both, or only " + whose + "Secret");
        }
        return account;
    }

    static CoordinatorException refused(String problem) {
        return CoordinatorException.config("INVALID_SETTINGS", problem);
    }
}
