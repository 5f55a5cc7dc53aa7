package dev.agora.coordinator.p2p;

/** An error of the native library. Its text is translated before it leaves this package. */
final class ZenohFailure extends Exception {
    private static final long serialVersionUID = 1L;

    ZenohFailure(String said) {
        super(said);
    }

    ZenohFailure(String said, Throwable cause) {
        super(said, cause);
    }
}
