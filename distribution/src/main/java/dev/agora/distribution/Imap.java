package dev.agora.distribution;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A session with the inbox of an account (RFC 9051). Confined to one thread. */
public final class Imap implements AutoCloseable {
    private static final Duration READ_LIMIT = Duration.ofSeconds(60);
    private static final Pattern EXISTS = Pattern.compile("\\* (\\d+) EXISTS");
    private static final Pattern EXPUNGE = Pattern.compile("\\* \\d+ EXPUNGE");
    private static final Pattern LITERAL = Pattern.compile("\\{(\\d+)}$");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern UID = Pattern.compile("\\bUID (\\d+)");
    private static final Pattern UID_NEXT = Pattern.compile("\\(UIDNEXT (\\d+)");
    private static final Pattern FLAGS = Pattern.compile("\\bFLAGS \\(([^)]*)\\)");

    private final LineConnection connection;
    private int exists;

    /** Whether the node said that what it shows may be old, and has not taken that back. */
    private boolean mayBeOld;

    /** Logs in as the cluster's first account. */
    Imap(NodeProcess node) throws IOException {
        this(node, ProcessCluster.ADDRESS, READ_LIMIT);
    }

    /** Logs in as an account of the cluster and selects its inbox; each answer may take as long as {@code readLimit}. */
    public Imap(NodeProcess node, String account, Duration readLimit) throws IOException {
        this(node.site().imap(readLimit), account);
    }

    /** Logs in over a new connection to any server that knows the account by {@link ProcessCluster#PASSWORD}, and selects the inbox. */
    public Imap(LineConnection connection, String account) throws IOException {
        this.connection = connection;
        try {
            connection.read();
            command("LOGIN " + account + " " + ProcessCluster.PASSWORD);
            command("SELECT INBOX");
        } catch (IOException refused) {
            connection.close();
            throw refused;
        }
    }

    /**
     * A message as the node shows it.
     *
     * @param flags parted by spaces
     * @param text its bytes as characters
     */
    public record Message(long uid, String flags, String text) {
        private static final Pattern MESSAGE_ID =
                Pattern.compile("^Message-ID: (.*)$", Pattern.CASE_INSENSITIVE | Pattern.MULTILINE);

        /** Its Message-ID, or empty text. */
        public String messageId() {
            Matcher header = MESSAGE_ID.matcher(text);
            return header.find() ? header.group(1).strip() : "";
        }
    }

    /** Number of messages as last told. */
    public int exists() {
        return exists;
    }

    /** Begins to idle; returns when the node agreed. */
    public void idle() throws IOException {
        connection.write("i IDLE");
        String line = next();
        while (!line.startsWith("+")) {
            line = next();
        }
    }

    /** Waits until the node tells of that many messages. */
    public void awaitExists(int messages) throws IOException {
        while (exists < messages) {
            next();
        }
    }

    /** Waits until the node tells that messages came or one went; returns how many there are then. */
    public int nextExists() throws IOException {
        for (String line = next();
                !EXISTS.matcher(line).matches() && !EXPUNGE.matcher(line).matches();
                line = next()) {
            // Something else was said.
        }
        return exists;
    }

    /** All messages of the selected mailbox, in its order. */
    public List<Message> messages() throws IOException {
        return exists == 0 ? List.of() : fetch("FETCH 1:* (UID FLAGS BODY.PEEK[])");
    }

    /** Selects a mailbox and returns its messages with no more text than their Message-ID; empty when the node says that it may lack some. */
    public Optional<List<Message>> select(String mailbox) throws IOException {
        command("SELECT " + mailbox);
        if (mayBeOld) {
            return Optional.empty();
        }
        return Optional.of(
                exists == 0 ? List.of() : fetch("FETCH 1:* (UID FLAGS BODY.PEEK[HEADER.FIELDS (MESSAGE-ID)])"));
    }

    /** The UID that the inbox gives to its next message; empty when the node says that it may lack some. */
    public OptionalLong nextUid() throws IOException {
        Matcher next = UID_NEXT.matcher(String.join(" ", command("STATUS INBOX (UIDNEXT)")));
        return mayBeOld || !next.find() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(next.group(1)));
    }

    /** The messages that a command such as FETCH shows with their bytes. */
    private List<Message> fetch(String command) throws IOException {
        List<Message> shown = new ArrayList<>();
        for (String answer : command(command)) {
            int head = answer.indexOf('\n');
            Matcher uid = UID.matcher(answer);
            Matcher flags = FLAGS.matcher(answer);
            if (head > 0 && uid.find() && flags.find()) {
                shown.add(new Message(
                        Long.parseLong(uid.group(1)),
                        flags.group(1),
                        answer.substring(head + 1, answer.lastIndexOf('\n'))));
            }
        }
        return shown;
    }

    /** UIDs of the messages with that Message-ID. */
    public List<Long> find(String messageId) throws IOException {
        List<Long> uids = new ArrayList<>();
        for (String line : command("UID SEARCH HEADER Message-ID \"" + messageId + "\"")) {
            if (line.startsWith("* SEARCH")) {
                NUMBER.matcher(line).results().forEach(uid -> uids.add(Long.parseLong(uid.group())));
            }
        }
        return uids;
    }

    /**
     * Sends a command and returns the untagged answers. A literal stands in its answer between two line feeds. Throws {@link ImapRefusal} when the
     * tagged answer is not OK.
     */
    public List<String> command(String text) throws IOException {
        return command("t " + text, text);
    }

    private List<String> command(String line, String words) throws IOException {
        connection.write(line);
        List<String> answers = new ArrayList<>();
        String answer = next();
        while (!answer.startsWith("t ")) {
            answers.add(answer);
            answer = next();
        }
        if (!answer.startsWith("t OK")) {
            throw new ImapRefusal(words, answer);
        }
        return answers;
    }

    /** Puts a message into a mailbox. */
    public void append(String mailbox, String message) throws IOException {
        connection.write("t APPEND " + mailbox + " {" + message.length() + "}");
        String answer = next();
        if (!answer.startsWith("+")) {
            throw new ImapRefusal("APPEND", answer);
        }
        command(message, "APPEND");
    }

    private String next() throws IOException {
        String line = connection.read();
        Matcher told = EXISTS.matcher(line);
        if (told.matches()) {
            exists = Integer.parseInt(told.group(1));
        } else if (EXPUNGE.matcher(line).matches()) {
            exists--;
        }
        if (line.startsWith("* OK What this node shows may be old")
                || line.startsWith("* OK This node is up to date")) {
            mayBeOld = line.contains("may be old");
        }
        Matcher literal = LITERAL.matcher(line);
        if (!literal.find()) {
            return line;
        }
        return line + "\n" + connection.read(Integer.parseInt(literal.group(1))) + "\n" + connection.read();
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
