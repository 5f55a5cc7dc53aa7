package dev.agora.core.certificate.acme;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.shredzone.acme4j.challenge.Dns01Challenge;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the operator's program add and remove TXT records (RFC 8555 §8.4). The program returns when the DNS servers of the domain answer with the change. */
record DnsHook(Path program) implements Proof {
    private static final Logger log = LoggerFactory.getLogger(DnsHook.class);
    private static final Duration LONGEST = Duration.ofMinutes(15);
    private static final int MOST_WORDS = 300;

    /** A hook that prints in a loop would fill the disk. */
    private static final int MOST_MEBIBYTES = 16;

    private static final Duration LOOK = Duration.ofMillis(200);

    @Override
    public void show(List<Asked> asked) throws IOException, InterruptedException {
        for (Asked one : asked) {
            run("present", one);
        }
    }

    @Override
    public void hide(List<Asked> asked) throws IOException, InterruptedException {
        List<String> failures = new ArrayList<>();
        for (Asked one : asked) {
            try {
                run("cleanup", one);
            } catch (AcmeFailure failed) {
                failures.add(String.valueOf(failed.getMessage()));
            }
        }
        if (!failures.isEmpty()) {
            throw new AcmeFailure(String.join("; ", failures));
        }
    }

    private void run(String verb, Asked asked) throws IOException, InterruptedException {
        Dns01Challenge challenge = (Dns01Challenge) asked.challenge();
        String record = challenge.getRRName(asked.authorization().getIdentifier());
        Path said = Files.createTempFile("agora-dns-hook", ".log");
        Process process = start(said, verb, record, challenge.getDigest());
        try {
            process.getOutputStream().close();
            Optional<String> failure = awaitEnd(process, said);
            if (failure.isPresent()) {
                // It may print its credentials, and readiness shows the failure to anybody.
                log.warn("{} has printed: {}", program, words(said));
                throw new AcmeFailure("'" + program + " " + verb + " " + record + " …' " + failure.get()
                        + "; what it printed is in the log of the node that runs acme.renew");
            }
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            Files.deleteIfExists(said);
        }
    }

    /** Returns how the program has failed; empty when it has not. */
    private static Optional<String> awaitEnd(Process process, Path said) throws IOException, InterruptedException {
        for (long left = LONGEST.dividedBy(LOOK); left > 0; left--) {
            if (process.waitFor(LOOK)) {
                return Optional.of("ended with " + process.exitValue()).filter(_ -> process.exitValue() != 0);
            }
            if (Files.size(said) >> 20 >= MOST_MEBIBYTES) {
                return Optional.of("was ended, for it printed " + MOST_MEBIBYTES + " MiB");
            }
        }
        return Optional.of("did not end within " + LONGEST.toMinutes() + " minutes");
    }

    private Process start(Path said, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder hook = new ProcessBuilder(command);
        // The cluster key may be among them, and the token of the metrics' collector.
        hook.environment().keySet().removeIf(name -> name.startsWith("AGORA_") || name.startsWith("OTEL_"));
        try {
            return hook.redirectErrorStream(true).redirectOutput(said.toFile()).start();
        } catch (IOException unable) {
            Files.deleteIfExists(said);
            throw new AcmeFailure("the program of acme.dns-hook cannot be run: " + unable.getMessage());
        }
    }

    private static String words(Path said) throws IOException {
        try (InputStream all = Files.newInputStream(said)) {
            all.skipNBytes(Math.max(0, Files.size(said) - MOST_WORDS));
            return new String(all.readNBytes(MOST_WORDS), StandardCharsets.UTF_8).strip();
        }
    }
}
