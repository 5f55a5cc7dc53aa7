package dev.agora.core.wire.imap.encode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.UidSet;
import dev.agora.core.wire.imap.command.Page;
import dev.agora.core.wire.imap.command.SearchReturn;
import dev.agora.core.wire.imap.command.StatusItem;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Lines of LIST, STATUS and SEARCH. */
class MailboxWriterTest {
    private final Written written = new Written();
    private final ImapWriter out = written.writer;
    private final MailboxWriter writer = new MailboxWriter(out);

    @Test
    void passesAScatteredSetOnInPieces() {
        UidSet odd = UidSet.of(
                        LongStream.range(0, 200_000).map(half -> 2 * half + 1).toArray())
                .or(UidSet.range(1, 3));
        List<String> pieces = new ArrayList<>();
        Consumer<ByteBuffer> sink =
                piece -> pieces.add(StandardCharsets.US_ASCII.decode(piece).toString());
        ImapWriter streaming = new ImapWriter(sink);

        new MailboxWriter(streaming)
                .esearch("a", true, Set.of(SearchReturn.ALL), Optional.empty(), odd, OptionalLong.empty());
        streaming.drain().forEach(sink);

        assertThat(String.join("", pieces)).isEqualTo("* ESEARCH (TAG \"a\") UID ALL " + odd + "\r\n");
        assertThat(pieces.stream().map(String::length)).allMatch(octets -> octets < 300_000);
    }

    @Test
    void writesMailboxNamesInTheSessionsEncoding() {
        writer.list(List.of("\\HasNoChildren", "\\Drafts"), "Entwürfe");
        writer.separator();
        assertThat(written.drain())
                .isEqualTo(
                        "* LIST (\\HasNoChildren \\Drafts) \"/\" \"Entw&APw-rfe\"\r\n* LIST (\\Noselect) \"/\" \"\"\r\n");

        out.utf8(true);
        writer.listWithSubscribedChildren(List.of(), "Entwürfe & x");
        assertThat(written.drain())
                .isEqualTo("* LIST () \"/\" \"Entw\u00c3\u00bcrfe & x\" (\"CHILDINFO\" (\"SUBSCRIBED\"))\r\n");
    }

    @Test
    void writesStatus() {
        MailboxInfo info = new MailboxInfo(
                new MailboxId(4), "a b", 11, 12, new Position(13), Optional.empty(), true, 14, 15, 2, 16);
        writer.status(info, List.of(StatusItem.values()), 1, 5, 3);
        assertThat(written.drain())
                .isEqualTo(
                        "* STATUS \"a b\" (MESSAGES 14 RECENT 1 UIDNEXT 12 UIDVALIDITY 11 UNSEEN 15 DELETED 2 DELETED-STORAGE 5 SIZE 16 "
                                + "HIGHESTMODSEQ 13 MAILBOXID (m4) APPENDLIMIT 3)\r\n");
    }

    @Test
    void writesSearchResults() {
        writer.search(UidSet.EMPTY, OptionalLong.empty());
        writer.search(UidSet.of(2, 5), OptionalLong.of(9));
        writer.esearch(
                "a1",
                true,
                Set.of(SearchReturn.values()),
                Optional.of(new Page(2, 9, false)),
                UidSet.of(2, 3, 9),
                OptionalLong.empty());
        writer.esearch(
                "a1",
                false,
                Set.of(SearchReturn.COUNT, SearchReturn.MIN),
                Optional.of(new Page(1, 2, true)),
                UidSet.EMPTY,
                OptionalLong.empty());
        assertThat(written.drain().split("\r\n"))
                .containsExactly(
                        "* SEARCH",
                        "* SEARCH 2 5 (MODSEQ 9)",
                        "* ESEARCH (TAG \"a1\") UID MIN 2 MAX 9 ALL 2:3,9 PARTIAL (2:9 3,9) COUNT 3",
                        "* ESEARCH (TAG \"a1\") PARTIAL (-1:-2 NIL) COUNT 0");
    }

    @Test
    void letsNoTextEndItsLine() {
        out.tagged("a", "NO x\r\n* BYE \u00fc");
        assertThat(written.drain()).isEqualTo("a NO x??* BYE ?\r\n");
    }
}
