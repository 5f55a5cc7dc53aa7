package dev.agora.core.mime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a list shows of a message: RFC 8970. */
class PreviewTest {
    @Test
    void showsTheWordsOfPlainTextAndNotWhatItAnswers() {
        assertThat(of("Subject: x\r\n\r\n\r\n> old words\r\nNew   words,\r\n\tand more\r\n"))
                .isEqualTo("New words, and more");
    }

    @Test
    void readsHtmlWhereThereIsNoPlainText() {
        String html = "<html><head><title>t</title><style>p {}</style></head><body><!-- c --><p>caf&eacute; &lt;b&gt;"
                + " &amp;lt;</p>\n<br>end";

        assertThat(of("Content-Type: multipart/alternative; boundary=b\r\n\r\n--b\r\nContent-Type: text/html\r\n\r\n"
                        + html + "\r\n--b--\r\n"))
                .isEqualTo("caf\u00e9 <b> &lt; end");
    }

    @Test
    void showsTheWordsOfANewsletterBehindItsStyles() {
        String html = "<style>" + "p { margin: 0 }\r\n".repeat(3000) + "</style><b>S</b>ale"
                + "&nbsp;&zwnj;&#847;".repeat(150) + "<img alt=\"a > b\"> now";

        assertThat(of("Content-Type: text/html\r\n\r\n" + html)).isEqualTo("Sale now");
    }

    @ParameterizedTest
    @CsvSource({
        "mixed, 'Content-Type: text/html\r\n\r\nseen', '\r\nfooter'",
        "mixed, 'Content-Disposition: attachment\r\n\r\nlog', 'Content-Type: text/html\r\n\r\nseen'",
        "mixed, '\r\n', 'Content-Type: message/rfc822\r\n\r\nSubject: s\r\n\r\nseen'",
        "mixed, 'Content-Transfer-Encoding: 7-bit\r\n\r\nseen', '\r\nfooter'",
        "mixed, '\r\n', 'Content-Disposition: attachment\r\n\r\nseen'",
        "alternative, '\r\n ', 'Content-Type: text/html\r\n\r\nseen'",
        "alternative, 'Content-Type: text/html\r\n\r\nrich', '\r\nseen'"
    })
    void showsTheTextThatAReaderSeesFirst(String kind, String first, String second) {
        assertThat(of("Content-Type: multipart/" + kind + "; boundary=b\r\n\r\n--b\r\n" + first + "\r\n--b\r\n" + second
                        + "\r\n--b--\r\n"))
                .isEqualTo("seen");
    }

    @Test
    void endsInsideNoCharacter() {
        assertThat(of("Content-Type: text/plain; charset=utf-8\r\n\r\n" + "a".repeat(199) + "\uD83D\uDE00b"))
                .isEqualTo("a".repeat(199));
        assertThat(of("Content-Type: image/png\r\n\r\nxx")).isEmpty();
    }

    /** An exception for each of them took three microseconds and a thousand octets. */
    @Test
    void passesOverBrokenCharacterReferencesCheaply() {
        String broken = "&# &#x &#1a &#x110000 &#99999999999 ".repeat(10_000);
        assertThat(VisibleText.of("&#00000000000065;&#X1f600;&#128;")).isEqualTo("A\ud83d\ude00\u20ac ");
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        String text = VisibleText.of(broken);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(50_000 * 400L);
        assertThat(text).isEqualTo(broken + " ");
    }

    @Test
    void readsHostileTextsOnce() {
        String html = "Content-Type: text/html\r\n\r\nseen";

        assertTimeoutPreemptively(Duration.ofSeconds(5), () -> {
            for (int round = 0; round < 200; round++) {
                assertThat(of(html + "<!--".repeat(5000))).isEqualTo("seen");
                assertThat(of(html + "<style>".repeat(3000))).isEqualTo("seen");
                assertThat(of("\r\n" + "\n".repeat(20_000))).isEmpty();
            }
        });
    }

    private static String of(String message) {
        return Preview.of(MimePart.of(MessageBytes.of(message.getBytes(StandardCharsets.UTF_8))));
    }
}
