package dev.agora.core.bootstrap.files;

import static dev.agora.core.bootstrap.files.SourceNotes.read;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The labels in an mbox file of Google Takeout. */
class TakeoutTest {
    private static final String FROM = "From a@b Thu Jan  1 10:00:00 2026\n";

    @TempDir
    private Path home = Path.of("");

    private List<String> mbox(String text) throws IOException {
        return read(MailSource.mbox(Files.writeString(home.resolve("takeout"), text)));
    }

    private List<String> takeout(String... labels) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String some : labels) {
            text.append(FROM + "X-GM-THRID: 1\nX-Gmail-Labels: ").append(some).append("\nA: b\n\n");
        }
        return mbox(text.toString()).stream()
                .map(line -> line.replaceFirst("(?s) 2026-.*", ""))
                .toList();
    }

    @Test
    void knowsGmailsLabelsInGermanFrenchAndSpanish() throws IOException {
        assertThat(takeout("Posteingang,Wichtig,Ungelesen,Kategorie: \"Neuigkeiten\"", "Papierkorb,Geöffnet,Markiert"))
                .containsExactly("[INBOX] [$Important]", "[Trash] [\\Seen, \\Flagged]");
        assertThat(takeout("=?UTF-8?Q?Messages_archiv=C3=A9s,Non_lus,Cat=C3=A9gorie=C2=A0:_Forums?=", "Brouillons"))
                .containsExactly("[Archive] []", "[Drafts] [\\Seen, \\Draft]");
        assertThat(takeout("Recibidos,No leídos", "Enviados")).containsExactly("[INBOX] []", "[Sent] [\\Seen]");
    }

    @Test
    void keepsAUsersLabelThatIsGmailsInAnotherLanguage() throws IOException {
        assertThat(takeout("Inbox,Wichtig", "Papierkorb,Opened"))
                .containsExactly("[INBOX, Wichtig] [\\Seen]", "[Papierkorb] [\\Seen]");
    }

    @Test
    void keepsAUsersLabelThatBeginsLikeATab() throws IOException {
        assertThat(takeout("Inbox,Category Updates,Category Management"))
                .containsExactly("[INBOX, Category Management] [\\Seen]");
    }

    @Test
    void tellsEarlyAndOnceOfAnUnknownLanguage() throws IOException {
        String[] labels = new String[200];
        Arrays.fill(labels, "Caixa de entrada,Enviado,Importante,Spam");

        assertThat(takeout(labels)).hasSize(201).element(49).asString().contains("left out", "language to English");
        for (String other : List.of("Posta in arrivo", "Kategorie Aktualizace")) {
            assertThat(takeout(other)).last().asString().contains("language to English");
        }
    }

    @Test
    void putsDeletedMailAndSpamNowhereElse() throws IOException {
        assertThat(takeout("Sent,Trash,Unread", "Work,Spam,Unread")).containsExactly("[Trash] []", "[Junk] []");
    }

    @Test
    void takesKeywordsFromLabelsOfGmail() throws IOException {
        assertThat(mbox(FROM + "X-GM-THRID: 1\nX-Gmail-Labels: Draft,Unread,IMAP_$Forwarded\nStatus: own\n"))
                .containsExactly("[Drafts] [\\Draft, $Forwarded] 2026-01-01T10:00:00Z Status: own\r\n");
    }
}
