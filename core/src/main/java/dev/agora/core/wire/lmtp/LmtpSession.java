package dev.agora.core.wire.lmtp;

import dev.agora.core.mail.DeliveryService.Delivered;
import dev.agora.core.mail.DeliveryService.Recipient;
import dev.agora.core.mail.DeliveryService.Resolution;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.wire.lmtp.LmtpAction.Close;
import dev.agora.core.wire.lmtp.LmtpAction.DeferSmtp;
import dev.agora.core.wire.lmtp.LmtpAction.Deliver;
import dev.agora.core.wire.lmtp.LmtpAction.Reply;
import dev.agora.core.wire.lmtp.LmtpAction.Resolve;
import dev.agora.core.wire.lmtp.LmtpAction.StartTls;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** LMTP on one connection as a step function: bytes in, actions out. Confined to its connection. Source: RFC 2033, RFC 3030, RFC 5321. */
final class LmtpSession {
    static final int MOST_RECIPIENTS = 1000;

    private static final Logger log = LoggerFactory.getLogger(LmtpSession.class);
    private static final Repeats shortages = new Repeats(Duration.ofSeconds(10));

    /** Twice what RFC 5321 §4.5.3.1.3 demands, for the folder behind a plus sign. */
    private static final int LONGEST_RECIPIENT = 512;

    /** One more than a domain may have (RFC 5321 §4.5.3.1.2), so that a longer name stays invalid. */
    private static final int KEPT_OF_CLIENT_NAME = 256;

    /** Heap that a recipient takes beside its address and the sender's, which its header repeats. */
    private static final int RECIPIENT_OCTETS = 1024;

    private static final String NO_ROOM = "452 4.3.1 Too much mail is under way, try again later\r\n";
    private static final int MOST_BAD_COMMANDS = 20;
    private static final String OK = "250 2.0.0 OK\r\n";

    private final String hostName;
    private final int maxMessageBytes;
    private final boolean refusesOverQuota;
    private final Supplier<Spool> spools;
    private final Supplier<Optional<String>> refusal;
    private final Allowance room;
    private final Runnable putOff;
    private final CommandLine line = new CommandLine();
    private final List<Recipient> recipients = new ArrayList<>();
    private String clientName = "";
    private @Nullable String sender;
    private @Nullable MessageBody body;
    private boolean wasEhloRefused;
    private boolean isRecipientNamed;
    private boolean isData;
    private long chunkLeft;
    private boolean isLastChunk;
    private boolean hasChunks;
    private int badCommands;
    private long transactions;

    /** {@code refusal} says why there is no space for new mail, if so; {@code room} bounds the memory of a transaction, and {@code putOff} hears when it is short. */
    LmtpSession(
            String hostName,
            int maxMessageBytes,
            boolean refusesOverQuota,
            Supplier<Spool> spools,
            Supplier<Optional<String>> refusal,
            Allowance room,
            Runnable putOff) {
        this.hostName = hostName;
        this.maxMessageBytes = maxMessageBytes;
        this.refusesOverQuota = refusesOverQuota;
        this.spools = spools;
        this.refusal = refusal;
        this.room = room;
        this.putOff = putOff;
    }

    String greeting() {
        return "220 " + hostName + " LMTP Agora\r\n";
    }

    /** What the client called itself in LHLO, unchecked; empty before that. */
    String clientName() {
        return clientName;
    }

    /** The number of the open transaction, from 1 on; 0 between transactions. */
    long transaction() {
        return sender == null ? 0 : transactions;
    }

    /** The next action, or empty when the input was used up without one. Takes no byte beyond what the action needs. */
    Optional<LmtpAction> next(ByteBuffer input, boolean offersTls) {
        if (isData && body != null) {
            isData = !body.takeData(input);
            return isData ? Optional.empty() : Optional.of(complete(body));
        }
        if (chunkLeft > 0) {
            return chunk(input);
        }
        return line.take(input) ? Optional.of(guarded(offersTls)) : Optional.empty();
    }

