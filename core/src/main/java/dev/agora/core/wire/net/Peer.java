package dev.agora.core.wire.net;

import java.net.InetAddress;

/** The client of one connection: the other end of the socket, until a proxy there names its own client. Safe for all threads. */
final class Peer {
    private final InetAddress socket;
    private final PeerGate gate;
    /** Published to the thread that expels blocked clients. */
    private volatile InetAddress address;

    Peer(InetAddress socket, PeerGate gate) {
        this.socket = socket;
        this.gate = gate;
        this.address = socket;
    }

    InetAddress address() {
        return address;
    }

    /** Takes the client that a proxy names. A loopback address means the proxy's machine, which must not get the rights of this one. */
    void named(InetAddress client) {
        address = client.isLoopbackAddress() ? socket : client;
    }

    boolean isAdmitted() {
        return gate.admits(address);
    }
}
