package dev.agora.core.submission;

import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.HeaderBlock;
import dev.agora.core.mime.MailDates;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.DomainSpelling;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import org.apache.james.mime4j.codec.EncoderUtil;
import org.apache.james.mime4j.util.MimeUtil;

/** Writes the answer to one message. Pure. Source: RFC 5230 §5, RFC 3834 §3.1. */
final class VacationAnswer {
    private static final int MOST_REFERENCES = 4096;

    private VacationAnswer() {}

    /**
     * The whole message.
     *
     * @param own the user's address
     * @param sender who gets it
     * @param header of the message that is answered
     * @param id its Message-ID without angle brackets
     */
    static Slice write(Vacation vacation, String own, String sender, HeaderBlock header, String id, Instant now) {
        String answered = header.value("Message-ID").orElse("");
        String subject = vacation.subject()
                .orElseGet(() -> "Auto: "
                        + header.value("Subject").map(DecodedText::ofHeader).orElse("your message"));
        StringBuilder message = new StringBuilder()
                .append("From: <" + DomainSpelling.plain(own) + ">\r\n")
                .append("To: <" + DomainSpelling.plain(sender) + ">\r\n")
                .append(field("Subject", subject))
                .append("Date: " + MailDates.FIELD.format(now.atOffset(ZoneOffset.UTC)) + "\r\n")
                .append("Message-ID: <" + id + ">\r\n")
                .append("Auto-Submitted: auto-replied (vacation)\r\n");
        if (answered.matches("<[!-~]{1,900}>")) {
            String references = header.value("References")
                    .filter(known -> known.length() < MOST_REFERENCES && DecodedText.isAscii(known))
                    .orElse("");
            message.append("In-Reply-To: " + answered + "\r\n")
                    .append(MimeUtil.fold("References: " + (references + " " + answered).strip(), 0) + "\r\n");
        }
        message.append("MIME-Version: 1.0\r\n");
        String text = vacation.text().orElse(vacation.html().isPresent() ? "" : "I am away.");
        message.append(vacation.html()
                .map(html -> "Content-Type: multipart/alternative; boundary=\"=_answer\"\r\n\r\n"
                        + (text.isEmpty() ? "" : "--=_answer\r\n" + part("plain", text))
                        + "--=_answer\r\n" + part("html", html) + "--=_answer--\r\n")
                .orElseGet(() -> part("plain", text)));
        return Slice.of(message.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String field(String name, String text) {
        String line = text.replaceAll("\\p{Cntrl}+", " ");
        return MimeUtil.fold(
                        name + ": "
                                + EncoderUtil.encodeIfNecessary(line, EncoderUtil.Usage.TEXT_TOKEN, name.length() + 2),
                        0)
                + "\r\n";
    }

    /** A part in Base64: no text has a line of equals signs and letters in it. */
    private static String part(String subtype, String text) {
        return "Content-Type: text/" + subtype + "; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n"
                + Base64.getMimeEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)) + "\r\n";
    }
}