    /** The answer to {@link Resolve}. */
    Reply resolved(Resolution resolution) {
        return new Reply(
                switch (resolution) {
                    case Resolution.Found(Recipient recipient) -> {
                        int characters = recipient.address().length()
                                + Objects.requireNonNull(sender).length();
                        if (!reserve(RECIPIENT_OCTETS + 4L * characters)) {
                            yield NO_ROOM;
                        }
                        recipients.add(recipient);
                        yield "250 2.1.5 OK\r\n";
                    }
                    case Resolution.NoSuchUser() -> "550 5.1.1 No such user here\r\n";
                    case Resolution.Unavailable(String reason) -> "451 4.3.0 " + oneLine(reason);
                });
    }

    /** The answer to {@link Deliver}: one line for each recipient (RFC 2033 §4.2). */
    Reply delivered(List<WriteResult<Delivered>> results) {
        StringBuilder text = new StringBuilder();
        results.forEach(result -> text.append(replyTo(result)));
        resetTransaction();
        return new Reply(text.toString());
    }

    /** Forgets all that was said in clear (RFC 3207 §4.2). */
    void tlsStarted() {
        clientName = "";
        resetTransaction();
        line.clear();
    }

    private LmtpAction guarded(boolean offersTls) {
        LmtpAction action = line.isTooLong()
                ? new Reply("500 5.5.2 Line too long, at most " + CommandLine.MOST_BYTES + " octets\r\n")
                : command(line.text(), offersTls);
        line.clear();
        // RFC 2033 §4.2: a client that pipelines earns a 503 with each message that nobody takes.
        if (action instanceof Reply(String text)
                && text.startsWith("50")
                && !text.startsWith("503")
                && ++badCommands >= MOST_BAD_COMMANDS) {
            return new Close("421 4.7.0 " + hostName + " Too many bad commands\r\n");
        }
        return action;
    }

    private LmtpAction command(String text, boolean offersTls) {
        int space = text.indexOf(' ');
        String verb = LinearText.upper(space < 0 ? text : text.substring(0, space));
        String rest = space < 0 ? "" : text.substring(space + 1);
        return switch (verb) {
            case "LHLO" -> hello(rest, offersTls);
            case "HELO", "EHLO" -> smtpHello(verb.equals("EHLO"));
            case "MAIL" -> mail(rest);
            case "RCPT" -> recipient(rest);
            case "DATA" -> data(rest);
            case "BDAT" -> bdat(rest);
            case "RSET" -> {
                resetTransaction();
                yield new Reply(OK);
            }
            case "NOOP" -> new Reply(OK);
            case "VRFY" -> new Reply("252 2.5.0 Try RCPT to attempt delivery\r\n");
            case "HELP" -> new Reply("214 2.0.0 LHLO MAIL RCPT DATA BDAT RSET NOOP VRFY QUIT\r\n");
            case "QUIT" -> new Close("221 2.0.0 " + hostName + " closing\r\n");
            case "STARTTLS" ->
                !rest.isEmpty()
                        ? new Reply("501 5.5.4 STARTTLS takes no parameters\r\n")
                        : offersTls
                                ? new StartTls("220 2.0.0 Ready to start TLS\r\n")
                                : new Reply("502 5.5.1 TLS is not available\r\n");
            // A web page, or a web application on this machine, may have been made to put a delivery into its body.
            case "HOST:" -> new Close("421 4.7.0 " + hostName + " This is LMTP, not HTTP\r\n");
            default -> new Reply("500 5.5.2 Unknown command\r\n");
        };
    }

    private LmtpAction hello(String name, boolean offersTls) {
        if (name.isBlank()) {
            return new Reply("501 5.5.4 LHLO needs the name of the client\r\n");
        }
        resetTransaction();
        String given = name.strip();
        clientName = given.substring(0, Math.min(given.length(), KEPT_OF_CLIENT_NAME));
        return new Reply("250-" + hostName + "\r\n250-PIPELINING\r\n250-8BITMIME\r\n250-SMTPUTF8\r\n250-CHUNKING\r\n"
                + (offersTls ? "250-STARTTLS\r\n" : "") + "250-SIZE " + maxMessageBytes
                + "\r\n250 ENHANCEDSTATUSCODES\r\n");
    }

