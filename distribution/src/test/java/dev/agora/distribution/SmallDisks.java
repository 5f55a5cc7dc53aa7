package dev.agora.distribution;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Disks for the data directories {@code node-1}, {@code node-2} … below a folder, which can be filled. Where this process may mount, each is a
 * file system of its own and really runs full; elsewhere the nodes are told that their disk is full. Confined to the test's thread.
 */
public final class SmallDisks implements AutoCloseable {
    /** XFS refuses a write while it still shows some room. */
    private static final int KEPT_BACK_BYTES = 1024 * 1024;

    private static final int BLOCK_BYTES = 64 * 1024;

    private final Path folder;
    private final List<Path> mounted = new ArrayList<>();

    private SmallDisks(Path folder) {
        this.folder = folder;
    }

    /** Makes the disks of that many nodes. */
    static SmallDisks make(Path folder, int nodes) throws IOException {
        SmallDisks disks = new SmallDisks(folder);
        for (int node = 1; node <= nodes && disks.mounted.size() == node - 1; node++) {
            disks.mount(Files.createDirectories(folder.resolve("node-" + node)));
        }
        if (!disks.mounted.isEmpty() && disks.mounted.size() < nodes) {
            disks.close();
            throw new IOException("only " + disks.mounted.size() + " of " + nodes + " disks could be mounted");
        }
        return disks;
    }

    private void mount(Path directory) {
        try {
            new LoopDisk(directory).create();
            mounted.add(directory);
        } catch (IOException refused) {
            System.out.println("no disk of its own for " + directory + ": " + refused.getMessage());
        }
    }

    /** Whether the disks are real, so that writing fails when they are full. */
    boolean areReal() {
        return !mounted.isEmpty();
    }

    /** What the JVMs of the nodes need to know. */
    String javaOptions() {
        return areReal() ? "" : "-Dagora.test.free-space=" + pretended();
    }

    private Path pretended() {
        return folder.resolve("free-space");
    }

    /** Leaves no space on any disk, as another program may do at once. */
    void fill() throws IOException {
        if (!areReal()) {
            Files.writeString(pretended(), "0", StandardCharsets.US_ASCII);
        }
        for (Path disk : mounted) {
            fill(filler(disk));
        }
    }

    /** Writes a file until its disk, no larger than a {@link LoopDisk}, takes no more; goes on while a node makes room there by removing files of its own. */
    public static void fill(Path file) throws IOException {
        FileStore store = Files.getFileStore(file.toAbsolutePath().getParent());
        IOException last = new IOException("it took " + LoopDisk.mebibytes() + " MiB");
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] block = new byte[BLOCK_BYTES];
            for (long tried = 0; tried < LoopDisk.mebibytes() * 1024L * 1024L; tried += BLOCK_BYTES) {
                try {
                    out.write(block);
                } catch (IOException full) {
                    if (store.getUsableSpace() <= KEPT_BACK_BYTES) {
                        return;
                    }
                    last = full;
                }
            }
        }
        throw new IOException("the disk of " + file + " does not run full", last);
    }

    /** Makes room again. */
    void free() throws IOException {
        Files.deleteIfExists(pretended());
        for (Path disk : mounted) {
            Files.deleteIfExists(filler(disk));
        }
    }

    private static Path filler(Path disk) {
        return disk.resolve("of-another-program");
    }

    @Override
    public void close() throws IOException {
        for (Path disk : mounted) {
            new LoopDisk(disk).unmount();
        }
        mounted.clear();
    }
}
