package dev.agora.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An ext4 file system of 400 MiB on a directory, kept in a file beside it. Needs Linux and root. Confined to the test's thread. */
public record LoopDisk(Path directory) {
    static final int MEBIBYTES = 400;

    /** {@code EXT4_IOC_SHUTDOWN} with {@code EXT4_GOING_FLAGS_NOLOGFLUSH}, as the crash tests of xfstests use it. */
    private static final String SHUT_DOWN =
            "import fcntl, os, struct, sys; fcntl.ioctl(os.open(sys.argv[1], os.O_RDONLY), 0x8004587D, struct.pack('I', 2))";

    /** Makes it, empty, and mounts it. @throws IOException with the words of the program that refused */
    public void create() throws IOException {
        Files.createDirectories(directory);
        Tool.run("truncate", "-s", MEBIBYTES + "M", image());
        Tool.run("mkfs.ext4", "-q", "-m", "0", image());
        mount();
    }

    /** Loses all that was not synced, as a power failure does. From then on reads and writes fail, until {@link #remount}. */
    public void fail() throws IOException {
        Tool.run("python3", "-c", SHUT_DOWN, directory.toString());
    }

    /** Comes up again with what reached the disk. Its users are to be dead. */
    public void remount() throws IOException {
        unmount();
        // Other nodes may have the dead file system in their mount namespaces, and its file would be given that one
        // again.
        Tool.run("cp", "--sparse=always", image(), image() + ".new");
        Tool.run("mv", image() + ".new", image());
        mount();
    }

    /** Lets each write wait until {@link #resume}. */
    public void stall() throws IOException {
        Tool.run("fsfreeze", "--freeze", directory.toString());
    }

    /** Lets the writes go on. */
    public void resume() throws IOException {
        Tool.run("fsfreeze", "--unfreeze", directory.toString());
    }

    /** Unmounts it, if it is mounted. @throws IOException when it is still in use */
    public void unmount() throws IOException {
        if (Tool.run("mount").contains(" " + directory + " ")) {
            Tool.run("umount", directory.toString());
        }
    }

    /** By itself ext4 commits its journal every 5 s, which would make up for a missing sync. */
    private void mount() throws IOException {
        Tool.run("mount", "-o", "loop,commit=600", image(), directory.toString());
    }

    private String image() {
        return directory + ".img";
    }
}
