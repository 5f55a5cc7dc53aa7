package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.Preview;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages are read as their readers see them. */
final class MessageTextTest {
    private static final int MOST_CHARACTERS = 1_000_000;

    private static String body(String head, byte[] body) {
        byte[] bytes = new byte[head.length() + body.length];
        System.arraycopy(head.getBytes(StandardCharsets.US_ASCII), 0, bytes, 0, head.length());
        System.arraycopy(body, 0, bytes, head.length(), body.length);
        return MessageText.of(MimePart.of(MessageBytes.of(bytes))).body();
    }

    private static String html(String html) {
        return body("Content-Type: text/html; charset=utf-8\r\n\r\n", html.getBytes(StandardCharsets.UTF_8))
                .strip()
                .replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @CsvSource({
        "'the <b>o</b>ld harbour', the old harbour",
        "'<p>one</p><p>two<br>three', one two three",
        "'<td>a</td><td>b</td>', a b",
        "'<style>p {}</style><script>1 < 2</script><title>t</title>seen', seen",
        "'<!-- a > b --><!doctype html>seen', seen",
        "'<a title=\"x > y\" href=z>link</a> <img alt=Port>', link x > y Port",
        "'Stra&szlig;e &#x35;&#53; &amp;c &nosuch; 1&2', Straße 55 &c &nosuch; 1&2",
        "M&uumlller ?id=1&lang=en&part=2, Müller ?id=1&lang=en&part=2",
        "'&#128; &#0; &#1114112;', '€ \0 &#1114112;'",
        "'1 < 2 and <3', 1 < 2 and <3",
        "'cut <a href=\"x', cut",
        "'cut <!-- x', cut",
        "'cut <script> x', cut"
    })
    void readsWhatABrowserShows(String html, String text) {
        assertThat(html(html)).isEqualTo(text);
    }

    @Test
    void readsReportsOfFailedDeliveriesAndAddressesInUtf8() {
        String report = "From: josé@example.org\r\nContent-Type: message/delivery-status\r\n\r\nAction: failed\r\n";

        MessageText text = MessageText.of(MimePart.of(MessageBytes.of(report.getBytes(StandardCharsets.UTF_8))));

        assertThat(text.body()).isEqualTo("Action: failed\r\n\n");
        assertThat(text.from()).isEqualTo("josé@example.org");
    }

    @Test
    void readsTheNamesOfAttachedFiles() {
        String parts = """
                --b\r
                \r
                See there.\r
                --b\r
                Content-Type: application/pdf\r
                Content-Disposition: attachment; filename*=utf-8''Rechnung%20M%C3%A4rz.pdf\r
                \r
                %PDF\r
                --b--\r
                """;

        assertThat(body("Content-Type: multipart/mixed; boundary=b\r\n\r\n", parts.getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo("See there.\nRechnung März.pdf\n");
    }

    @Test
    void readsAMultipartWhoseBoundariesAreMissingAsText() {
        assertThat(body(
                        "Content-Type: multipart/mixed; boundary=b\r\n\r\n",
                        "Hello".getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo("Hello\n");
    }

    @Test
    void decodesTheSubjectAndTheCharsetOfTheText() {
        byte[] message = "Subject: =?utf-8?q?one?=\r\nContent-Type: text/plain; charset=koi8-r\r\n\r\nМосква"
                .getBytes(Charset.forName("KOI8-R"));

        MessageText text = MessageText.of(MimePart.of(MessageBytes.of(message)));

        assertThat(text.subject()).isEqualTo("one");
        assertThat(text.body()).isEqualTo("Москва\n");
    }

    @Test
    void removesTransferEncodings() {
        String text = "Straße, a line that is longer than a line of an encoded text may be = 100 %";

        assertThat(body(
                        "Content-Transfer-Encoding: base64\r\n\r\n",
                        Base64.getMimeEncoder().encode(text.getBytes(StandardCharsets.UTF_8))))
                .isEqualTo(text + "\n");
        assertThat(body(
                        "Content-Transfer-Encoding: quoted-printable\r\n\r\n",
                        "Stra=C3=9fe, a line =\r\nthat goes = on =3D 100  \r\nnext="
                                .getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo("Straße, a line that goes = on = 100\r\nnext\n");
    }

    @Test
    void readsNoMoreThanItsBound() {
        assertThat(body("\r\n", "ab ".repeat(MOST_CHARACTERS).getBytes(StandardCharsets.US_ASCII)))
                .hasSize(MOST_CHARACTERS + 1);
    }

    @Test
    void readsNoMoreOfAllHeadersThanItsBound() {
        String fields = ("X: " + "a".repeat(1000) + "\r\n").repeat(600);
        String parts = ("--b\r\n" + fields + "\r\n" + fields + "\r\n").repeat(3);

        MessageText text = MessageText.of(MimePart.of(MessageBytes.of(
                ("Content-Type: multipart/digest; boundary=b\r\n\r\n" + parts).getBytes(StandardCharsets.US_ASCII))));

        assertThat(text.headers().length()).isEqualTo(MOST_CHARACTERS);
        assertThat(text.body().length()).isEqualTo(MOST_CHARACTERS + 1);
    }

    @Test
    void joinsAWordThatFlowedTextHasBroken() {
        byte[] text = "請求 \r\n書 and  \r\nmore".getBytes(StandardCharsets.UTF_8);

        assertThat(body("Content-Type: text/plain; format=flowed; delsp=yes\r\n\r\n", text))
                .contains("請求書 and more");
    }

    @Test
    void stopsReadingHtmlThatShowsNothing() {
        String head = "Content-Type: multipart/mixed; boundary=b\r\n\r\n";
        String empty = "--b\r\nContent-Type: text/html\r\n\r\n<!--" + "x".repeat(1_500_000) + "-->\r\n";
        IntFunction<MimePart> behind = count -> MimePart.of(
                MessageBytes.of((head + empty.repeat(count) + "--b\r\n\r\nword").getBytes(StandardCharsets.US_ASCII)));

        assertThat(MessageText.body(behind.apply(3))).contains("word");
        assertThat(Preview.of(behind.apply(3))).isEqualTo("word");
        assertThat(MessageText.body(behind.apply(4))).isBlank();
        assertThat(Preview.of(behind.apply(4))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"gb2312, GB2312, 中文", "gb2312, UTF-8, 中文", "utf-16, ISO-8859-1, Büro"})
    void believesTheCharsetInHtmlWhereItCanBeTrue(String named, Charset used, String word) {
        byte[] html = ("<meta charset=\"" + named + "\">" + word).getBytes(used);

        assertThat(body("Content-Type: text/html\r\n\r\n", html)).contains(word);
    }
}
