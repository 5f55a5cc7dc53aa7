package dev.agora.core.store.remote;

import dev.agora.core.rpc.RpcException;
import org.jspecify.annotations.Nullable;

/** The replica that was read from does not answer, or lags: the read begins again on another one. Never leaves this package. */
final class ReplicaLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReplicaLostException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Whether the replica has tried the call, and said that it failed. */
    boolean hasAnswered() {
        return getCause() instanceof RpcException call && call.kind() == RpcException.Kind.FAILED;
    }
}
