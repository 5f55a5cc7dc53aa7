package dev.agora.core.certificate;

import dev.agora.core.config.EditedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A certificate in two files that may be replaced at any time: taken again when the text of one has changed. A pair that does not fit, as
 * between the two writes of a renewal, is tried again with each look. Confined to its owner.
 */
public final class WatchedFiles {
    private final Path chain;
    private final Path key;
    private @Nullable List<String> seen;

    /** Watches these two. */
    public WatchedFiles(Path chain, Path key) {
        this.chain = chain;
        this.key = key;
    }

    /**
     * What the files hold, when they changed since it was taken last.
     *
     * @param check throws {@link IllegalArgumentException} for a pair that is not to be taken now
     * @throws IOException when they cannot be read
     * @throws IllegalArgumentException when they do not make a pair, or the check refuses it
     */
    public Optional<KeyedChain> changed(Consumer<KeyedChain> check) throws IOException {
        List<String> now = List.of(EditedFile.read(chain), EditedFile.read(key));
        if (now.equals(seen)) {
            return Optional.empty();
        }
        KeyedChain read = KeyedChain.of(now.getFirst(), now.getLast());
        check.accept(read);
        seen = now;
        return Optional.of(read);
    }
}
