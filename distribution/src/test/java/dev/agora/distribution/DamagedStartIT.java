package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.store.row.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node starts although the tables that a start reads are damaged, and takes the data of the others. */
class DamagedStartIT {
    private static final String BLOCKED = "203.0.113.7";

    @Test
    void replacesAStoreWhoseSettingsAndBlocksCannotBeRead(@TempDir Path folder) throws Exception {
        try (ProcessCluster cluster = ProcessCluster.start(folder, "")) {
            NodeProcess victim = cluster.node(3);
            victim.ask(
                    "x:BlockedAddress/block",
                    JsonNodeFactory.instance.objectNode().put("address", BLOCKED));
            cluster.awaitCaughtUp(victim);
            victim.stop();
            victim.start(); // Opening the store writes all rows into tables.
            ProcessCluster.awaitOpen(victim);
            victim.stop();

            damage(victim, Table.SETTINGS);
            damage(victim, Table.BLOCKS);
            victim.start();

            await().atMost(Duration.ofMinutes(2))
                    .failFast("the node has ended", () -> !victim.isRunning())
                    .ignoreExceptionsInstanceOf(AdminException.class)
                    .untilAsserted(() -> {
                        assertThat(victim.data().resolve("aside")).isNotEmptyDirectory();
                        assertThat(victim.ask("x:BlockedAddress/get", JsonNodeFactory.instance.objectNode())
                                        .toString())
                                .contains(BLOCKED);
                    });
            ProcessCluster.awaitOpen(victim);
        }
    }

    /** Flips a bit in the first rows of each file of a table. A file names its column family among its properties. */
    private static void damage(NodeProcess node, Table table) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(node.data().resolve("store"))) {
            files = all.filter(file -> file.toString().endsWith(".sst")).toList();
        }
        int damaged = 0;
        for (Path file : files) {
            byte[] bytes = Files.readAllBytes(file);
            if (new String(bytes, StandardCharsets.ISO_8859_1).contains("name" + table.columnFamily())) {
                bytes[0] ^= 1;
                Files.write(file, bytes);
                damaged++;
            }
        }
        assertThat(damaged).as("files of %s", table).isPositive();
    }
}
