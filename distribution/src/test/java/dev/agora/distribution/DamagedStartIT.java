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
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node starts although its store opens with damaged tables, whichever of them a start reads, and takes the data of the others. */
class DamagedStartIT {
    private static final String BLOCKED = "203.0.113.7";

    @Test
    void replacesAStoreWhoseRowsCannotBeRead(@TempDir Path folder) throws Exception {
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

            assertThat(damageRows(victim)).contains(Table.SETTINGS, Table.BLOCKS);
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

    /** Flips a bit in the first rows of each file but those without which the store does not open. A file names its column family among its properties. */
    private static Set<Table> damageRows(NodeProcess node) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(node.data().resolve("store"))) {
            files = all.filter(file -> file.toString().endsWith(".sst")).toList();
        }
        Set<Table> damaged = EnumSet.noneOf(Table.class);
        for (Path file : files) {
            byte[] bytes = Files.readAllBytes(file);
            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            bytes[0] ^= 1;
            for (Table table : EnumSet.complementOf(EnumSet.of(Table.META, Table.RUNS))) {
                if (text.contains("name" + table.columnFamily())) {
                    Files.write(file, bytes);
                    damaged.add(table);
                }
            }
        }
        return damaged;
    }
}
