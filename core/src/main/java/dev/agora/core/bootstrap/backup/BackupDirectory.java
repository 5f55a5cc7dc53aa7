package dev.agora.core.bootstrap.backup;

import dev.agora.core.bootstrap.files.Links;
import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.BadSectors;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.FileChunks;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A directory with one whole backup. {@code SHA256SUMS} names its files in the form that {@code sha256sum -c} reads, and says in comments what it is a
 * backup of; the directory {@code state-N} holds the store as of one moment, {@code blobs} the large messages, each under its own SHA-256. A new backup
 * is written beside the former one, whose blobs and unchanged tables it shares, and takes its place when {@code SHA256SUMS} is replaced.
 */
public final class BackupDirectory {
    /** In the label of a backup that was made without a majority. */
    public static final String UNCONFIRMED = "unconfirmed";

    static final String SUMS = "SHA256SUMS";
    static final String STATE = "state-";
    static final String BLOBS = "blobs/";
    /** The first line of the list, which backups of earlier builds lack, and its last one. */
    static final String BEGIN = "# begin";

    static final String END = "# end";

    /** Begins the line with the SHA-256 of the lines before it, without their ends. Backups of earlier builds lack it. */
    static final String OWN_SUM = "# sum ";

    /** Begins the line, behind the files, with the number of messages that could not be saved. Absent when there were none. */
    static final String LACKING = "# lacking ";

    /** Patterns of names, which lead nowhere else: of a file of the store, and of a large message. */
    static final String FILE = "[\\w-][\\w.-]*";

    static final String BLOB = "blobs/[0-9a-f]{2}/[0-9a-f]{62}";

    private static final Pattern LINE = Pattern.compile("([0-9a-f]{64})  (state-\\d+/" + FILE + "|" + BLOB + ")");

    private final Path root;

    /** Of that path, which need not exist. */
    public BackupDirectory(Path root) {
        this.root = root;
    }

    Path root() {
        return root;
    }

    /** To be called before files of it are changed, or given to a node. @throws IOException when it holds a symbolic link */
    public void requireNoLinks() throws IOException {
        Links.requireNoneIn(root, "{blobs,state-*," + BackupLock.FILE + "," + SUMS + "*}");
    }

    /** Takes a file of the backup. */
    @FunctionalInterface
    public interface Visitor {
        /** {@code name} is below the directory; {@code digest} the SHA-256 it must have. */
        void file(String name, String digest) throws IOException;
    }

    /** What the backup says of itself, by name. @throws IOException when there is none */
    public Map<String, String> label() throws IOException {
        Map<String, String> label = new TreeMap<>();
        try (BufferedReader lines = lines()) {
            for (String line = lines.readLine(); line != null && line.startsWith("# "); line = lines.readLine()) {
                String[] words = line.substring(2).split(" ", 2);
                label.put(words[0], words.length == 2 ? words[1] : "");
            }
        }
        if (!label.containsKey("cluster")) {
            throw new IOException(root + " holds no whole backup: its file " + SUMS + " names no cluster");
        }
        return label;
    }

    /** Whether a backup was ever finished here. @throws IOException when the disk does not say: a "no" would let it be replaced unchecked */
    public boolean holdsOne() throws IOException {
        return DurableFiles.exists(root.resolve(SUMS));
    }

    /** Visits all files in the order in which they were written. */
    public void each(Visitor visitor) throws IOException {
        try (BufferedReader lines = lines()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher file = LINE.matcher(line);
                if (file.matches()) {
                    visitor.file(file.group(2), file.group(1));
                } else if (!line.startsWith("#")) {
                    throw new IOException(root.resolve(SUMS) + " has a line that cannot be read: " + line
                            + "; remove it if it is of blobs/, which costs that one message");
                }
            }
        }
    }

    /** How many messages were lost or damaged in the cluster when the backup was made; 0 also for backups of earlier builds. */
    public long lacking() throws IOException {
        try (BufferedReader lines = lines()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(LACKING) && line.matches(LACKING + "\\d{1,18}")) {
                    return Long.parseLong(line.substring(LACKING.length()));
                }
            }
        }
        return 0;
    }

    /** What is wrong with the list of files, when a copy of it has lost its last lines. */
    public Optional<String> checkList() throws IOException {
        try (BufferedReader lines = lines()) {
            boolean isCutOff = BEGIN.equals(lines.readLine()) && lines.lines().noneMatch(END::equals);
            return isCutOff
                    ? Optional.of(SUMS + " is cut off: it lacks its last line, '" + END + "'")
                    : Optional.empty();
        }
    }

    /** What is wrong with the list, when one of its lines was changed or lost. */
    public Optional<String> checkOwnSum() throws IOException {
        MessageDigest sum = Sha256.begin();
        try (BufferedReader lines = lines()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(OWN_SUM)) {
                    return line.equals(OWN_SUM + HexFormat.of().formatHex(sum.digest()))
                            ? Optional.empty()
                            : Optional.of(SUMS + " is damaged: it does not fit its line '# sum'");
                }
                sum.update(line.getBytes(StandardCharsets.ISO_8859_1));
            }
        }
        return Optional.empty();
    }

    /** Whether a file of the list is the store's write-ahead log, and is absent: cleaners and rules of exclusion take {@code *.log} for a report. */
    public boolean lacksWal(String name) {
        return name.endsWith(".log") && Files.notExists(root.resolve(name));
    }

    private BufferedReader lines() throws IOException {
        try {
            return Files.newBufferedReader(root.resolve(SUMS), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException none) {
            throw new IOException(root + " holds no whole backup: it has no file " + SUMS, none);
        }
    }

    /** Whether a file of the backup is a large message, and not a part of the store. */
    public static boolean isBlob(String name) {
        return name.startsWith(BLOBS);
    }

    /**
     * Reads a file; returns what is wrong with it, when it is absent, has a bad sector, or its bytes are not those of {@code digest}.
     *
     * @throws IOException when it may be sound: it cannot be opened, or an error of the device has passed
     */
    public Optional<String> read(String name, String digest, FileChunks.Taker taker) throws IOException {
        MessageDigest sum = Sha256.begin();
        Optional<IOException> failure = FileChunks.read(root.resolve(name), (bytes, count) -> {
            sum.update(bytes, 0, count);
            taker.take(bytes, count);
        });
        if (failure.filter(NoSuchFileException.class::isInstance).isPresent()) {
            return Optional.of(name + " is missing");
        }
        if (failure.isPresent() && BadSectors.haveCaused(failure.get(), root.resolve(name))) {
            return Optional.of(name + " cannot be read: " + Causes.words(failure.get()));
        }
        return HexFormat.of().formatHex(sum.digest()).equals(digest)
                ? Optional.empty()
                : Optional.of(name + " is damaged: its SHA-256 is another one");
    }
}
