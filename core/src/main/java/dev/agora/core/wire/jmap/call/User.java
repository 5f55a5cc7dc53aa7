package dev.agora.core.wire.jmap.call;

import dev.agora.core.model.AccountId;

/** The authenticated user of a request: account, address and credential. */
public record User(AccountId account, String name, String credential) {}
