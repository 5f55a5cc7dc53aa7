package dev.agora.core.bootstrap.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.raft.directory.DataDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command reaches the node that its operator means, or none. */
class NodeFinderTest {
    private static final String FILE = "agora.yaml";
    private static final String USER = System.getProperty("user.name");

    @TempDir
    private Path here = Path.of("");

    @AfterEach
    void beOneself() {
        System.setProperty("user.name", USER);
    }

    @ParameterizedTest
    @CsvSource({"rpc-advertise-addr: 192.0.2.1, data/192.0.2.1_7911", "data.path: nodes/one, nodes/one"})
    void refusesAStrangersFolderThatAFileFindsBelowTheWorkingDirectory(String setting, String folder)
            throws IOException {
        Files.writeString(here.resolve(FILE), setting);
        Path node = node(folder);
        assertThat(finder(Map.of()).find("", FILE)).isEqualTo(node);

        giveAway(node.resolve("..").normalize());

        assertThatThrownBy(() -> finder(Map.of()).find("", FILE))
                .hasMessageContainingAll(node.getParent() + " belongs to", "--data.path");
    }

    @Test
    void takesAnotherUsersFolderThatAFileNamesInFull() throws IOException {
        Path node = node("one");
        Files.writeString(here.resolve(FILE), "data.path: " + node);
        giveAway(node);

        assertThat(finder(Map.of("AGORA_CONFIG", FILE)).find("", "")).isEqualTo(node);
    }

    @Test
    void takesAnEmptyVariableForNoWayToTheNodeOfTheSystem() throws IOException {
        Path system = node("system");
        NodeFinder finder = finder(Map.of("AGORA_DATA_PATH", ""));

        assertThatThrownBy(() -> finder.find("", "")).hasMessageContaining("AGORA_DATA_PATH is empty");
        assertThat(finder.find("system", "")).isEqualTo(system);
    }

    @Test
    void asksWhenVariableAndFileNameTwoNodes() throws IOException {
        Path one = node("one");
        Files.writeString(here.resolve(FILE), "data.path: " + here.resolve("two"));
        NodeFinder finder = finder(Map.of("AGORA_DATA_PATH", one.toString()));
        assertThat(finder.find("", FILE)).isEqualTo(one);

        Path two = node("two");

        assertThatThrownBy(() -> finder.find("", FILE))
                .hasMessageContainingAll(one.toString(), two.toString(), "--data.path");
        assertThat(finder.find("two", FILE)).isEqualTo(two);
    }

    @Test
    void takesTheNodeOfTheSystemOnlyWhileThereIsNoneBelowData() throws IOException {
        Path system = node("system");
        Files.createDirectories(here.resolve("data/photos"));
        assertThat(finder(Map.of()).find("", "")).isEqualTo(system);

        Path stopped = node("data/stopped");

        assertThatThrownBy(() -> finder(Map.of()).find("", ""))
                .hasMessageContainingAll(stopped + " does not run", "--data.path=" + system);
    }

    private NodeFinder finder(Map<String, String> variables) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        return new NodeFinder(
                new Environment(variables, here, InputStream.nullInputStream(), nowhere, nowhere, false),
                here.resolve("system"));
    }

    private Path node(String name) throws IOException {
        Path folder = Files.createDirectories(here.resolve(name));
        Files.createFile(folder.resolve(DataDirectory.IDENTITY));
        return folder;
    }

    /** Only root can give a folder away. Another user pretends to be root instead. */
    private static void giveAway(Path folder) throws IOException {
        if (USER.equals("root")) {
            Files.setAttribute(folder, "unix:uid", 1000);
        } else {
            System.setProperty("user.name", "root");
        }
    }
}
