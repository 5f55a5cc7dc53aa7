package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminClient;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.bootstrap.backup.BackupLock;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.MessageRow;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.CommandLine;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.rocks.Damage;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.rocks.StoreCheck;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backup, restore and the removal of a peer, on a node whose disk has flipped a bit. */
class DamagedBackupIT {
    private static final String KEY = "a key that many nodes have";
    private static final String SOURCE = "--data.path=data/source";

    @TempDir
    private Path home = Path.of("");

    private final CommandLine command = new CommandLine();
    private BackupNode source;

    @BeforeEach
    void backUpThreeMessages() throws Exception {
        source = new BackupNode(home, "source", 1, KEY);
        source.mail.write(new Command.CreateAccount(BackupNode.ANN, "hash"));
        List.of("a", "b", "c").forEach(letter -> source.deliver(letter.repeat(10_000)));
        assertThat(run("backup", "former", SOURCE)).isZero();
    }

    @AfterEach
    void close() {
        source.close();
    }

    @Test
    void keepsTheFormerBackupAndRepairsFromIt() throws IOException {
        damage(".blob");

        assertThat(run("backup", "former", SOURCE)).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("the former backup may have them", "is as it was");
        assertThat(readAll())
                .filteredOn(MessageRead.Unavailable.class::isInstance)
                .hasSize(1);

        assertThat(run("restore", "former", SOURCE)).isZero();

        assertThat(command.out()).contains("1 of 1 damaged ones repaired");
        assertThat(readAll()).hasSize(3).hasOnlyElementsOfType(MessageRead.Found.class);
        assertThat(run("backup", "former", SOURCE)).isZero();
    }

    @Test
    void savesAndRestoresTheOtherMessages() throws Exception {
        damage(".blob");

        assertThat(run("backup", "new", SOURCE)).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("1 messages are lost or damaged");
        assertThat(run("backup", "new", SOURCE)).as("the next night").isEqualTo(ExitCode.FAILURE);

        try (BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            assertThat(run("restore", "new", "--data.path=data/target")).isEqualTo(ExitCode.FAILURE);
            assertThat(command.err()).contains("its bytes are lost or damaged");
            assertThat(target.messages()).hasSize(2);
        }
    }

    @Test
    void keepsNoCopyFromBeforeARepair() throws IOException {
        Map<BlobId, Optional<byte[]>> copies = new HashMap<>();
        blobs().forEach(blob -> copies.put(blob, source.mail.store.soundCopy(blob)));
        source.mail.store.takeCopiesFrom(blob -> copies.getOrDefault(blob, Optional.empty()));
        damage(".blob");

        assertThat(run("backup", "new", SOURCE)).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("run the backup again");
        assertThat(run("backup", "new", SOURCE)).isZero();
    }

    @Test
    void letsNoNodeLeaveBeforeItWasAskedForDamagedMessages() throws IOException {
        CompletableFuture<Optional<byte[]>> answer = new CompletableFuture<>();
        source.mail.store.takeCopiesFrom(_ -> answer.join());
        damage(".blob");

        try (StoreCheck check = StoreCheck.start(source.mail.store)) {
            assertThat(check.needOf(new NodeId(2))).isPresent();
            answer.complete(Optional.empty());

            await().atMost(Duration.ofSeconds(60))
                    .until(() -> check.needOf(new NodeId(2)).isEmpty());
            assertThat(source.mail.store.damagedMessages().unreadable()).isOne();
        }
    }

    @Test
    void letsNoNodeLeaveWhileATableIsDamaged() throws IOException {
        damage(".sst");
        assertThat(run("backup", "former", SOURCE)).isEqualTo(ExitCode.FAILURE); // Which meets the damage.

        try (StoreCheck check = StoreCheck.start(source.mail.store)) {
            assertThat(check.needOf(new NodeId(2)).orElse("")).contains("has a damaged store");
        }
    }

    @Test
    void copiesNoDamagedTable() throws IOException {
        damage(".sst");

        assertThat(run("backup", "former", SOURCE)).isEqualTo(ExitCode.FAILURE);

        assertThat(command.err()).contains("it is damaged", "is as it was");
    }

    @Test
    void warnsAtOnceOfABackupThatMayNotFit() throws IOException {
        assertThat(run("restore", "former", SOURCE)).isZero();
        assertThat(command.err()).doesNotContain("may need");
        List<Path> files = DurableFiles.entries(home.resolve("former/state-1"));
        Files.delete(home.resolve("former/state-1/CURRENT")); // The restore ends here, and never reads the last one.
        try (RandomAccessFile sparse = new RandomAccessFile(files.getLast().toFile(), "rw")) {
            sparse.setLength(home.toFile().getTotalSpace());
        }

        assertThat(run("restore", "former", SOURCE)).isEqualTo(ExitCode.FAILURE);

        assertThat(command.err()).contains("warning: this restore may need", "make room there now");
    }

