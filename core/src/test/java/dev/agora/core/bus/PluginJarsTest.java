package dev.agora.core.bus;

import static dev.agora.core.bus.TestJars.library;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.BootId;
import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.Payload;
import dev.agora.spi.PropertySpec;
import dev.agora.spi.SpiVersion;
import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** Plug-ins as jars: each with classes of its own, and none that breaks the node. */
class PluginJarsTest {
    @TempDir
    private Path folder = Path.of("");

    private final CoordinatorThreads threads = new CoordinatorThreads();
    private final BusNode node = new BusNode(new BusNode.Cluster(), 1, new BootId(1, 1));
    private final CoordinatorLoan loan = node.loan(threads);

    @AfterEach
    void closeAll() {
        node.close();
        threads.close();
    }

    @Test
    void givesEachJarItsOwnVersionOfALibrary() throws IOException {
        TestJars.plugin(folder.resolve("one.jar"), "\"One\"", "", library("1.0"), _ -> true);
        TestJars.plugin(folder.resolve("two.jar"), "\"Two\"", "", library("2.0"), _ -> true);
        CoordinatorLoader loader = CoordinatorLoader.find(folder);

        assertThat(loader.broken()).isEmpty();
        assertThat(health(loader, "One")).contains("AssertionError: 1.0");
        assertThat(health(loader, "Two")).contains("AssertionError: 2.0");
    }

    @Test
    void initializesAProviderWithItsOwnContextClassLoader() throws IOException {
        String type = "CONTEXT == getClass().getClassLoader() ? \"Own\" : \"Other\"";
        TestJars.plugin(folder.resolve("hub.jar"), type, "", library("1"), _ -> true);
        ClassLoader before = Thread.currentThread().getContextClassLoader();

        assertThat(CoordinatorLoader.find(folder).find("Own")).isPresent();
        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(before);
    }

    @Test
    void takesFromTheJarWhatTheNodeLacksOfSlf4j() throws Exception {
        Path jar = TestJars.withClass(folder.resolve("hub.jar"), "org.slf4j.ext.XLogger");

        try (PluginClassLoader classes = new PluginClassLoader(jar, getClass().getClassLoader())) {
            assertThat(classes.loadClass("org.slf4j.ext.XLogger").getClassLoader())
                    .isSameAs(classes);
            assertThat(classes.loadClass("org.slf4j.Logger")).isSameAs(Logger.class);
        }
    }

    @Test
    @SuppressWarnings("NullAway") // a plug-in is not checked for nulls
    void namesAPluginThatMakesNoCoordinator() {
        CoordinatorProvider barren = new CoordinatorProvider() {
            @Override
            public String type() {
                return "Barren";
            }

            @Override
            public SpiVersion spiVersion() {
                return SpiVersion.CURRENT;
            }

            @Override
            public List<PropertySpec> properties() {
                return List.of();
            }

            @Override
            public Coordinator create(CoordinatorContext context) {
                return null;
            }
        };
        CoordinatorLoader loader = CoordinatorLoader.of(List.of(barren), "the test");

        assertThatThrownBy(() -> loader.create("Barren", Map.of(), loan))
                .isInstanceOf(CoordinatorException.class)
                .hasMessageContaining("failed when it was to make a coordinator");
    }

    private String health(CoordinatorLoader loader, String type) {
        try (Coordinator made = loader.create(type, Map.of(), loan)) {
            return made.health().toString();
        }
    }

    @Test
    void namesJarAndClassWhateverThePluginThrows() throws IOException {
        Path jar = TestJars.plugin(
                folder.resolve("hub.jar"),
                "\"Hub\"",
                "new org.library.Library();",
                library("1"),
                name -> !name.contains("library"));
        CoordinatorLoader loader = CoordinatorLoader.find(folder);
        String where = "the plug-in " + jar + " failed ";

        try (LogLines log = new LogLines("dev.agora.core.bus")) {
            Coordinator made = loader.create("Hub", Map.of(), loan);
            assertThatThrownBy(made::start)
                    .isInstanceOfSatisfying(
                            CoordinatorException.class,
                            fault ->
                                    assertThat(CoordinatorLoader.isFault(fault)).isTrue())
                    .hasMessageContaining(where + "when it was started (org.example.Made)")
                    .hasMessageContaining("NoClassDefFoundError: org/library/Library; a class that it needs is not");
            assertThatThrownBy(() -> made.subscribe(_ -> {})).hasMessageContaining(where + "to subscribe");
            assertThat(made.publish(Payload.EMPTY))
                    .isCompletedExceptionally()
                    .satisfies(stage -> assertThat(stage.toCompletableFuture().exceptionNow())
                            .hasMessageContaining(where + "to publish"));
            assertThat(made.health()).isInstanceOf(CoordinatorHealth.Down.class);
            made.close();
            assertThat(log.has("may stay open")).isTrue();
        }
        assertThat(loader.lacking("Hub")).containsExactly("org.library.Library, which org.example.Made uses");
    }

    @Test
    void goesOnWithoutAJarThatJavaRefuses() throws IOException {
        TestJars.forbidden(folder.resolve("merged.jar"));
        TestJars.plugin(folder.resolve("well.jar"), "\"Well\"", "", library("1"), _ -> true);

        CoordinatorLoader loader = CoordinatorLoader.find(folder);

        assertThat(loader.find("Well")).isPresent();
        assertThat(loader.broken()).singleElement().asString().contains("merged.jar is refused", "META-INF/*.SF");
    }

