package dev.agora.coordinator.redis;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * One node of a Redis Cluster, as another one sees it. Source: the answer to CLUSTER NODES, a line a node.
 *
 * @param server where it is
 * @param isReplica whether it follows a primary
 * @param isReached whether the node that was asked reaches it
 */
record ClusterNode(RedisServer server, boolean isReplica, boolean isReached) {
    // id host:port@bus-port[,name] flags primary ping pong epoch link-state [slots]
    private static final Pattern LINE = Pattern.compile(
            "^\\S+ (\\S*):([1-9]\\d*)@\\d+,?([^\\s,]*)\\S* (?!\\S*(?:noaddr|handshake))(\\S+) (?:\\S+ ){4}(connected|disconnected)\\b",
            Pattern.MULTILINE);

    /** Reads what {@code asked} answered; nodes without an address, and lines of another shape, are left out. */
    static List<ClusterNode> all(String answer, RedisServer asked) {
        return LINE.matcher(answer).results().map(line -> of(line, asked)).toList();
    }

    private static ClusterNode of(MatchResult line, RedisServer asked) {
        // Where the operator has given a name, the certificates may have no addresses.
        boolean isNamed =
                asked.tls() && !line.group(3).isEmpty() && !asked.host().matches("[0-9.]+|.*:.*");
        String announced = line.group(isNamed ? 3 : 1);
        String host = announced.isEmpty() ? asked.host() : announced;
        List<String> flags = List.of(line.group(4).split(","));
        return new ClusterNode(
                new RedisServer(host, Integer.parseInt(line.group(2)), asked.tls(), asked.account()),
                flags.contains("slave"),
                !flags.contains("fail")
                        && !flags.contains("fail?")
                        && line.group(5).equals("connected"));
    }
}
