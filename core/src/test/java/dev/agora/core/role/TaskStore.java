package dev.agora.core.role;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.NoOtherNodes;
import dev.agora.core.store.SingleNodeLog;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.write.OperationWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The store of one node with two accounts, on which tests run tasks at a time of their choice. */
final class TaskStore implements AutoCloseable {
    static final AccountId ANN = new AccountId(1);
    static final AccountId BOB = new AccountId(2);

    final RocksStore rows;
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochSecond(1_700_000_000));
    private final OperationWriter writer;

    TaskStore(Path folder) {
        rows = RocksStore.open(folder, (account, types, position) -> {});
        writer = new OperationWriter(
                new SingleNodeLog(rows),
                new NoOtherNodes(),
                new NodeId(1),
                rows,
                new OperationWriter.Times(Duration.ofSeconds(30), Duration.ofSeconds(30)),
                new Sources(now::get, Ticker.system(), RandomSource.secure()));
        write(new Command.CreateAccount("ann@example.org", "hash"));
        write(new Command.CreateAccount("bob@example.org", "hash"));
    }

    void write(Command command) {
        assertThat(writer.write(command)).isInstanceOf(CommitOutcome.Committed.class);
    }

    /** One message of one octet for Ann. */
    void deliver() {
        var target = new Command.Deliver.Target(ANN, "", Optional.empty(), new byte[] {'x'}, new byte[0]);
        NewMessage message =
                new NewMessage(new Body.Inline(BlobId.of(new byte[32]), new byte[] {1}), new byte[0], List.of());
        write(new Command.Deliver(message, List.of(target)));
    }

    void later(Duration time) {
        now.updateAndGet(before -> before.plus(time));
    }

    String run(Task task) throws Exception {
        write(new Command.Purge(Duration.ofHours(1).toMillis())); // The leader does so all the time.
        return task.work().run(new Tenure(writer, command -> command));
    }

    @Override
    public void close() {
        writer.close();
        rows.close();
    }
}
