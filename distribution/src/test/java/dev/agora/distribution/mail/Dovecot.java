package dev.agora.distribution.mail;

import dev.agora.distribution.NodePorts;
import dev.agora.distribution.ProcessCluster;
import dev.agora.distribution.Site;
import dev.agora.distribution.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Debian's Dovecot with its defaults (Maildir, {@code mail_fsync = optimized}) in a folder of its own; only limits are raised. Mail belongs to the system's
 * user {@code mail}. Each account exists, with {@link ProcessCluster#PASSWORD}.
 */
final class Dovecot implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(5);
    private static final String SETTINGS = """
            base_dir = FOLDER/run
            state_dir = FOLDER/state
            log_path = FOLDER/log
            protocols = imap lmtp
            listen = 127.0.0.1
            mail_location = maildir:FOLDER/mail/%u
            first_valid_uid = 1
            disable_plaintext_auth = no
            ssl = yes
            ssl_cert = <FOLDER/certificate.pem
            ssl_key = <FOLDER/key.pem
            mail_max_userip_connections = 10000
            default_client_limit = 20000
            passdb {
              driver = static
              args = password=PASSWORD
            }
            userdb {
              driver = static
              args = uid=mail gid=mail home=FOLDER/mail/%u allow_all_users=yes
            }
            service imap-login {
              process_limit = 5000
              inet_listener imap {
                port = IMAP
              }
              inet_listener imaps {
                port = TLS
              }
            }
            service imap {
              process_limit = 5000
            }
            service lmtp {
              inet_listener lmtp {
                port = LMTP
              }
            }
            """;

    private final Process process;
    private final Door door;

    private Dovecot(Process process, Door door) {
        this.process = process;
        this.door = door;
    }

    /** Starts it in an empty folder; returns when it greets. */
    static Dovecot start(Path folder) throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        Tool.run(
                "chown",
                "mail:mail",
                Files.createDirectory(folder.resolve("mail")).toString());
        Tool.run(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-days",
                "30",
                "-subj",
                "/CN=localhost",
                "-keyout",
                folder.resolve("key.pem").toString(),
                "-out",
                folder.resolve("certificate.pem").toString());
        NodePorts ports = Site.loopback(1).getFirst().ports();
        Path settings = Files.writeString(
                folder.resolve("dovecot.conf"),
                SETTINGS.replace("FOLDER", folder.toString())
                        .replace("PASSWORD", ProcessCluster.PASSWORD)
                        .replace("LMTP", Integer.toString(ports.lmtp()))
                        .replace("IMAP", Integer.toString(ports.imap()))
                        .replace("TLS", Integer.toString(ports.bus())));
        Process process = new ProcessBuilder("dovecot", "-F", "-c", settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
        Dovecot dovecot = new Dovecot(process, new Door(ports.lmtp(), ports.imap(), ports.bus(), process.pid()));
        try {
            dovecot.awaitGreeting(folder);
            return dovecot;
        } catch (RuntimeException silent) {
            dovecot.close();
            throw silent;
        }
    }

    private void awaitGreeting(Path folder) {
        Awaitility.await("Dovecot greets; its words are in " + folder)
                .atMost(LIMIT)
                .pollInterval(POLL)
                .ignoreExceptions()
                .until(() -> {
                    new LmtpSession(door).close();
                    return true;
                });
    }

    Door door() {
        return door;
    }

    /** Ends it with all its processes; none writes any more when this returns. */
    @Override
    public void close() {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroyForcibly); // the first one first, so that it starts no others
        for (ProcessHandle each : all) {
            each.onExit().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
        }
    }
}
