package dev.agora.core.mail.importing;

import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.BlockChange;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Imports the blocked addresses of an unused data directory, for {@link DirectoryImport}. Blocks its thread. */
record BlockImport(MessageImport.Target cluster, Progress progress) {
    /** @param isOwn whether the source is of this cluster, which may have lifted its blocks since */
    void run(Store source, boolean isOwn) throws IOException {
        List<BlockChange> all = source.read(MailReads::blocks);
        List<BlockChange> taken = isOwn ? news(all) : all;
        try (SideBySide steps = new SideBySide()) {
            for (BlockChange block : taken) {
                steps.add(() -> Appends.write(cluster.writer(), new Command.ChangeBlock(block)));
            }
        }
    }

    /** The changes that are known to be later than all that the cluster has said of their ranges. */
    private List<BlockChange> news(List<BlockChange> changes) {
        Map<String, BlockChange> known = cluster.store().read(MailReads::blocks).stream()
                .collect(Collectors.toMap(BlockChange::range, row -> row));
        // Read after the rows, so that it is no earlier than the removal of any.
        Instant now = cluster.store().read(MailReads::time);
        List<BlockChange> news = new ArrayList<>();
        for (BlockChange change : changes) {
            BlockChange row = known.get(change.range());
            if (row == null ? change.saidAt().isAfter(now.minus(BlockChange.KEPT)) : change.isAfter(row)) {
                news.add(change);
            } else if (row == null && change.isInForce(now)) {
                progress.leftOut(
                        "the block of " + change.range(),
                        "it is older than a week, and the cluster may have lifted it since; 'agora address block' makes it anew");
            }
        }
        return news;
    }
}
