package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What an operator reads on a machine for which there is no native library of RocksDB. */
class RocksLibraryTest {
    @Test
    void namesPlatformAndRemedyWhenTheLibraryCannotBeLoaded() throws ReflectiveOperationException {
        Method load =
                new WithoutLibrary().loadClass(RocksLibrary.class.getName()).getDeclaredMethod("load");
        load.setAccessible(true);

        assertThatThrownBy(() -> load.invoke(null))
                .cause()
                .matches(failure -> failure.getClass().getName().equals(StoreException.class.getName()))
                .hasMessageContainingAll(
                        "RocksDB's library cannot be loaded from " + System.getProperty("java.library.path"),
                        System.getProperty("os.arch"),
                        "librocksdbjni",
                        "Linux with glibc",
                        "noexec");
    }

    /** Defines RocksDB's classes and this package anew, since other tests have loaded the library, and finds no library in their jar. */
    private static final class WithoutLibrary extends ClassLoader {
        WithoutLibrary() {
            super(RocksLibraryTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.rocksdb.") && !name.startsWith(RocksLibrary.class.getPackageName())) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream file = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = file.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException unreadable) {
                throw new ClassNotFoundException(name, unreadable);
            }
        }

        @Override
        public @Nullable InputStream getResourceAsStream(String name) {
            return null;
        }
    }
}
