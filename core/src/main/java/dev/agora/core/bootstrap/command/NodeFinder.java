package dev.agora.core.bootstrap.command;

import dev.agora.core.admin.AdminClient;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.Settings;
import dev.agora.core.config.load.ConfigLoader;
import dev.agora.core.config.load.ConfigLoader.DataPath;
import dev.agora.core.raft.directory.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the data directory of the running node that a command is meant for. Confined to the command. */
public final class NodeFinder {
    private static final String BELOW = "data";
    private static final String DATA_PATH = "AGORA_DATA_PATH";

    /** What Java calls a user without an entry in /etc/passwd, as in a container. */
    private static final String NAMELESS = "?";

    /** Where packages of systems put it. */
    private static final Path OF_THE_SYSTEM = Path.of("/var/lib/agora");

    /** The service of the package reads this file, and names its directory on the command line. */
    private static final Path SETTINGS_OF_THE_SYSTEM = Path.of("/etc/agora/agora.toml");

    private final Environment environment;
    private final Path ofTheSystem;

    /** Looks in the working directory and the variables of a command. */
    public NodeFinder(Environment environment) {
        this(environment, OF_THE_SYSTEM);
    }

    NodeFinder(Environment environment, Path ofTheSystem) {
        this.environment = environment;
        this.ofTheSystem = ofTheSystem;
    }

    /**
     * The directory that an option or a variable names, else the only one that runs below {@code ./data}, else the system's.
     *
     * @param dataPath the option {@code --data.path}, or empty
     * @param config the option {@code --config}, or empty
     * @throws CommandFailure when there is none, or it is not clear which one is meant
     */
    Path find(String dataPath, String config) {
        String file = config.isEmpty() ? environment.variables().getOrDefault("AGORA_CONFIG", "") : config;
        if (dataPath.isEmpty() && !file.isEmpty()) {
            return ofSettings(file);
        }
        String named = dataPath.isEmpty() ? environment.variables().getOrDefault(DATA_PATH, "") : dataPath;
        if (named.isEmpty() && environment.variables().containsKey(DATA_PATH)) {
            throw new CommandFailure(
                    DATA_PATH
                            + " is empty, which would send the command to another node: give it a directory, or unset it",
                    ExitCode.USAGE);
        }
        return named.isEmpty() ? unnamed() : absolute(named);
    }

    /** Reads no other setting: the file may name secrets that only the node can read. */
    private Path ofSettings(String file) {
        Path cwd = environment.workingDirectory();
        DataPath named = ConfigLoader.dataPath(file, environment.variables(), cwd)
                .orElseGet(() -> new DataPath(
                        Settings.load(List.of("--config=" + file), environment).dataPath(), true));
        Path path = named.path();
        if (absolute(file).equals(SETTINGS_OF_THE_SYSTEM) && !Files.isDirectory(path)) {
            return ofTheSystem;
        }
        if (environment.variables().containsKey(DATA_PATH)) {
            requireOne(file, path);
        } else if (named.isRelative()) {
            requireOwn(path);
        }
        return path;
    }

    /** The variable wins over the file, as it does for a node. But it may have been set for another node than the file's. */
    private void requireOne(String file, Path ofVariable) {
        Optional<Path> other = ConfigLoader.dataPath(file, Map.of(), environment.workingDirectory())
                .map(DataPath::path)
                .filter(path -> !path.equals(ofVariable) && hasNode(path));
        if (other.isPresent()) {
            throw new CommandFailure(
                    file + " names the node in " + other.get() + ", and " + DATA_PATH + " the one in " + ofVariable
                            + "; choose one by --data.path",
                    ExitCode.USAGE);
        }
    }

    private Path unnamed() {
        List<Path> folders = folders();
        List<Path> running = folders.stream().filter(AdminClient::isRunning).toList();
        if (running.isEmpty()) {
            return whenNoneRuns(folders);
        }
        if (running.size() > 1) {
            String choices = String.join(
                    "\n  --data.path=",
                    running.stream()
                            .map(path -> environment
                                    .workingDirectory()
                                    .relativize(path)
                                    .toString())
                            .toList());
            throw new CommandFailure(
                    "several nodes run below ./" + BELOW + "; choose one by\n  --data.path=" + choices, ExitCode.USAGE);
        }
        requireOwn(running.getFirst());
        return running.getFirst();
    }

    /** A command for a node that has stopped must not reach another cluster. */
    private Path whenNoneRuns(List<Path> folders) {
        if (!Files.isDirectory(ofTheSystem)) {
            throw new CommandFailure(
                    "no node runs below ./" + BELOW + "; start one, or name its directory by --data.path");
        }
        Optional<Path> stopped = folders.stream().filter(NodeFinder::hasNode).findFirst();
        if (stopped.isPresent()) {
            throw new CommandFailure("the node in " + stopped.get()
                    + " does not run; start it, or name the system's by --data.path=" + ofTheSystem);
        }
        return ofTheSystem;
    }

    private Path absolute(String name) {
        return environment.workingDirectory().resolve(name).toAbsolutePath().normalize();
    }

    /** Whether a node has left its data below {@code ./data}. Many machines have a folder of that name. */
    public boolean hasRunHere() {
        return Files.isReadable(environment.workingDirectory().resolve(BELOW))
                && folders().stream().anyMatch(NodeFinder::hasNode);
    }

    private static boolean hasNode(Path folder) {
        return Files.exists(folder.resolve(DataDirectory.IDENTITY));
    }

    /** Anybody can listen in {@code /tmp/data}, and would be given passwords, keys and mail. So each folder on the way from the working directory counts. */
    private void requireOwn(Path found) {
        if (environment.workingDirectory().startsWith(found)) {
            return;
        }
        Optional.ofNullable(found.getParent()).ifPresent(this::requireOwn);
        String user = System.getProperty("user.name", NAMELESS);
        try {
            String owner = Files.getOwner(found, LinkOption.NOFOLLOW_LINKS).getName();
            if (!owner.equals("root") && !owner.equals(user) && !user.equals(NAMELESS)) {
                throw new CommandFailure(
                        found + " belongs to " + owner
                                + "; name the directory of the node that you mean by --data.path",
                        ExitCode.USAGE);
            }
        } catch (NoSuchFileException absent) {
            throw new CommandFailure("no node runs here, for there is no " + found
                    + "; start one, or name its directory by --data.path");
        } catch (IOException unknown) {
            throw unreadable(found, unknown);
        }
    }

    private static CommandFailure unreadable(Path folder, IOException cause) {
        return new CommandFailure(folder + " cannot be read (" + cause + "); name the node's directory by --data.path");
    }

    /** {@code ./data} and the folders in it. */
    private List<Path> folders() {
        Path below = environment.workingDirectory().resolve(BELOW);
        if (!Files.isDirectory(below)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(below)) {
            return Stream.concat(Stream.of(below), children.sorted())
                    .filter(Files::isDirectory)
                    .toList();
        } catch (IOException failed) {
            throw unreadable(below, failed);
        }
    }
}
