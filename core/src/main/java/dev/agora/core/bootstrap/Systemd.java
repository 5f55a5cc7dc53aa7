package dev.agora.core.bootstrap;

import dev.agora.core.bootstrap.terminal.Environment;
import java.io.IOException;
import java.util.List;

/** Tells systemd that the node runs, where a unit with {@code Type=notify} started it. */
final class Systemd {
    private Systemd() {}

    /** Returns once systemd has read it; elsewhere at once. */
    static void tellOfStart(Environment environment) throws InterruptedException {
        if (!environment.variables().containsKey("NOTIFY_SOCKET")) {
            return;
        }
        List<String> command = List.of(
                "systemd-notify", "--ready", "--status=Runs. 'agora cluster status' says whether mail is taken.");
        try {
            int code = new ProcessBuilder(command).inheritIO().start().waitFor();
            if (code != 0) {
                throw new IOException("systemd-notify ended with " + code);
            }
        } catch (IOException failed) {
            environment
                    .err()
                    .println("agora: systemd is not told that the node runs (" + failed.getMessage()
                            + "), and will end it: install systemd-notify, or give the unit Type=exec");
        }
    }
}
