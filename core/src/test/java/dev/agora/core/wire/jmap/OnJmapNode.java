package dev.agora.core.wire.jmap;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a {@link JmapNode} of its own. */
abstract class OnJmapNode {
    JmapNode node;
    Path folder;

    @BeforeEach
    final void startNode(@TempDir Path folder) {
        this.folder = folder;
        node = new JmapNode(folder);
    }

    @AfterEach
    final void stopNode() {
        node.close();
    }
}
