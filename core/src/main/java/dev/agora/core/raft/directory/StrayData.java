package dev.agora.core.raft.directory;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds data that a node of this machine left under another address, so that a changed address does not silently start empty. */
public final class StrayData {
    private static final Pattern PORT = Pattern.compile("_[0-9]+$");

    private StrayData() {}

    /**
     * Refuses to start empty in {@code path}, whose name was made from the node's address, beside a directory with a cluster in it that no
     * process uses. One that is named after another port is of another node.
     *
     * @throws IOException when there is one, with its name and the remedy
     */
    public static void refuse(Path path) throws IOException {
        Path parent = path.getParent();
        if (parent == null || !Files.isDirectory(parent) || DataDirectory.holdsCluster(path)) {
            return;
        }
        for (Path sibling : DurableFiles.entries(parent)) {
            if (Files.isDirectory(sibling)
                    && !sibling.equals(path)
                    && !hasOtherPort(sibling, path)
                    && DataDirectory.holdsCluster(sibling)
                    && !DirectoryLock.isTaken(sibling)) {
                throw new IOException("the new data directory " + path + " would start empty, but " + sibling
                        + " holds the data of a cluster and no process uses it: if the node's address has changed, set data.path to "
                        + sibling + " (or rename it); if you have put it away, move it out of " + parent
                        + "; if this is a further node on this machine, set data.path to "
                        + path);
            }
        }
    }

    private static boolean hasOtherPort(Path sibling, Path own) {
        Matcher port = PORT.matcher(sibling.toString());
        return port.find() && !own.toString().endsWith(port.group());
    }
}
