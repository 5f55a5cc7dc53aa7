package dev.agora.core.raft.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The room that earlier copies take. */
class SetAsideTest {
    @TempDir
    private Path data = Path.of("");

    @Test
    void givesBackWhatWasReservedBehindALog() throws Exception {
        Path store = Files.createDirectory(data.resolve("store"));
        run(
                "fallocate",
                "--keep-size",
                "--length=8M",
                Files.writeString(store.resolve("000004.log"), "rows").toString());

        Path kept = SetAside.damaged(data, store, Instant.EPOCH).resolve("store/000004.log");

        assertThat(kept).hasContent("rows");
        assertThat(Long.parseLong(run("stat", "--format=%b", kept.toString())))
                .as("blocks of 512 bytes")
                .isLessThan(2048);
    }

    @Test
    void namesEarlierCopies() throws Exception {
        assertThat(SetAside.leftovers(data)).isEmpty();

        Files.createDirectories(data.resolve("aside/20270102"));
        assertThat(SetAside.leftovers(data)).contains("aside/20270102;");

        SetAside.damaged(data, Files.createDirectory(data.resolve("store")), Instant.EPOCH);
        assertThat(SetAside.leftovers(data)).contains("damaged-19700101-000000-000 and 1 more");
    }

    private static String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = process.inputReader().readAllAsString().strip();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
