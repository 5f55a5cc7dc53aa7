package dev.agora.core.bootstrap.command;

import dev.agora.core.admin.AdminClient;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.Settings;
import dev.agora.core.config.load.ConfigLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the data directory of the running node that a command is meant for. */
final class NodeFinder {
    private static final String BELOW = "data";

    /** What Java calls a user without an entry in /etc/passwd, as in a container. */
    private static final String NAMELESS = "?";

    /** Where packages of systems put it. */
    private static final Path OF_THE_SYSTEM = Path.of("/var/lib/agora");

    /** The service of the package reads this file, and names its directory on the command line. */
    private static final Path SETTINGS_OF_THE_SYSTEM = Path.of("/etc/agora/agora.toml");

    private NodeFinder() {}

    /** The one that runs with a file of settings; it may have secrets that only that node can read. @throws CommandFailure when the file cannot be read */
    static Path ofSettings(String file, Environment environment) {
        Path named = ConfigLoader.dataPath(file, environment.variables(), environment.workingDirectory())
                .orElseGet(() ->
                        Settings.load(List.of("--config=" + file), environment).dataPath());
        boolean isOfTheSystem =
                environment.workingDirectory().resolve(file).normalize().equals(SETTINGS_OF_THE_SYSTEM);
        return isOfTheSystem && !Files.isDirectory(named) ? OF_THE_SYSTEM : named;
    }

    /** The one named, else the only one that runs below {@code ./data}, else the system's. @throws CommandFailure when there is none or several */
    static Path find(String named, Path workingDirectory) {
        if (!named.isEmpty()) {
            return workingDirectory.resolve(named).toAbsolutePath().normalize();
        }
        List<Path> running = running(workingDirectory.resolve(BELOW));
        if (running.isEmpty() && Files.isDirectory(OF_THE_SYSTEM)) {
            return OF_THE_SYSTEM;
        }
        if (running.isEmpty()) {
            throw new CommandFailure(
                    "no node runs below ./" + BELOW + "; start one, or name its directory by --data.path");
        }
        if (running.size() > 1) {
            String choices = String.join(
                    "\n  --data.path=",
                    running.stream()
                            .map(path -> workingDirectory.relativize(path).toString())
                            .toList());
            throw new CommandFailure(
                    "several nodes run below ./" + BELOW + "; choose one by\n  --data.path=" + choices, ExitCode.USAGE);
        }
        requireOwn(workingDirectory.resolve(BELOW));
        requireOwn(running.getFirst());
        return running.getFirst();
    }

    /** Anybody can listen in {@code /tmp/data}, and would be given passwords, keys and mail. */
    private static void requireOwn(Path found) {
        String user = System.getProperty("user.name", NAMELESS);
        try {
            String owner = Files.getOwner(found, LinkOption.NOFOLLOW_LINKS).getName();
            if (!owner.equals("root") && !owner.equals(user) && !user.equals(NAMELESS)) {
                throw new CommandFailure(
                        found + " belongs to " + owner
                                + "; name the directory of the node that you mean by --data.path",
                        ExitCode.USAGE);
            }
        } catch (IOException unknown) {
            throw unreadable(unknown);
        }
    }

    private static CommandFailure unreadable(IOException cause) {
        return new CommandFailure(
                "./" + BELOW + " cannot be read (" + cause + "); name the node's directory by --data.path");
    }

    private static List<Path> running(Path below) {
        if (!Files.isDirectory(below)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(below)) {
            return Stream.concat(Stream.of(below), children.sorted())
                    .filter(Files::isDirectory)
                    .filter(AdminClient::isRunning)
                    .toList();
        } catch (IOException failed) {
            throw unreadable(failed);
        }
    }
}
