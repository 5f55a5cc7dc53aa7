package dev.agora.coordinator.p2p;

/** An error of the native library. Its text is translated before it leaves this package. */
final class ZenohFailure extends Exception {
    ZenohFailure(String said) {
        super(said);
    }
}
