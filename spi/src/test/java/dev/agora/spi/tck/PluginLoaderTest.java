package dev.agora.spi.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.seeded.NeedyProvider;
import dev.agora.spi.CoordinatorProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a coordinator does not find in the kit's class loader. */
class PluginLoaderTest {
    private final CoordinatorProvider needy = new NeedyProvider();
    private final List<Path> classPath = new ArrayList<>(PluginLoader.classPath(getClass(), NeedyProvider.class));

    @Test
    void failsAProviderThatLinksToALibraryOfTests(@TempDir Path folder) throws IOException {
        Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve(CoordinatorProvider.class.getName()), NeedyProvider.class.getName());
        classPath.add(folder);

        try (PluginLoader classes = new PluginLoader(classPath)) {
            CoordinatorProvider copy = classes.reload(needy);

            assertThat(needy.type()).isEqualTo("Needy");
            assertThatThrownBy(copy::type)
                    .isInstanceOf(NoClassDefFoundError.class)
                    .hasMessageContaining("org/assertj");
        }
    }

    @Test
    void failsAProviderThatNoServiceFileNames() throws IOException {
        try (PluginLoader classes = new PluginLoader(classPath)) {
            assertThatThrownBy(() -> classes.reload(needy))
                    .hasMessageContaining("does not name dev.agora.seeded.NeedyProvider");
        }
    }

    @Test
    void hidesTheResourcesOfTheTest() throws IOException {
        String resource = "container-images.properties";
        try (PluginLoader classes = new PluginLoader(PluginLoader.classPath(getClass(), CoordinatorProvider.class))) {
            assertThat(getClass().getClassLoader().getResource(resource)).isNotNull();
            assertThat(classes.getResource(resource)).isNull();
        }
    }
}
