package dev.agora.core.mime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that would take many times their size in memory, or their size for each reader. */
final class LargePartsTest {
    @ParameterizedTest
    @ValueSource(strings = {"base64", "quoted-printable"})
    void decodesALargePartWhileItIsRead(String encoding) {
        String lines = encoding.equals("base64") ? "QUJDREVG R0hJS\r\n" : "a  b=3D \t\r\nc =\r\n=x";
        MimePart part = read("Content-Transfer-Encoding: " + encoding + "\r\n\r\n" + lines.repeat(20_000));
        Slice expected = part.decoded(Integer.MAX_VALUE).orElseThrow();

        Slice decoded = part.decoded().orElseThrow();

        StringBuilder pieces = new StringBuilder();
        for (int from = 0; from < decoded.size(); from += 7) {
            pieces.append(decoded.range(from, 7));
        }
        assertThat(decoded.isInMemory()).isFalse();
        assertThat(pieces.toString()).isEqualTo(expected.toString());
        assertThat(decoded.range(1001, 50)).hasToString(expected.range(1001, 50).toString());
        assertThat(decoded.range(5, 1)).hasToString(expected.range(5, 1).toString());
    }

    @Test
    void decodesAnEnclosedMessageThatAnEarlierVersionStored() {
        byte[] bytes = ("Content-Type: message/rfc822\r\nContent-Transfer-Encoding: base64\r\n\r\n"
                        + "QUJD\r\n".repeat(50_000))
                .getBytes(StandardCharsets.US_ASCII);
        PartStructure now = MimePart.of(MessageBytes.of(bytes)).structure();
        PartStructure stored = new PartStructure(
                now.place(), now.lines(), now.octets(), now.type(), now.labels(), now.children(), now.embedded());

        Slice decoded = new MimePart(MessageBytes.of(bytes), stored).decoded().orElseThrow();

        assertThat(decoded.size()).isEqualTo(150_000);
        assertThat(decoded).hasToString("ABC".repeat(50_000));
    }

    @Test
    void readsABoundedNumberOfFields() {
        MimePart message = read("a: b\r\n".repeat(2 * HeaderBlock.MOST_FIELDS) + "\r\ntext");

        assertThat(message.headerBlock().fields())
                .hasSize(HeaderBlock.MOST_FIELDS)
                .containsOnly(new HeaderField("a", " b"));
        assertThat(message.body()).hasToString("text");
    }

    @Test
    void leavesEnclosedMessagesUnreadAfterTooManyAddresses() {
        String enclosed = "--b\r\n\r\nTo: " + "a,".repeat(4000) + "\r\n\r\nx\r\n";

        MimePart message = read("Content-Type: multipart/digest; boundary=b\r\n\r\n" + enclosed.repeat(20));

        assertThat(message.children())
                .hasSize(20)
                .filteredOn(part -> part.embedded().isPresent())
                .hasSize(5);
    }

    @Test
    void leavesAnEncodedMessageWithinAnotherUnread() {
        String header = "Content-Type: message/rfc822\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n";

        MimePart inner = read(header.repeat(30) + "text").embedded().orElseThrow();

        assertThat(inner.embedded()).isEmpty();
        assertThat(inner.body()).hasToString(header.repeat(28) + "text");
    }

    @Test
    void givesACommentToOneAddressOnly() {
        assertThat(read("To: a@b c@d (name)\r\n\r\n").envelope().participants().to())
                .extracting(address -> address.name().orElse(""))
                .containsExactly("", "name");
    }

    @Test
    void readsNoLabelsBeyondTheBudgetForHeaders() {
        String part = "--b\r\nContent-ID: <x>\r\nX: " + "a".repeat(HeaderBlock.MOST_OCTETS) + "\r\n\r\nx\r\n";

        MimePart message = read("Content-Type: multipart/mixed; boundary=b\r\n\r\n" + part.repeat(5));

        assertThat(message.children())
                .extracting(child -> child.structure().labels().id().isPresent())
                .containsExactly(true, true, true, true, false);
    }

    @Test
    void findsTheFilesBehindMessagesInBase64() {
        String mail = "--b\r\nContent-Type: message/rfc822\r\nContent-Transfer-Encoding: base64\r\n\r\n"
                + ("QUJD".repeat(19) + "\r\n").repeat(14_000);
        String file = "--b\r\nContent-Type: application/pdf; name=a.pdf\r\n\r\nx\r\n";

        MimePart message = read(
                "Content-Type: multipart/mixed; boundary=b\r\n\r\n" + mail.repeat(4) + file.repeat(2) + "--b--\r\n");

        assertThat(message.children())
                .extracting(child -> child.structure().fileName())
                .containsExactly("", "", "", "", "a.pdf", "a.pdf");
    }

    private static MimePart read(String message) {
        return MimePart.of(MessageBytes.of(message.getBytes(StandardCharsets.ISO_8859_1)));
    }
}
