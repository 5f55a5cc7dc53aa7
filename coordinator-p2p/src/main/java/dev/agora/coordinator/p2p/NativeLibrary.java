package dev.agora.coordinator.p2p;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the native library: the file named by the system property {@value #PROPERTY}, else the one that this jar carries for the
 * platform.
 */
final class NativeLibrary {
    /** Names a library file instead of the one in the jar; a start option only. */
    static final String PROPERTY = "agora.zenoh.library";

    private static @Nullable ZenohLibrary loaded; // guarded by this class

    private NativeLibrary() {}

    /** The library, loaded at the first call; a failure, of kind CONFIG, is tried again at the next. */
    static synchronized ZenohLibrary load() {
        if (loaded == null) {
            String named = System.getProperty(PROPERTY);
            loaded = named == null
                    ? carried(resource(), System.getProperty("java.library.path", ""))
                    : bind(Path.of(named).toAbsolutePath());
        }
        return loaded;
    }

    /** Loads the library that the jar carries. The system loads files only, so a copy in one of {@code folders} is taken; Agora's archive has one. */
    static ZenohLibrary carried(String resource, String folders) {
        URL library = NativeLibrary.class.getResource(resource);
        if (library == null) {
            throw failure("this version carries no library for it", null);
        }
        try {
            for (String folder : folders.split(File.pathSeparator, -1)) {
                Path copy = Path.of(folder).resolve(Path.of(resource).getFileName());
                // The jar may have been replaced by a newer one.
                if (copy.isAbsolute()
                        && Files.isReadable(copy)
                        && checksum(copy.toUri().toURL()) == checksum(library)) {
                    return bind(copy);
                }
            }
            return extracted(library);
        } catch (IOException e) {
            throw failure("the library could not be extracted: " + e, e);
        }
    }

    private static long checksum(URL file) throws IOException {
        if (file.openConnection() instanceof JarURLConnection jar) {
            return jar.getJarEntry().getCrc();
        }
        try (CheckedInputStream bytes = new CheckedInputStream(file.openStream(), new CRC32())) {
            bytes.transferTo(OutputStream.nullOutputStream());
            return bytes.getChecksum().getValue();
        }
    }

    /** Uses a file that this user alone may read and write, and that is gone once it is loaded: nobody can put code there that a later start would load. */
    private static ZenohLibrary extracted(URL library) throws IOException {
        Path file = Files.createTempFile("agora-zenoh", null);
        try {
            try (InputStream source = library.openStream();
                    OutputStream target = Files.newOutputStream(file)) {
                source.transferTo(target);
            }
            return bind(file);
        } finally {
            Files.delete(file);
        }
    }

    /** Loads {@code file} and binds its functions. */
    static ZenohLibrary bind(Path file) {
        if (!Files.isRegularFile(file)) {
            throw failure("the file " + file + ", named by the property " + PROPERTY + ", does not exist", null);
        }
        try {
            return new ZenohNative(file);
        } catch (IllegalArgumentException | IllegalCallerException | UnsatisfiedLinkError e) {
            String needs = " could not be loaded (it needs glibc 2.34, libgcc_s and a folder without noexec): ";
            throw failure("the library " + file + needs + e.getMessage(), e);
        }
    }

    /** The path of this platform's library in the jar. */
    static String resource() {
        String file = platform().startsWith("macos") ? "libagora_zenoh.dylib" : "libagora_zenoh.so";
        return "/META-INF/native/" + platform() + "/" + file;
    }

    /** Such as {@code linux-x86_64}. */
    static String platform() {
        String os = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        String arch = System.getProperty("os.arch").toLowerCase(Locale.ROOT);
        return (os.startsWith("mac") ? "macos" : os.startsWith("windows") ? "windows" : os) + "-"
                + (arch.equals("amd64") ? "x86_64" : arch);
    }

    private static CoordinatorException failure(String what, @Nullable Throwable cause) {
        return new CoordinatorException(
                Kind.CONFIG,
                "NATIVE_LIBRARY",
                "Zenoh cannot run on the platform " + platform() + ": " + what + ". Libraries are carried for"
                        + " linux-x86_64; build another with coordinator-p2p/src/main/rust/build and name it by"
                        + " -D" + PROPERTY
                        + "=FILE, allow native access (--enable-native-access=ALL-UNNAMED), or choose"
                        + " another coordinator",
                cause);
    }
}
