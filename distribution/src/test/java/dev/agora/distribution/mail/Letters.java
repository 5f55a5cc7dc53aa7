package dev.agora.distribution.mail;

import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes messages, each with a Received line, a Message-ID and a text of its own. Safe for all threads. */
final class Letters {
    /** Size of the messages whose delivery is measured. */
    static final int USUAL_BYTES = 10 * 1024;

    private static final int ONE_ATTACHMENT_IN = 5;
    private static final int ATTACHMENT_BYTES = 1 << 20;
    private static final int FILTER_FIELDS = 80;
    private static final List<String> SIGNED =
            List.of("ARC-Seal", "ARC-Message-Signature", "DKIM-Signature", "X-Google-DKIM-Signature");
    private static final int SIGNATURE_BYTES = 256;
    private static final int STOCK_LINES = 20_000;
    private static final int WORDS = 9;
    private static final int WORD = 7;
    private static final int LINE = WORDS * (WORD + 1) + 1;
    private static final int LETTERS = 26;

    /** Lines of equal length, from which each message takes its own part. */
    private final String stock;

    private final AtomicLong count = new AtomicLong();

    Letters() {
        Random random = new Random(1);
        StringBuilder lines = new StringBuilder(STOCK_LINES * LINE);
        for (int line = 0; line < STOCK_LINES; line++) {
            for (int word = 0; word < WORDS; word++) {
                for (int letter = 0; letter < WORD; letter++) {
                    lines.append((char) ('a' + random.nextInt(LETTERS)));
                }
                lines.append(word < WORDS - 1 ? " " : "\r\n");
            }
        }
        stock = lines.toString();
    }

    /** The next message of the usual size, of which its signatures are a part. */
    String signed(String recipient) {
        String signatures = signatures(count.incrementAndGet());
        return signatures + next(recipient, USUAL_BYTES - signatures.length());
    }

    /** The next message, of about that many bytes; each line ends in CRLF, none begins with a dot. */
    String next(String recipient, int bytes) {
        return next(recipient, bytes, "");
    }

    /** The same with a line of its own in the text. */
    String next(String recipient, int bytes, String line) {
        String head = head(recipient) + "\r\n" + line + "\r\n";
        return head + text(Math.max(0, bytes - head.length()));
    }

    /** A message with a short text and an attachment whose Base64 takes that many bytes. */
    String withAttachment(String recipient, int bytes) {
        return head(recipient)
                + "MIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary=border\r\n\r\n"
                + "--border\r\nContent-Type: text/plain\r\n\r\nThe report.\r\n"
                + "--border\r\nContent-Type: application/octet-stream\r\nContent-Transfer-Encoding: base64\r\n\r\n"
                + text(bytes).replace(' ', 'A')
                + "\r\n--border--\r\n";
    }

    /** A message of a mailbox as people have it: filters have made each header 4 KB long, and some messages have an attachment. */
    String mixed(String recipient, int number) {
        String fields = Stream.generate(() -> "X-Filter: " + UUID.randomUUID() + "\r\n")
                .limit(FILTER_FIELDS)
                .collect(Collectors.joining());
        return fields
                + (number % ONE_ATTACHMENT_IN == 0
                        ? withAttachment(recipient, ATTACHMENT_BYTES)
                        : next(recipient, USUAL_BYTES));
    }

    /** Header fields that sign a message, as mail from Gmail has them: 1.5 KB of Base64, and another one for each number. */
    static String signatures(long number) {
        Random random = new Random(number);
        Base64.Encoder folding = Base64.getMimeEncoder(72, new byte[] {'\r', '\n', '\t'});
        byte[] signature = new byte[SIGNATURE_BYTES];
        StringBuilder fields = new StringBuilder();
        for (String name : SIGNED) {
            random.nextBytes(signature);
            fields.append(
                    name + ": a=rsa-sha256; d=herald.example;\r\n\tb=" + folding.encodeToString(signature) + "\r\n");
        }
        return fields.toString();
    }

    private String head(String recipient) {
        long number = count.incrementAndGet();
        return "Received: from mx.herald.example by mail.agora.example with ESMTP id " + number
                + "; Mon, 1 Jun 2026 09:00:00 +0000\r\n"
                + "Message-ID: <" + number + "@herald.example>\r\n"
                + "Date: Mon, 1 Jun 2026 09:00:00 +0000\r\n"
                + "From: Herald <news@herald.example>\r\n"
                + "To: <" + recipient + ">\r\n"
                + "Subject: Issue " + number + "\r\n";
    }

    /** Whole lines of the stock, from another place each time. */
    private String text(int bytes) {
        StringBuilder text = new StringBuilder(bytes);
        int line = (int) (count.get() * WORDS % STOCK_LINES);
        while (text.length() + LINE <= bytes) {
            text.append(stock, line * LINE, (line + 1) * LINE);
            line = (line + 1) % STOCK_LINES;
        }
        return text.toString();
    }
}
