package dev.agora.core.mail;

import java.util.OptionalLong;

/**
 * The size of an account's messages and its quota, in octets.
 *
 * @param octets of all messages, as often as they are in a mailbox
 * @param quota most octets; empty for no bound
 */
public record StorageUse(long octets, OptionalLong quota) {}
