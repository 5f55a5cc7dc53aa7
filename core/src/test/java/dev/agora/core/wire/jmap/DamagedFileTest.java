package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.Sha256;
import dev.agora.core.store.blob.BlobFiles;
import dev.agora.core.store.command.Body;
import java.io.IOException;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The only copy of a large message is damaged. Its owner can read what is left, and no copy of that passes for sound. */
final class DamagedFileTest extends OnJmapNode {
    private static final String TEXT = "Subject: a\r\n\r\n" + "a".repeat(Body.MOST_INLINE_BYTES);

    private Path file;
    private String blob;

    @BeforeEach
    void damageAMessage() throws IOException {
        node.append(TEXT);
        blob = node.call("Email/get", "{'ids':['e1'],'properties':['blobId']}")
                .at("/list/0/blobId")
                .asText();
        file = folder.resolve(BlobFiles.relativePath(BlobId.of(Sha256.of(TEXT.getBytes(StandardCharsets.US_ASCII)))));
        Files.setLastModifiedTime(Files.writeString(file, TEXT.replace('a', 'b')), FileTime.fromMillis(0));
    }

    @Test
    void showsWhatIsLeft() throws IOException {
        assertThat(node.call("Blob/get", "{'ids':['" + blob + "'],'length':10}").toString())
                .contains("Subject: b");
    }

    @Test
    void letsNoBrowserKeepWhatIsLeft() throws IOException {
        var download = node.request("/jmap/download/a1/" + blob + "/x");

        assertThat(node.send(download, BodyHandlers.discarding()).headers().firstValue("Cache-Control"))
                .contains("no-store");
        Files.writeString(file, TEXT);
        assertThat(node.send(download, BodyHandlers.discarding())
                        .headers()
                        .firstValue("Cache-Control")
                        .orElseThrow())
                .contains("immutable");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Email/import | {'emails':{'e':{'mailboxIds':{'m2':true},'blobId':'BLOB'}}}
            Email/set    | {'create':{'e':{'mailboxIds':{'m2':true},'attachments':[{'blobId':'BLOB'}]}}}
            Blob/upload  | {'create':{'e':{'data':[{'blobId':'BLOB'}]}}}
            """)
    void makesNoCopyUntilItIsRepaired(String method, String template) throws IOException {
        String arguments = template.replace("BLOB", blob);
        assertThat(node.call(method, arguments).toString()).contains("damaged on the disk");

        Files.writeString(file, TEXT);

        assertThat(node.call(method, arguments).path("created")).hasSize(1);
    }
}
