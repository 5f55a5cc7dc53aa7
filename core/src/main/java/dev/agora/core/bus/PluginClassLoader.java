package dev.agora.core.bus;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/**
 * Loads the classes of one plug-in from its jar and from the JDK. Of the node's classes the plug-in sees only the SPI,
 * SLF4J and JSpecify. So it may bring any version of any other library, even one that the node or another plug-in uses
 * too.
 */
final class PluginClassLoader extends URLClassLoader {
    private static final List<String> LENT = List.of("dev.agora.spi.", "org.slf4j.", "org.jspecify.");

    static {
        registerAsParallelCapable();
    }

    private final Path jar;
    private final ClassLoader node;

    PluginClassLoader(Path jar, ClassLoader node) throws MalformedURLException {
        super(String.valueOf(jar.getFileName()), new URL[] {jar.toUri().toURL()}, getPlatformClassLoader());
        this.jar = jar;
        this.node = node;
    }

    Path jar() {
        return jar;
    }

    /** Whether there is a class of that name, with slashes; it is not loaded. */
    boolean has(String name) {
        return getResource(name + ".class") != null || isLent(name.replace('/', '.'));
    }

    /** Other libraries use SLF4J's packages too, such as slf4j-ext. What the node lacks comes from the jar. */
    private boolean isLent(String name) {
        return LENT.stream().anyMatch(name::startsWith) && node.getResource(name.replace('.', '/') + ".class") != null;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return isLent(name) ? node.loadClass(name) : super.loadClass(name, resolve);
    }
}
