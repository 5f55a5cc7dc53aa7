package dev.agora.core.security;

/**
 * The number of failed logins and protocol errors of one client on all nodes within {@code security.window}, as far as this node was told.
 *
 * @param client an IPv4 address, or an IPv6 network of 64 bits
 * @param logins failed logins that no good login has made up for
 * @param protocolErrors see {@link ProtocolWatch}
 */
public record FailureCount(String client, long logins, long protocolErrors) {}
