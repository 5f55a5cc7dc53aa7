package dev.agora.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file system of 400 MiB on a directory, kept in a file beside it. Needs Linux and root. Confined to the test's thread. */
public record LoopDisk(Path directory) {
    /** The system property that names the file system of all such disks: {@code ext4}, which is the default, {@code xfs} or {@code btrfs}. */
    public static final String FILE_SYSTEM = "agora.file-system";

    /** The system property that gives all such disks another size, in MiB. */
    public static final String SIZE = "agora.disk-mebibytes";

    private static final int MEBIBYTES = 400;

    /** {@code EXT4_IOC_SHUTDOWN} with {@code EXT4_GOING_FLAGS_NOLOGFLUSH}, as the crash tests of xfstests use it. XFS and recent Btrfs take the same numbers. */
    private static final String SHUT_DOWN =
            "import fcntl, os, struct, sys; fcntl.ioctl(os.open(sys.argv[1], os.O_RDONLY), 0x8004587D, struct.pack('I', 2))";

    /** Makes it, empty, and mounts it. @throws IOException with the words of the program that refused */
    public void create() throws IOException {
        Files.createDirectories(directory);
        Tool.run("truncate", "-s", mebibytes() + "M", image());
        Tool.run("mkfs." + fileSystem(), "-q", fileSystem().equals("ext4") ? "-m0" : "-f", image());
        mount();
    }

    /** Loses all that was not synced, as a power failure does. From then on reads and writes fail, until {@link #remount}. */
    public void fail() throws IOException {
        if (Files.isDirectory(directory)) { // An XFS that has failed does not even say that.
            Tool.run("python3", "-c", SHUT_DOWN, directory.toString());
        }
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

    /** A journal that commits by itself every few seconds would make up for a missing sync. XFS has no such option, and refuses a copy while the original is mounted. */
    private void mount() throws IOException {
        Tool.run(
                "mount",
                "-o",
                fileSystem().equals("xfs") ? "loop,nouuid" : "loop,commit=600",
                image(),
                directory.toString());
    }

    /** What {@link #FILE_SYSTEM} names. */
    public static String fileSystem() {
        return System.getProperty(FILE_SYSTEM, "ext4");
    }

    static int mebibytes() {
        return Integer.getInteger(SIZE, MEBIBYTES);
    }

    private String image() {
        return directory + ".img";
    }
}
