package dev.agora.core.node.security;

import dev.agora.core.certificate.WatchedFiles;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.EditedFile;
import dev.agora.core.config.TlsFiles;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.runtime.BadSectors;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Files of the certificate that client listeners begin with: the operator's, or a self-signed one kept in {@code data.path} with a warning. */
final class ClientTls {
    private static final Logger log = LoggerFactory.getLogger(ClientTls.class);
    static final String CERTIFICATE = "self-signed.crt";
    private static final String KEY = "self-signed.key";

    private ClientTls() {}

    /** The operator's files; self-signed ones where the settings name none. */
    static TlsFiles files(AgoraConfig config, WallClock clock, RandomSource random) throws IOException {
        return config.clientTls().isPresent() ? config.clientTls().get() : selfSigned(config, clock, random);
    }

    private static TlsFiles selfSigned(AgoraConfig config, WallClock clock, RandomSource random) throws IOException {
        TlsFiles files = new TlsFiles(
                config.dataPath().resolve(CERTIFICATE), config.dataPath().resolve(KEY));
        if (!DurableFiles.exists(files.certificate()) || !DurableFiles.exists(files.key()) || isDamaged(files)) {
            List<String> names = Stream.of(
                            "localhost", "127.0.0.1", config.cluster().advertiseAddr())
                    .distinct()
                    .toList();
            write(files, SelfSigned.certificate(names, clock, random));
        }
        return files;
    }

    /** Puts a self-signed certificate into its files. */
    static void write(TlsFiles files, TlsMaterial made) throws IOException {
        Files.deleteIfExists(files.certificate()); // No crash may leave it beside a key that is not its own.
        DurableFiles.replace(files.key(), made.privateKeyPem().getBytes(StandardCharsets.US_ASCII));
        DurableFiles.replace(files.certificate(), made.chainPem().getBytes(StandardCharsets.US_ASCII));
    }

    /** Warns when the node begins with its own certificate, unless the cluster orders a better one by itself. */
    static void warnOfSelfSigned(AgoraConfig config, ClientCertificates.Source shown) {
        if (shown == ClientCertificates.Source.SELF_SIGNED
                && config.acme().names().isEmpty()) {
            log.warn(
                    "client listeners show a self-signed certificate ({}) unless one is stored; store one that clients trust with"
                            + " 'agora certificate add', or set tls.cert-path and tls.key-path",
                    config.dataPath().resolve(CERTIFICATE));
        }
    }

    /** An error of the disk that may pass is thrown, for clients remember the certificate. */
    private static boolean isDamaged(TlsFiles files) throws IOException {
        boolean isDamaged = BadSectors.textOrEmpty(files.certificate()).isEmpty()
                || BadSectors.textOrEmpty(files.key()).isEmpty()
                || !isPair(files);
        if (isDamaged) {
            log.warn("{} or its key is damaged, and both are made anew. Look at this disk", files.certificate());
        }
        return isDamaged;
    }

    private static boolean isPair(TlsFiles files) throws IOException {
        try {
            var _ = new WatchedFiles(files.certificate(), files.key()).changed(_ -> {});
            return true;
        } catch (EditedFile.NotUtf8Exception | IllegalArgumentException damaged) {
            return false;
        }
    }
}
