package dev.agora.core.store.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of blobs: whole or not there, removed when nobody names or pins them. */
class BlobFilesTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    Path root;

    private final AtomicLong now = new AtomicLong();
    private BlobFiles files;

    @BeforeEach
    void open() throws IOException {
        files = BlobFiles.open(root, now::get);
    }

    @Test
    void findsWhatWasPlacedUnderItsDigestAlone() throws IOException {
        BlobId blob = place("hello");

        assertThat(files.has(blob, 5)).isTrue();
        assertThat(root.resolve(blob.toString().substring(0, 2))
                        .resolve(blob.toString().substring(2)))
                .hasContent("hello");
        assertThat(files.has(BlobId.of(new byte[BlobId.BYTES]), 5)).isFalse();
    }

    @Test
    void leavesAFileThatIsStillBeingCopiedAndFindsItOnceItIsWhole() throws IOException {
        BlobId blob = place("hello");
        Files.writeString(files.path(blob), "hell");
        assertThat(files.has(blob, 5)).isFalse();

        Files.writeString(files.path(blob), "o", StandardOpenOption.APPEND);

        assertThat(files.has(blob, 5)).isTrue();
    }

    @Test
    void dropsTheLeastRecentlyUsedCopyOfAFrontEnd() throws IOException {
        CachedFiles cached = new CachedFiles(files, CachedFiles.FEWEST + 1);
        List<BlobId> blobs = new ArrayList<>();
        for (int number = 0; number <= CachedFiles.FEWEST; number++) {
            blobs.add(place("" + number));
            cached.use(blobs.getLast(), 1);
        }
        cached.use(blobs.getFirst(), 1);

        cached.use(place("x"), 1);

        assertThat(blobs).filteredOn(blob -> !files.has(blob, 1)).containsExactly(blobs.get(1));
    }

    @Test
    void sweepsNothingEarlyAndThenWhatIsNeitherNamedNorPinned() throws IOException {
        BlobId named = place("named");
        BlobId unnamed = place("unnamed");
        BlobId found = place("found again");
        Set<BlobId> names = new HashSet<>(Set.of(named));

        now.addAndGet(HOUR.toNanos() - 1);
        assertThat(files.sweep(HOUR, 100, names::contains)).isZero();
        assertThat(files.pin(found, 11)).isTrue();
        now.addAndGet(HOUR.toNanos() / 2);

        assertThat(files.sweep(HOUR, 100, names::contains)).isOne();
        assertThat(files.has(named, 5)).isTrue();
        assertThat(files.has(unnamed, 7)).isFalse();
        assertThat(files.has(found, 11)).isTrue();
    }

    @Test
    void countsTheAgeOfWhatItFindsFromTheStart() throws IOException {
        BlobId blob = place("old");
        now.addAndGet(10 * HOUR.toNanos());
        files = BlobFiles.open(root, now::get);
        now.addAndGet(HOUR.toNanos() / 2);

        assertThat(files.sweep(HOUR, 100, any -> false)).isZero();
        now.addAndGet(HOUR.toNanos());

        assertThat(files.sweep(HOUR, 100, any -> false)).isOne();
        assertThat(files.has(blob, 3)).isFalse();
    }

    @Test
    void forgetsUnfinishedUploadsAtTheStart() throws IOException {
        Path unfinished = files.incoming(BlobId.of(new byte[BlobId.BYTES]), new NodeId(2));
        Files.writeString(unfinished, "half");

        BlobFiles.open(root, now::get);

        assertThat(unfinished).doesNotExist();
    }

    @Test
    void sweepsUploadsThatStandStillWhateverTheirDatesSay() throws IOException {
        Path abandoned = Files.writeString(files.newTemporary(), "half");
        Files.setLastModifiedTime(abandoned, FileTime.from(Instant.parse("2100-01-01T00:00:00Z")));
        Path growing = Files.writeString(files.newTemporary(), "a");
        now.addAndGet(2 * HOUR.toNanos());
        assertThat(files.sweep(HOUR, 100, _ -> false)).isZero();

        Files.writeString(growing, "ab");
        now.addAndGet(2 * HOUR.toNanos());

        assertThat(files.sweep(HOUR, 100, _ -> false)).isOne();
        assertThat(growing).exists();
    }

    @Test
    void dropsAFileWhoseSyncHasFailed() throws IOException {
        Path unsyncable = Files.createSymbolicLink(files.newTemporary(), Path.of("/dev/null"));

        assertThatThrownBy(() -> files.place(unsyncable, BlobId.of(new byte[BlobId.BYTES])))
                .isInstanceOf(IOException.class);

        assertThat(unsyncable).doesNotExist();
    }

    @Test
    void goesOnWhereTheLastSweepStopped() throws IOException {
        List<BlobId> blobs = List.of(place("a"), place("b"), place("c"));
        now.addAndGet(2 * HOUR.toNanos());
        Set<BlobId> seen = new HashSet<>();

        for (int round = 1; round <= blobs.size(); round++) {
            assertThat(files.sweep(HOUR, 1, seen::add)).isZero();
            assertThat(seen).hasSize(round);
        }
    }

    @Test
    void sweepsUploadsThoughABlobCannotBeRemoved() throws IOException {
        Files.createDirectories(files.path(BlobId.of(new byte[BlobId.BYTES])).resolve("in the way"));
        Path abandoned = Files.writeString(files.newTemporary(), "half");

        for (int round = 0; round < 2; round++) {
            now.addAndGet(2 * HOUR.toNanos());
            assertThatThrownBy(() -> files.sweep(HOUR, 100, _ -> false)).hasMessageContaining("cannot be removed");
        }

        assertThat(abandoned).doesNotExist();
    }

    @Test
    void mapsAFileOnceForAllReaders() throws IOException {
        BlobId blob = place("hello");

        List<ByteBuffer> readers = List.of(files.map(blob, 5), files.map(blob, 5));

        assertThat(Files.readString(Path.of("/proc/self/maps")))
                .containsOnlyOnce(files.path(blob).toRealPath().toString());
        assertThat(readers).allMatch(bytes -> bytes.get() == 'h');
    }

    @Test
    void mapsAMendedFileAnew() throws IOException {
        BlobId blob = place("hello");
        Files.writeString(files.path(blob), "jello");
        ByteBuffer damaged = files.map(blob, 5);

        ByteBuffer mended = files.map(place("hello"), 5);

        assertThat(List.of((char) damaged.get(), (char) mended.get())).containsExactly('j', 'h');
    }

    private BlobId place(String text) throws IOException {
        Path file = files.newTemporary();
        Files.writeString(file, text);
        BlobId blob = BlobFiles.digest(file);
        files.place(file, blob);
        return blob;
    }
}