    /** RFC 2033 §4.1 recommends 500. But an MTA whose {@code EHLO} is refused tries {@code HELO}, and after a second 500 it bounces its mail. */
    private LmtpAction smtpHello(boolean isExtended) {
        boolean isLastTry = wasEhloRefused && !isExtended;
        wasEhloRefused = isExtended;
        return isLastTry
                ? new DeferSmtp("451 4.5.1 This is LMTP, say LHLO\r\n")
                : new Reply("500 5.5.1 This is LMTP, say LHLO\r\n");
    }

    private LmtpAction mail(String rest) {
        if (clientName.isEmpty()) {
            return new Reply("503 5.5.1 Say LHLO first\r\n");
        }
        if (sender != null) {
            return new Reply("503 5.5.1 A transaction is open, end it by DATA or RSET\r\n");
        }
        MailPath path = path(rest, "FROM:");
        if (path == null) {
            return new Reply("501 5.5.4 Syntax: MAIL FROM:<address>\r\n");
        }
        for (Map.Entry<String, String> parameter : path.parameters().entrySet()) {
            String value = parameter.getValue();
            boolean isValid = switch (parameter.getKey()) {
                case "SIZE" -> value.matches("[0-9]{1,18}");
                case "BODY" -> value.matches("(?i)7BIT|8BITMIME");
                case "AUTH" -> true; // Exim can be told to send it unasked. It means nothing here.
                case "SMTPUTF8" -> value.isEmpty();
                default -> false;
            };
            if (!isValid) {
                return new Reply(
                        oneLine("555 5.5.4 Parameter " + parameter.getKey() + " or its value is not supported"));
            }
        }
        if (Long.parseLong(path.parameters().getOrDefault("SIZE", "0")) > maxMessageBytes) {
            return new Reply("552 5.3.4 Message too large, at most " + maxMessageBytes + " octets\r\n");
        }
        Optional<String> noSpace = refusal.get();
        if (noSpace.isPresent()) {
            return new Reply("452 4.3.1 " + oneLine(noSpace.get()));
        }
        if (!reserve(Spool.MOST_IN_MEMORY + 2L * path.address().length())) {
            return new Reply(NO_ROOM);
        }
        sender = path.address();
        transactions++;
        return new Reply("250 2.1.0 OK\r\n");
    }

    private LmtpAction recipient(String rest) {
        if (sender == null) {
            return new Reply("503 5.5.1 Say MAIL first\r\n");
        }
        if (hasChunks) {
            return new Reply("503 5.5.1 The message has begun\r\n");
        }
        isRecipientNamed = true;
        MailPath path = path(rest, "TO:");
        if (path == null || path.address().isEmpty()) {
            return new Reply("501 5.5.4 Syntax: RCPT TO:<address>\r\n");
        }
        if (!Set.of("ORCPT").containsAll(path.parameters().keySet())) { // Dovecot's proxy sends that one unasked.
            return new Reply("555 5.5.4 Parameters of RCPT are not supported\r\n");
        }
        if (path.address().getBytes(StandardCharsets.UTF_8).length > LONGEST_RECIPIENT) {
            return new Reply("501 5.1.3 Address too long, at most " + LONGEST_RECIPIENT + " octets\r\n");
        }
        if (recipients.size() >= MOST_RECIPIENTS) {
            return new Reply("452 4.5.3 Too many recipients, at most " + MOST_RECIPIENTS + "\r\n");
        }
        return new Resolve(path.address());
    }

    private LmtpAction data(String rest) {
        if (!rest.isBlank()) {
            return new Reply("501 5.5.4 DATA takes no parameters\r\n");
        }
        if (body != null) {
            return new Reply("503 5.5.1 DATA and BDAT do not mix\r\n");
        }
        if (sender == null || recipients.isEmpty()) {
            return new Reply("503 5.5.1 No valid recipients\r\n");
        }
        body = new MessageBody(maxMessageBytes, spools.get());
        isData = true;
        return new Reply("354 End data with <CR><LF>.<CR><LF>\r\n");
    }

