package dev.agora.distribution;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The unpacked archive whose programs are run. System property {@code agora.home} names it: {@code bin/agora} sets that, and the build for its tests. */
public final class Archive {
    /** The processes of a trial live for a minute: the second compiler would cost more than it gives. */
    private static final String SHORT_LIFE = "-XX:TieredStopAtLevel=1 ";

    private Archive() {}

    /** The folder that it was unpacked to. */
    public static Path home() {
        String home = System.getProperty("agora.home", "");
        if (home.isEmpty()) {
            throw new IllegalStateException("system property agora.home must name the unpacked archive");
        }
        return Path.of(home);
    }

    /** A process of {@code bin/agora} with these arguments and these options for its JVM, not yet started; errors go with the output. */
    static ProcessBuilder agora(List<String> arguments, String javaOptions) {
        return agora(List.of(), arguments, javaOptions);
    }

    /** The same, started by a command that puts it somewhere, such as into a network namespace. */
    static ProcessBuilder agora(List<String> through, List<String> arguments, String javaOptions) {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(through)).redirectErrorStream(true);
        builder.command().add(home().resolve("bin/agora").toString());
        builder.command().addAll(arguments);
        // Else the nodes of a trial would take the seeds, the broker and the certificates of a real cluster.
        builder.environment().keySet().removeIf(name -> name.startsWith("AGORA_") && !name.startsWith("AGORA_JAVA_"));
        builder.environment().merge("AGORA_JAVA_OPTIONS", SHORT_LIFE + javaOptions, (given, own) -> own + " " + given);
        return builder;
    }
}
