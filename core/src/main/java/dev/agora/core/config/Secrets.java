package dev.agora.core.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the value of a secret that is given by reference, and hides what must not be shown. */
public final class Secrets {
    /** What is printed in place of a secret. */
    public static final String HIDDEN = EffectiveSetting.HIDDEN;

    private static final Pattern MACRO = Pattern.compile("%\\{((?:env|file):.+)}%");

    /** Up to the last {@code @}, since people leave the {@code /} and {@code @} of a password unescaped. */
    private static final Pattern USER_INFO = Pattern.compile("://\\S*@");

    private static final Pattern QUERY = Pattern.compile("\\?.+");

    private static final int MAX_SECRET_BYTES = 64 * 1024;

    private final Map<String, String> environment;
    private final Path workingDirectory;

    /** Resolves {@code env:} in {@code environment}, and relative files below {@code workingDirectory}. */
    public Secrets(Map<String, String> environment, Path workingDirectory) {
        this.environment = Map.copyOf(environment);
        this.workingDirectory = workingDirectory;
    }

    /** Thrown when a reference leads nowhere; the message is for the operator. */
    public static final class UnresolvedException extends Exception {
        private static final long serialVersionUID = 1L;

        private final String reason;

        UnresolvedException(String message) {
            super(message);
            this.reason = message;
        }

        /** Why the reference could not be resolved; it never contains the secret. */
        public String reason() {
            return reason;
        }
    }

    /** Whether the text refers to a value kept elsewhere. */
    public static boolean isReference(String text) {
        return variable(text).isPresent() || target("file:", text).isPresent();
    }

    /** The value itself: {@code env:NAME}, {@code file:PATH} and <code>%{env:NAME}%</code> are followed. */
    public String resolve(String text) throws UnresolvedException {
        Optional<String> variable = variable(text);
        if (variable.isPresent()) {
            return fromEnvironment(variable.get());
        }
        Optional<String> file = target("file:", text);
        return file.isPresent() ? fromFile(file.get()) : text;
    }

    /** The environment variable that the text refers to, if it does. */
    public static Optional<String> variable(String text) {
        return target("env:", text);
    }

    private static Optional<String> target(String kind, String text) {
        Matcher macro = MACRO.matcher(text);
        String bare = macro.matches() ? macro.group(1) : text;
        return bare.startsWith(kind) ? Optional.of(bare.substring(kind.length())) : Optional.empty();
    }

    private String fromEnvironment(String name) throws UnresolvedException {
        // A secret of Kubernetes, or of an env file, often ends as the file did from which it was made.
        String value = environment.getOrDefault(name, "").stripTrailing();
        if (value.isEmpty()) {
            throw new UnresolvedException("the environment variable " + name
                    + " it refers to is not set; set it, or give the value another way");
        }
        return value;
    }

    private String fromFile(String name) throws UnresolvedException {
        Path file = workingDirectory.resolve(name);
        try {
            if (Files.size(file) > MAX_SECRET_BYTES) {
                throw new UnresolvedException(
                        "the file " + file + " it refers to is larger than " + MAX_SECRET_BYTES + " bytes");
            }
            return EditedFile.read(file).stripTrailing();
        } catch (EditedFile.NotUtf8Exception other) {
            throw new UnresolvedException("the file " + file + " it refers to cannot be read: " + other.getMessage());
        } catch (IOException unreadable) {
            throw new UnresolvedException("the file " + file + " it refers to cannot be read ("
                    + unreadable.getClass().getSimpleName() + "); create it, or make it readable for this user");
        }
    }

    /** Whether a name sounds like that of a secret; errs on the side of hiding. */
    public static boolean looksSecret(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return Stream.of("secret", "password", "credential", "token", "encr").anyMatch(lower::contains)
                || (lower.contains("key") && !lower.contains("path"));
    }

    /** The text without user names and passwords inside addresses; all of it is hidden when it holds a private key. */
    public static String withoutCredentials(String text) {
        return text.contains("PRIVATE KEY-----")
                ? HIDDEN
                : USER_INFO.matcher(text).replaceAll("://" + HIDDEN + "@");
    }

    /** A URL without its query, which may hold a token. */
    public static String withoutQuery(String url) {
        return QUERY.matcher(url).replaceFirst("?" + HIDDEN);
    }
}
