package dev.agora.core.bootstrap;

import dev.agora.core.runtime.Causes;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps SIGHUP from ending a node that has no terminal. The hooks of logrotate and certbot send it to ask for a reload, and a JVM would take it for the end. The
 * answer runs on a thread of the JVM.
 */
final class Hangup {
    private static final Logger log = LoggerFactory.getLogger(Hangup.class);

    private Hangup() {}

    /** Answers SIGHUP with a line in the log from now on, unless a terminal that closes could be its sender. */
    static void outlive() {
        if (hasTerminal()) {
            return;
        }
        try {
            handle();
        } catch (ReflectiveOperationException refused) { // As with -Xrs.
            log.warn("SIGHUP would end this node, for its JVM takes no handler: {}", Causes.words(refused));
        }
    }

    private static void handle() throws ReflectiveOperationException {
        // JEP 260 keeps sun.misc.Signal until it has a successor. Only reflection avoids a warning that javac cannot
        // suppress.
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        MethodHandle answer =
                MethodHandles.lookup().findStatic(Hangup.class, "answer", MethodType.methodType(void.class));
        var _ = signal.getMethod("handle", signal, handler)
                .invoke(
                        null,
                        signal.getConstructor(String.class).newInstance("HUP"),
                        MethodHandleProxies.asInterfaceInstance(
                                handler, MethodHandles.dropArguments(answer, 0, signal)));
    }

    private static boolean hasTerminal() {
        try (var _ = new FileInputStream("/dev/tty")) {
            return true;
        } catch (IOException none) {
            return false;
        }
    }

    static void answer() {
        log.info(
                "SIGHUP reloads nothing: the node takes new certificate files by itself, and other settings at its next start");
    }
}
