package dev.agora.spi.tck;

import dev.agora.spi.CoordinatorProvider;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * Loads a coordinator as a node loads a jar of {@code plugins/}: all its classes anew, and of the process only the JDK, the SPI, SLF4J and JSpecify. The
 * libraries that only tests have are hidden, even where the class path holds them.
 */
final class PluginLoader extends URLClassLoader {
    private static final List<String> LENT = List.of("dev.agora.spi.", "org.slf4j.", "org.jspecify.");
    private static final List<String> HIDDEN = List.of(
            "org.junit.",
            "org.assertj.",
            "org.awaitility.",
            "org.testcontainers.",
            "ch.qos.logback.",
            "dev.agora.core.");

    PluginLoader(List<Path> classPath) throws MalformedURLException {
        super("plug-in", urls(classPath), getPlatformClassLoader());
    }

    /** The class path of this process without the test's own classes and resources, unless the provider is among them. */
    static List<Path> classPath(Class<?> test, Class<?> provider) {
        Path own = origin(test);
        boolean isNeeded = own.equals(origin(provider));
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .filter(entry -> isNeeded || !entry.equals(own))
                .toList();
    }

    /** The provider of the same class, found by the service file. The kit's own providers are in a package of the SPI and stay as they are. */
    CoordinatorProvider reload(CoordinatorProvider provider) {
        String name = provider.getClass().getName();
        if (isIn(LENT, name)) {
            return provider;
        }
        return ServiceLoader.load(CoordinatorProvider.class, this).stream()
                .filter(found -> found.type().getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "META-INF/services/" + CoordinatorProvider.class.getName() + " does not name " + name))
                .get();
    }

    /** Runs work with this as the thread's context class loader, as a node calls a plug-in. */
    void run(Runnable work) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(this);
        try {
            work.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (isIn(HIDDEN, name)) {
            throw new ClassNotFoundException(name + " is on the class path of tests only");
        }
        return isIn(LENT, name) ? PluginLoader.class.getClassLoader().loadClass(name) : super.loadClass(name, resolve);
    }

    private static boolean isIn(List<String> packages, String name) {
        return packages.stream().anyMatch(name::startsWith);
    }

    private static Path origin(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static URL[] urls(List<Path> classPath) throws MalformedURLException {
        List<URL> urls = new ArrayList<>();
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }
}
