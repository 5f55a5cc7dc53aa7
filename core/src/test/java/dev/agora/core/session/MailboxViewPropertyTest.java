package dev.agora.core.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.MailboxChanges;
import dev.agora.core.mail.MailboxContent;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.MessageRow;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.PositionRange;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.RandomSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A client that believes what it is told ends with the mailbox as it is, whatever happened to it. */
final class MailboxViewPropertyTest {
    private final TreeMap<Long, MessageRow> mailbox = new TreeMap<>();
    private final TreeMap<Long, Long> gone = new TreeMap<>();
    private long nextUid = 1;
    private long position = 1;

    @Test
    void keepsTheClientsNumbersRightOverRandomChanges() {
        for (long seed = 0; seed < 200; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            change(random);
            MailboxView view = new MailboxView(content(), false);
            List<String> client =
                    new ArrayList<>(mailbox.values().stream().map(this::seen).toList());

            for (int step = 0; step < 30; step++) {
                change(random);
                boolean mayExpunge = random.below(3) > 0 || step == 29;
                boolean isComplete = false;
                while (!isComplete) {
                    MailboxChanges changes = changes(view, 1 + random.below(4));
                    believe(client, view.update(changes, mayExpunge), mayExpunge);
                    isComplete = changes.isComplete();
                }
                assertThat(client)
                        .as("seed %d step %d", seed, step)
                        .hasSize(view.uids().size());
                for (long uid = 1L + random.below(20);
                        uid <= nextUid;
                        uid += 1 + (long) random.below(3) * random.below(9)) {
                    assertThat(view.numberOf(new Uid(uid)))
                            .isEqualTo(view.uids().numberOf(new Uid(uid)));
                }
            }
            assertThat(client)
                    .as("seed %d", seed)
                    .isEqualTo(mailbox.values().stream().map(this::seen).toList());
        }
    }

    @Test
    void tellsNobodyOfWhatHeChangedHimself() {
        mailbox.put(1L, row(1, 0));
        MailboxView view = new MailboxView(content(), false);
        mailbox.put(1L, row(1, 1));
        view.know(List.of(new PositionRange(new Position(position), new Position(position))));

        assertThat(view.update(changes(view, 9), true).changed()).isEmpty();

        mailbox.put(1L, row(1, 2));
        assertThat(view.update(changes(view, 9), true).changed()).hasSize(1);
    }

    private void believe(List<String> client, MailboxUpdate update, boolean mayExpunge) {
        assertThat(mayExpunge || update.expunged().isEmpty()).isTrue();
        List<Uid> expunged = new ArrayList<>(update.expunged().toList());
        Collections.reverse(expunged);
        expunged.forEach(uid -> client.remove(update.numbered().numberOf(uid) - 1));
        // The client fetches what is new.
        update.arrived().toList().forEach(uid -> client.add(seen(Objects.requireNonNull(mailbox.get(uid.value())))));
        UidSet now = update.numbered().without(update.expunged()).or(update.arrived());
        update.changed().forEach(row -> client.set(now.numberOf(row.uid()) - 1, seen(row)));
    }

    private void change(RandomSource random) {
        for (int count = random.below(4); count > 0; count--) {
            mailbox.put(nextUid, row(nextUid, random.below(3)));
            nextUid++;
        }
        mailbox.keySet().removeIf(uid -> {
            boolean goes = random.below(6) == 0;
            if (goes) {
                gone.put(++position, uid);
            }
            return goes;
        });
        mailbox.replaceAll((uid, row) -> random.below(4) == 0 ? row(uid, random.below(3)) : row);
    }

    private String seen(MessageRow row) {
        return row.uid() + " " + row.flags();
    }

    private MailboxContent content() {
        return new MailboxContent(info(), new Position(position), uids(0), 0, new TreeSet<>());
    }

    private UidSet uids(long from) {
        return UidSet.of(
                mailbox.tailMap(from).keySet().stream().mapToLong(uid -> uid).toArray());
    }

    private MailboxInfo info() {
        return new MailboxInfo(
                new MailboxId(1),
                "INBOX",
                1,
                nextUid,
                new Position(position),
                Optional.empty(),
                false,
                mailbox.size(),
                0,
                0,
                0);
    }

    /** What the store would say, some changes at a time. */
    private MailboxChanges changes(MailboxView view, int most) {
        Position since = view.upTo();
        List<MessageRow> changed = mailbox.values().stream()
                .filter(row -> row.modSeq().isAfter(since))
                .sorted(Comparator.comparing(MessageRow::modSeq))
                .limit(most)
                .toList();
        boolean isComplete = changed.size() < most;
        return new MailboxChanges(
                info(),
                isComplete ? new Position(position) : changed.getLast().modSeq(),
                isComplete,
                uids(view.info().uidNext()),
                UidSet.of(gone.tailMap(since.value(), false).values().stream()
                        .mapToLong(uid -> uid)
                        .toArray()),
                changed,
                Collections.emptySortedSet());
    }

    private MessageRow row(long uid, int flag) {
        List<String> flags = List.of("\\Seen", "\\Deleted", "work").subList(0, flag);
        return new MessageRow(
                new Uid(uid),
                new EmailId(uid),
                new ThreadId(uid),
                new Position(++position),
                new TreeSet<>(flags),
                Instant.EPOCH,
                Instant.EPOCH,
                1,
                new MessageRow.Source(BlobId.of(new byte[BlobId.BYTES]), new byte[0]));
    }
}
