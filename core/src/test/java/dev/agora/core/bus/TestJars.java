package dev.agora.core.bus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.CoordinatorProvider;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import javax.tools.ToolProvider;

/** Compiles plug-ins and puts them into jars. */
final class TestJars {
    private TestJars() {}

    /**
     * A jar with the provider {@code org.example.Provider}.
     *
     * @param type what its type() returns, as an expression; the type Linked makes a LinkedCoordinator
     * @param start what its coordinators do when they are started, as statements
     * @param library source of the class {@code org.library.Library}
     * @param packed which entries come into the jar
     */
    static Path plugin(Path jar, String type, String start, String library, Predicate<String> packed)
            throws IOException {
        Path work = Files.createTempDirectory(jar.getParent(), "classes");
        Path provider = Files.writeString(work.resolve("Provider.java"), """
                package org.example;
                import dev.agora.spi.*;
                import dev.agora.spi.support.LinkedCoordinator;
                public class Provider implements CoordinatorProvider {
                    static final ClassLoader CONTEXT = Thread.currentThread().getContextClassLoader();
                    public String type() { return %s; }
                    public SpiVersion spiVersion() { return new SpiVersion(1, 0); }
                    public java.util.List<PropertySpec> properties() { return java.util.List.of(); }
                    public Coordinator create(CoordinatorContext context) {
                        Made made = new Made();
                        return !type().equals("Linked") ? made : new LinkedCoordinator(context, "Hub", made.capabilities(),
                                new LinkedCoordinator.Bounds(256, 64), (_, _) -> { made.start(); return null; });
                    }
                }
                class Made implements Coordinator {
                    public void start() { %s }
                    public java.util.concurrent.CompletionStage<Void> publish(Payload payload) { return null; }
                    public Subscription subscribe(MessageHandler handler) { throw new StackOverflowError(); }
                    public CoordinatorCapabilities capabilities() {
                        return new CoordinatorCapabilities(CoordinatorCapabilities.Delivery.AT_MOST_ONCE,
                                CoordinatorCapabilities.Ordering.NONE, false, false, 1);
                    }
                    public CoordinatorHealth health() { throw new AssertionError(org.library.Library.VERSION); }
                    public void close() { Made.<RuntimeException>sneak(new java.io.IOException("not closed")); }
                    static <T extends Throwable> void sneak(Throwable any) throws T { throw (T) any; }
                }
                """.formatted(type, start));
        Path used = Files.writeString(work.resolve("Library.java"), library);
        int result = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        OutputStream.nullOutputStream(),
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path") + File.pathSeparator + classPathOfSpi(),
                        "-d",
                        work.toString(),
                        provider.toString(),
                        used.toString());
        assertThat(result).as("the compiler's answer").isZero();
        Path service = work.resolve("META-INF/services/" + CoordinatorProvider.class.getName());
        Files.createDirectories(service.getParent());
        Files.writeString(service, "org.example.Provider\n");
        return pack(jar, work, packed);
    }

    /** A library of that version. */
    static String library(String version) {
        return "package org.library; public class Library { public static final String VERSION = new String(\""
                + version + "\"); }";
    }

    private static String classPathOfSpi() {
        return new PluginCalls(CoordinatorProvider.class).jar();
    }

    private static Path pack(Path jar, Path work, Predicate<String> packed) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                Stream<Path> files = Files.walk(work)) {
            List<Path> entries = files.filter(Files::isRegularFile).toList();
            for (Path file : entries) {
                String name = work.relativize(file).toString();
                if (!name.endsWith(".java") && packed.test(name)) {
                    out.putNextEntry(new ZipEntry(name));
                    out.write(Files.readAllBytes(file));
                    out.closeEntry();
                }
            }
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
        return jar;
    }

    /** A jar whose provider Java refuses to load, with the same exception as for a signature that does not fit. */
    static void forbidden(Path jar) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("META-INF/services/" + CoordinatorProvider.class.getName()));
            out.write("java.example.Provider\n".getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry("java/example/Provider.class"));
        }
    }

    /** A jar with one empty class. */
    static Path withClass(Path jar, String name) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry(name.replace('.', '/') + ".class"));
            out.write(ClassFile.of().build(ClassDesc.of(name), _ -> {}));
        }
        return jar;
    }

    /** A jar with one entry that says something. */
    static void strange(Path jar) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("read.me"));
            out.write("a library".getBytes(StandardCharsets.UTF_8));
        }
    }
}
