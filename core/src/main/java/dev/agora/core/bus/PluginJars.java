package dev.agora.core.bus;

import dev.agora.core.runtime.Causes;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorProvider;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.jar.JarFile;

/** Loads each plug-in jar with its own class loader, and lists the jars that cannot be used. Confined to one thread. */
final class PluginJars {
    private static final int MAX_BROKEN = 100;
    private static final String SERVICE = "META-INF/services/" + CoordinatorProvider.class.getName();

    private final ClassLoader node;
    private final List<Plugin> found = new ArrayList<>();
    private final List<String> broken = new ArrayList<>();

    private int libraries;

    PluginJars(ClassLoader node) {
        this.node = node;
    }

    List<Plugin> found() {
        return found;
    }

    /** What cannot be used: the jar or class, with why. */
    List<String> broken() {
        return broken;
    }

    /** Whether a jar that cannot be used may hold a coordinator. A plain library holds none. */
    boolean mayHideType() {
        return broken.size() > libraries;
    }

    /** Takes providers that are there already. */
    PluginJars of(List<CoordinatorProvider> providers) {
        providers.forEach(this::take);
        return this;
    }

    /** Takes the providers that the node's own class path names. */
    PluginJars ofClassPath() {
        load(node, "the class path");
        return this;
    }

    /** Takes the jars of a folder, which need not be there. */
    PluginJars in(Path folder) {
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "*.jar")) {
                List<Path> sorted = new ArrayList<>();
                jars.forEach(sorted::add);
                sorted.stream().sorted().forEach(this::open);
            } catch (IOException unreadable) {
                broken.add("the folder " + folder + " cannot be read: " + unreadable);
            }
        }
        return this;
    }

    private void open(Path jar) {
        try (JarFile opened = new JarFile(jar.toFile())) {
            if (opened.getEntry(SERVICE) == null) {
                libraries++;
                broken.add(
                        jar + " has no " + SERVICE
                                + ", which names a coordinator's provider; libraries belong into the jar of the coordinator that uses them");
            } else {
                load(new PluginClassLoader(jar, node), jar.toString());
            }
        } catch (IOException unreadable) {
            broken.add(jar + " is no readable jar (" + Causes.words(unreadable) + "); copy it there again");
        }
    }

    /** A provider's static fields may call its libraries, which look for classes as they do within {@link PluginCalls}. */
    private void load(ClassLoader classes, String origin) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(classes);
        try {
            takeAll(classes, origin);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private void takeAll(ClassLoader classes, String origin) {
        Iterator<CoordinatorProvider> providers =
                ServiceLoader.load(CoordinatorProvider.class, classes).iterator();
        boolean more = true;
        while (more && broken.size() < MAX_BROKEN) {
            try {
                more = providers.hasNext();
                if (more) {
                    take(providers.next());
                }
            } catch (ServiceConfigurationError | LinkageError failure) {
                Throwable cause = failure.getCause();
                broken.add(origin + ": " + failure.getMessage()
                        + (cause == null ? "" : ": " + cause)
                        + "; put a complete jar in its place");
            } catch (SecurityException refused) {
                broken.add(origin + " is refused by Java (" + refused.getMessage()
                        + "); if it was merged from signed jars, leave out their META-INF/*.SF, *.RSA, *.DSA and *.EC");
                return; // The same would come again.
            }
        }
    }

    private void take(CoordinatorProvider provider) {
        try {
            found.add(Plugin.of(provider));
        } catch (CoordinatorException failure) {
            broken.add(failure.getMessage());
        }
    }
}