    @Test
    void keepsNoCopyFromBeforeASnapshotReplacedTheDamage() throws Exception {
        RocksStore store = source.mail.store;
        Path sound = home.resolve("sound");
        store.checkpoint(sound);
        for (Path link : DurableFiles.entries(sound)) {
            Files.move(Files.copy(link, home.resolve("unlinked")), link, StandardCopyOption.REPLACE_EXISTING);
        }
        damage(".blob");
        BackupCheck check = new BackupCheck(store);
        store.copyTo(home.resolve("copy"));
        check.add(Damage.largest(home.resolve("copy"), ".blob"));

        assertThat(store.install(sound)).isTrue();

        assertThatThrownBy(check::lacksMessages).hasMessageContaining("run the backup again");
    }

    @Test
    void savesNoDamagedManifest() throws Exception {
        Damage.flip(Damage.manifest(home.resolve("data/source")), 100);

        assertThat(run("backup", "former", SOURCE)).isZero();

        try (BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            assertThat(run("restore", "former", "--data.path=data/target"))
                    .as(command::err)
                    .isZero();
            assertThat(target.messages()).hasSize(3);
        }
    }

    @Test
    void repairsLostAndDamagedLargeMessages() throws IOException {
        source.deliver("y".repeat(100_000));
        backUpALargeMessage();
        Files.delete(Damage.largest(home.resolve("data/source/blobs"), ""));
        Damage.flip(Damage.largest(home.resolve("data/source/blobs"), ""), 100);

        assertThat(run("restore", "former", SOURCE)).isZero();

        assertThat(command.out()).contains("2 of 2 damaged ones repaired");
        assertThat(readAll()).hasSize(5).allMatch(read -> read.intact().found().isPresent());
    }

    @Test
    void failsWhenTheBackupCannotRepair() throws IOException {
        Damage.flip(backUpALargeMessage(), 100);
        Files.delete(Damage.largest(home.resolve("data/source/blobs"), ""));

        assertThat(run("restore", "former", SOURCE)).isEqualTo(ExitCode.FAILURE);

        assertThat(command.err()).contains("1 damaged messages", "no sound copy");
    }

    /** Each read of a directory fails, as that of a bad sector does. */
    @Test
    void restoresAroundABadSector() throws Exception {
        Path large = backUpALargeMessage();
        Files.delete(large);
        Files.createDirectory(large);

        try (BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            assertThat(run("restore", "former", "--data.path=data/target")).isEqualTo(ExitCode.FAILURE);
            assertThat(target.messages()).hasSize(3);
        }
    }

    @Test
    void restoresWithoutTheWriteAheadLog() throws Exception {
        Files.delete(Damage.largest(home.resolve("former"), ".log"));

        try (BackupNode target = new BackupNode(home, "target", 2, KEY)) {
            assertThat(run("restore", "former", "--data.path=data/target"))
                    .as(command::err)
                    .isZero();
            assertThat(command.err()).contains(".log is missing");
            assertThat(target.messages()).hasSize(3);
        }
    }

    @Test
    void noticesALineThatTheListHasLost() throws IOException {
        Path list = home.resolve("former/SHA256SUMS");
        Files.writeString(list, Files.readString(list).replaceFirst(".*\\.sst\n", ""));

        assertThat(run("backup", "verify", "former")).isEqualTo(ExitCode.FAILURE);
        assertThat(command.err()).contains("SHA256SUMS is damaged");
    }

    @Test
    void replacesNoBackupThatIsBeingRead() throws IOException {
        try (var _ = BackupLock.forReading(home.resolve("former"))) {
            assertThat(run("backup", "former", SOURCE)).isEqualTo(ExitCode.FAILURE);
            assertThat(command.err()).contains("is being verified or restored");
        }
    }

    @Test
    void backsUpWhileACopyByHardLinksIsRead() throws IOException {
        Path copy = Files.createDirectory(home.resolve("copy"));
        Files.createLink(copy.resolve("backup.lock"), home.resolve("former/backup.lock"));

        try (var _ = BackupLock.forReading(copy)) {
            assertThat(run("backup", "former", SOURCE)).isZero();
        }
    }

    @Test
    void letsGoOfACommandThatHangs() throws Exception {
        Path data = home.resolve("data/brief");
        try (var _ = new BackupNode(home, "brief", 2, KEY, Duration.ofMillis(100));
                PartChannel hung = new AdminClient(data, Duration.ofSeconds(60))
                        .transfer("x:Backup/create", JsonNodeFactory.instance.objectNode())) {
            assertThat(hung.require().has("entry")).isTrue();

            await().atMost(Duration.ofSeconds(60)).until(() -> !Files.exists(data.resolve("backup.tmp")));
        }
    }

    /** Returns its file in the backup. */
    private Path backUpALargeMessage() throws IOException {
        source.deliver("x".repeat(200_000));
        assertThat(run("backup", "former", SOURCE)).isZero();
        return Damage.largest(home.resolve("former/blobs"), "");
    }

    private void damage(String kind) throws IOException {
        Damage.flip(Damage.largest(home.resolve("data/source"), kind), 100);
    }

    private List<BlobId> blobs() {
        AccountId ann = source.account().id();
        return source.mail.store.read(reads -> reads.messages(ann).from(new EmailId(1), 10)).stream()
                .map(email -> email.content().blob())
                .toList();
    }

    private List<MessageRead> readAll() {
        return blobs().stream()
                .map(blob -> source.mail.bodies.read(new MessageRow.Source(blob, new byte[0])))
                .toList();
    }

    private int run(String... arguments) {
        return command.run(home, arguments);
    }
}