    private LmtpAction bdat(String rest) {
        String[] words = rest.strip().split(" +", 4);
        boolean isLast = words.length == 2 && words[1].equalsIgnoreCase("LAST");
        if (!words[0].matches("[0-9]{1,18}") || words.length > 2 || (words.length == 2 && !isLast)) {
            // What follows cannot be told from commands any more.
            return new Close("501 5.5.4 Syntax: BDAT octets [LAST]; closing\r\n");
        }
        chunkLeft = Long.parseLong(words[0]);
        isLastChunk = isLast;
        hasChunks = sender != null;
        if (!recipients.isEmpty() && body == null) {
            body = new MessageBody(maxMessageBytes, spools.get());
        }
        return chunkLeft == 0 ? chunkEnded() : new Reply("");
    }

    private Optional<LmtpAction> chunk(ByteBuffer input) {
        int count = (int) Math.min(chunkLeft, input.remaining());
        if (body == null) {
            input.position(input.position() + count);
        } else {
            body.takeChunk(input, count);
        }
        chunkLeft -= count;
        return chunkLeft == 0 ? Optional.of(chunkEnded()) : Optional.empty();
    }

    /**
     * A client that pipelines sends chunks before it knows that all recipients are refused. They are dropped without an error: Exim would take one
     * for the refusal of other mail (ADR 109).
     */
    private LmtpAction chunkEnded() {
        if (!isRecipientNamed) {
            return new Reply("503 5.5.1 No valid recipients\r\n");
        }
        if (!isLastChunk) {
            return new Reply("250 2.0.0 Chunk received\r\n");
        }
        return body == null ? delivered(List.of()) : complete(body); // RFC 2033 §4.3: no recipient, no reply.
    }

    private LmtpAction complete(MessageBody message) {
        if (message.isTooLarge()) {
            String reply = "552 5.3.4 Message too large, at most " + maxMessageBytes + " octets\r\n";
            String replies = reply.repeat(recipients.size());
            resetTransaction();
            return new Reply(replies);
        }
        String from = sender == null ? "" : sender;
        return new Deliver(from, List.copyOf(recipients), message.spool());
    }

    /** Forgets the message under way, when the client is gone. */
    void ended() {
        resetTransaction();
    }

    private boolean reserve(long octets) {
        boolean fits = room.take(octets);
        if (!fits) {
            var _ = room.take(-octets);
            putOff.run();
            long times = shortages.next();
            if (times > 0) {
                log.warn(
                        "{} senders or recipients were put off for lack of memory: enlarge the heap, or let the MTA open fewer connections",
                        times);
            }
        }
        return fits;
    }

    private void resetTransaction() {
        room.giveBack();
        if (body != null) {
            body.spool().close();
        }
        sender = null;
        recipients.clear();
        isRecipientNamed = false;
        hasChunks = false;
        body = null;
        isData = false;
        chunkLeft = 0;
    }

    private static @Nullable MailPath path(String rest, String word) {
        return rest.regionMatches(true, 0, word, 0, word.length())
                ? MailPath.parse(rest.substring(word.length()))
                : null;
    }

    private String replyTo(WriteResult<Delivered> result) {
        return switch (result) {
            case WriteResult.Done<Delivered> done -> "250 2.0.0 Delivered\r\n";
            case WriteResult.Refused<Delivered> refused ->
                switch (refused.reason()) {
                            case NOT_FOUND -> "550 5.1.1 ";
                            case OVER_QUOTA -> refusesOverQuota ? "552 5.2.2 " : "452 4.2.2 ";
                            case NO_SPACE -> "452 4.3.1 ";
                            case TOO_LARGE -> "552 5.3.4 ";
                            case EXISTS, INVALID, FORBIDDEN, OTHER_STATE, HAS_CHILDREN, HAS_EMAILS -> "550 5.7.1 ";
                        }
                        + oneLine(refused.text());
            // A retry is safe: the delivery's fingerprint makes it one.
            case WriteResult.Unavailable<Delivered> unavailable -> "451 4.3.2 " + oneLine(unavailable.text());
            case WriteResult.Unknown<Delivered> unknown -> "451 4.3.2 " + oneLine(unknown.text());
        };
    }

    private static String oneLine(String text) {
        return text.replaceAll("[^ -~]", " ") + "\r\n";
    }
}