    @Test
    void goesOnWithoutJarsThatCannotBeUsedAndSaysWhy() throws IOException {
        Files.writeString(folder.resolve("half.jar"), "half a downl");
        TestJars.strange(folder.resolve("library.jar"));
        TestJars.plugin(
                folder.resolve("odd.jar"),
                "org.library.Library.VERSION",
                "",
                library("1"),
                name -> !name.contains("library"));
        TestJars.plugin(folder.resolve("torn.jar"), "\"Torn\"", "", library("1"), name -> !name.contains("Provider."));
        TestJars.plugin(folder.resolve("well.jar"), "\"Well\"", "", library("1"), _ -> true);

        CoordinatorLoader loader = CoordinatorLoader.find(folder);

        assertThat(loader.find("Well")).isPresent();
        assertThat(loader.broken()).hasSize(4);
        assertThat(loader.broken().get(0)).contains("half.jar is no readable jar");
        assertThat(loader.broken().get(1)).contains("library.jar has no META-INF/services/dev.agora.spi");
        assertThat(loader.broken().get(2)).contains("odd.jar failed", "org.example.Provider", "org/library/Library");
        assertThat(loader.broken().get(3)).contains("torn.jar", "org.example.Provider not found");
        loader.require("Torn");
        assertThatThrownBy(() -> loader.create("Torn", Map.of(), loan))
                .isInstanceOfSatisfying(
                        CoordinatorException.class,
                        fault -> assertThat(CoordinatorLoader.isFault(fault)).isTrue())
                .hasMessageContaining("torn.jar");
    }

    @Test
    void logsAJarThatIsLeftOutAlthoughNobodyAsksForItsType() throws IOException {
        Files.writeString(folder.resolve("half.jar"), "PK");

        try (LogLines log = new LogLines(CoordinatorLoader.class.getName())) {
            CoordinatorLoader.find(folder).warnOfBroken();

            assertThat(log.with("WARN", "half.jar is no readable jar")).hasSize(1);
        }
    }

    @Test
    void namesBothJarsOfOneType() throws IOException {
        TestJars.plugin(folder.resolve("hub-1.0.0.jar"), "\"Hub\"", "", library("1"), _ -> true);
        TestJars.plugin(folder.resolve("hub-1.1.0.jar"), "\"Hub\"", "", library("1"), _ -> true);

        assertThatThrownBy(() -> CoordinatorLoader.find(folder))
                .isInstanceOf(CoordinatorException.class)
                .hasMessageContainingAll("hub-1.0.0.jar and ", "hub-1.1.0.jar; remove one");
    }

    @Test
    void findsAProviderOfTheClassPath() throws IOException {
        Path jar = TestJars.plugin(folder.resolve("hub.jar"), "\"Hub\"", "", library("1"), _ -> true);
        try (URLClassLoader classes =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, getClass().getClassLoader())) {
            PluginJars jars = new PluginJars(classes).ofClassPath();

            assertThat(jars.broken()).isEmpty();
            assertThat(jars.found()).extracting(Plugin::type).contains("Hub");
        }
    }

    /** spi-1.1.jar was compiled against version 1.1 of the SPI from OldProvider.java, which lies beside it. */
    @Test
    void runsAJarThatWasCompiledAgainstAnEarlierSpi() throws Exception {
        URI old = Objects.requireNonNull(getClass().getResource("/plugins/spi-1.1.jar"))
                .toURI();
        Files.copy(Path.of(old), folder.resolve("old.jar"));
        CoordinatorLoader loader = CoordinatorLoader.find(folder);
        BlockingQueue<Payload> heard = new LinkedBlockingQueue<>();
        Payload payload = Payload.copyOf(new byte[] {1, 2, 3});

        assertThat(loader.broken()).isEmpty();
        try (Coordinator one = loader.create("Old", Map.of("list", "x"), loan);
                Coordinator two = loader.create("VeryOld", Map.of("list", "x"), loan)) {
            List.of(one, two).forEach(Coordinator::start);
            try (var _ = two.subscribe(heard::add)) {
                assertThat(one.publish(payload)).isCompleted();
                await().untilAsserted(() -> assertThat(heard).containsExactly(payload));
            }
            assertThat(one.health()).isInstanceOf(CoordinatorHealth.Up.class);
        }
    }

    @Test
    void namesTheJarOfAPluginThatBuildsOnTheSupportClasses() throws IOException {
        Path jar = TestJars.plugin(
                folder.resolve("hub.jar"),
                "\"Linked\"",
                "new org.library.Library();",
                library("1"),
                name -> !name.contains("library"));

        try (Coordinator made = CoordinatorLoader.find(folder).create("Linked", Map.of(), loan)) {
            assertThatThrownBy(made::start).hasMessageContaining("the plug-in " + jar + " failed when it was started");
        }
    }

    @Test
    void givesUpAStartThatNeverReturns() throws IOException {
        String hang = "while (!Thread.interrupted()) java.util.concurrent.locks.LockSupport.park();";
        Path jar = TestJars.plugin(folder.resolve("hub.jar"), "\"Hub\"", hang, library("1"), _ -> true);
        var made = (PluginCoordinator) CoordinatorLoader.find(folder).create("Hub", Map.of(), loan);

        assertThatThrownBy(() -> made.start(Duration.ofMillis(10)))
                .hasMessageContaining("the plug-in " + jar + " did not end its start");
    }

    @Test
    void refusesAnUnknownTypeBesideAPlainLibrary() throws IOException {
        TestJars.strange(folder.resolve("library.jar"));

        assertThatThrownBy(() -> CoordinatorLoader.find(folder).require("Typo"))
                .hasMessageContainingAll("'Typo'", "library.jar");
    }
}
