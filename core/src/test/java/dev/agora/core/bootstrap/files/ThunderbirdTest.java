package dev.agora.core.bootstrap.files;

import static dev.agora.core.bootstrap.files.SourceNotes.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files of a Thunderbird profile. */
class ThunderbirdTest {
    @TempDir
    private Path home = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -   | Thu, 1 Jan 2009 12:00:00 +0200 | 2009-01-01T10:00:00Z
        -   | yesterday                      | 1965-01-01T00:00:00Z
        a@b | Thu, 1 Jan 2009 12:00:00 +0200 | 1965-01-01T00:00:00Z
        """)
    void prefersTheMessagesDateToThunderbirds(String sender, String sent, String received) throws IOException {
        String text = "From " + sender + " Mon Jan 1 00:00:00 1965\r\nDate: " + sent + "\r\n\r\ntext\r\n";

        assertThat(read(MailSource.mbox(Files.writeString(home.resolve("Inbox"), text))))
                .singleElement()
                .asString()
                .startsWith("[INBOX] [] " + received);
    }

    @Test
    void refusesItsStoreThatLooksLikeAMaildir() throws IOException {
        Files.createDirectories(home.resolve("Inbox/cur"));
        Files.createFile(home.resolve("Inbox.msf"));

        assertThatThrownBy(() -> MailSource.maildir(home)).hasMessageContainingAll("Thunderbird", "--mbox");
        assertThatThrownBy(() -> MailSource.maildir(home.resolve("Inbox"))).hasMessageContaining("Thunderbird");
    }
}
