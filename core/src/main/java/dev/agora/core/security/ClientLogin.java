package dev.agora.core.security;

import dev.agora.core.model.LinearText;

/** A client's address and a user name in lower case; the key under which logins are remembered. */
record ClientLogin(String client, String name) {
    static ClientLogin of(AddressRange client, String name) {
        return new ClientLogin(client.toString(), LinearText.lower(name));
    }
}
