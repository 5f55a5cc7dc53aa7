package dev.agora.core.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.store.remote.StoreUnreachableException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Positions from two feeds: the first wins, listeners hear once the store has them. */
class PositionNotifierTest {
    private static final AccountId ACCOUNT = new AccountId(7);
    private static final Set<ChangeType> EMAIL = EnumSet.of(ChangeType.EMAIL);

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final FakeStore store = new FakeStore();
    private final PositionNotifier notifier = new PositionNotifier(store, tasks::add);
    private final List<String> told = new ArrayList<>();

    @Test
    void tellsOnceWhicheverFeedComesFirst() {
        store.apply(20);
        listen();

        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.BUS);
        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.LOG);
        run();
        notifier.advance(ACCOUNT, EMAIL, new Position(9), Feed.LOG);
        run();

        assertThat(told).containsExactly("[EMAIL]@10");
        assertThat(notifier.counts()).isEqualTo(new PositionNotifier.FeedCounts(0, 1, 2, 0));
    }

    @Test
    void waitsUntilTheLocalStoreHasApplied() {
        listen();

        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.BUS);
        run();
        assertThat(told).isEmpty();
        store.apply(10);
        run();

        assertThat(told).containsExactly("[EMAIL]@10");
    }

    @Test
    void waitsOnceForClientsThatComeAndGoWhileTheStoreLags() {
        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.BUS);
        for (int visit = 0; visit < 100; visit++) {
            notifier.listen(ACCOUNT, (_, _) -> told.add("one that has left")).close();
        }
        listen();

        assertThat(store.waiting).hasSize(1);
        store.apply(10);
        run();
        assertThat(told).containsExactly("[EMAIL]@10");
    }

    // Two clusters with one key share the bus when they meet, and the younger one has the higher positions.
    @ParameterizedTest
    @EnumSource
    void tellsOfChangesBelowAPositionThatNeverComes(Feed feed) {
        listen();
        notifier.advance(ACCOUNT, EMAIL, new Position(1_000_000), Feed.BUS);

        store.apply(10);
        notifier.advance(ACCOUNT, EMAIL, new Position(10), feed);
        run();

        assertThat(told).containsExactly("[EMAIL]@10");
    }

    @Test
    void believesTheLogAboutTheTypesOfPositionsThatItHasPassed() {
        listen();
        store.apply(20);
        notifier.advance(ACCOUNT, EMAIL, new Position(20), Feed.LOG);
        run();

        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.OWN);
        notifier.advance(ACCOUNT, EnumSet.of(ChangeType.EMAIL, ChangeType.THREAD), new Position(20), Feed.BUS);

        assertThat(tasks).isEmpty();
        assertThat(told).containsExactly("[EMAIL]@20");
    }

    @Test
    void tellsOfAPositionAboveTheLogsAndBelowOneThatNeverComes() {
        listen();
        store.apply(20);
        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.LOG);
        notifier.advance(ACCOUNT, EMAIL, new Position(1_000_000), Feed.BUS);
        run();

        notifier.advance(ACCOUNT, EMAIL, new Position(20), Feed.OWN);
        run();

        assertThat(told).containsExactly("[EMAIL]@10", "[EMAIL]@20");
    }

    @Test
    void rereadsBelowAPositionThatNeverComes() {
        listen();
        notifier.advance(ACCOUNT, EMAIL, new Position(1_000_000), Feed.BUS);
        store.apply(10);

        notifier.reread();
        run();

        assertThat(told).singleElement().asString().contains("EMAIL,").endsWith("@10");
    }

    @Test
    void takesAReReadWhileTheNodeStops() {
        PositionNotifier stopping = new PositionNotifier(store, _ -> {
            throw new RejectedExecutionException();
        });

        assertThatCode(stopping::reread).doesNotThrowAnyException();
    }

    @Test
    void tellsWhatNoFeedBroughtWhenItRereads() {
        listen();
        store.apply(10);

        notifier.reread();
        run();
        notifier.reread();
        run();

        assertThat(told).hasSize(1).first().asString().endsWith("@10");
    }

    @Test
    void tellsOfLostMailThoughAnotherTypeMovedLater() {
        store.apply(11);
        listen();
        notifier.advance(ACCOUNT, EnumSet.of(ChangeType.IDENTITY), new Position(11), Feed.BUS);
        run();
        told.clear();

        notifier.reread();
        run();

        assertThat(told).singleElement().asString().contains("EMAIL,").doesNotContain("IDENTITY");
    }

    @Test
    void rereadsAgainWhenTheStoreWasAway() {
        listen();
        store.isAway = true;
        notifier.reread();
        run();

        store.isAway = false;
        store.apply(10);
        run();

        assertThat(told).singleElement().asString().endsWith("@10");
    }

    @Test
    void keepsNoListenerWhoseRegistrationFailed() {
        store.isAway = true;
        assertThatThrownBy(this::listen).hasMessage("no replica answers");
        store.isAway = false;

        store.apply(10);
        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.BUS);
        run();

        assertThat(told).isEmpty();
    }

    @Test
    void keepsSilentWhenARereadFindsNothingNew() {
        store.apply(10);
        listen();
        notifier.advance(ACCOUNT, EnumSet.allOf(ChangeType.class), new Position(10), Feed.LOG);
        run();
        told.clear();

        notifier.reread();
        run();

        assertThat(told).isEmpty();
    }

    @Test
    void tellsAListenerThatCameBetweenTheBusAndTheLog() {
        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.BUS);
        listen();

        store.apply(10);
        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.LOG);
        run();

        assertThat(told).containsExactly("[EMAIL]@10");
    }

    @Test
    void mergesMovesWhileTheListenerIsBusy() {
        store.apply(20);
        listen();

        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.LOG);
        notifier.advance(ACCOUNT, EnumSet.of(ChangeType.MAILBOX), new Position(11), Feed.LOG);
        run();

        assertThat(told).containsExactly("[MAILBOX, EMAIL]@11");
    }

    @Test
    void mergesMovesWhileTheStoreLags() {
        listen();
        for (int position = 2; position <= 1000; position += 2) {
            notifier.advance(ACCOUNT, EMAIL, new Position(position), Feed.BUS);
            notifier.advance(ACCOUNT, EMAIL, new Position(position - 1), Feed.BUS);
        }
        notifier.advance(ACCOUNT, EnumSet.of(ChangeType.MAILBOX), new Position(500), Feed.BUS);
        assertThat(store.waiting.size()).isEqualTo(2);

        store.apply(2);
        run();
        assertThat(told).startsWith("[EMAIL]@2").noneMatch(move -> move.endsWith("@1000"));
        store.apply(1000);
        run();

        assertThat(told).endsWith("[MAILBOX, EMAIL]@1000");
        assertThat(store.waiting).isEmpty();
    }

    @Test
    void ignoresACutFeed() {
        store.apply(20);
        listen();
        notifier.cut(Feed.LOG);

        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.LOG);
        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.BUS);
        run();

        assertThat(told).containsExactly("[EMAIL]@10");
        assertThat(notifier.counts()).isEqualTo(new PositionNotifier.FeedCounts(0, 1, 0, 0));
    }

    @Test
    void tellsNothingAfterTheEndOfARegistration() {
        store.apply(20);
        PositionNotifier.Registration registration = listen();
        notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.LOG);

        registration.close();
        run();

        assertThat(told).isEmpty();
    }

    @Test
    void goesOnAfterAListenerThatThrows() {
        store.apply(20);
        try (PositionNotifier.Registration failing = notifier.listen(ACCOUNT, (types, position) -> {
                    throw new IllegalStateException("broken listener");
                });
                PositionNotifier.Registration sound = listen()) {
            assertThat(failing).isNotSameAs(sound);

            notifier.advance(ACCOUNT, EMAIL, new Position(10), Feed.LOG);
            run();
        }

        assertThat(told).containsExactly("[EMAIL]@10");
    }

    private PositionNotifier.Registration listen() {
        return notifier.listen(ACCOUNT, (types, position) -> told.add(types + "@" + position));
    }

    private void run() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    /** A store that applies when told. */
    private static final class FakeStore implements AppliedPositions {
        private final List<Waiting> waiting = new ArrayList<>();
        private Position applied = Position.NONE;
        private boolean isAway;

        void apply(long position) {
            applied = new Position(position);
            List<Waiting> due = waiting.stream()
                    .filter(entry -> !entry.position().isAfter(applied))
                    .toList();
            waiting.removeAll(due);
            due.forEach(entry -> entry.action().run());
        }

        @Override
        public Position applied(AccountId account) {
            if (isAway) {
                throw new StoreUnreachableException("no replica answers");
            }
            return applied;
        }

        @Override
        public void whenApplied(AccountId account, Position position, Runnable action) {
            if (isAway || position.isAfter(applied)) {
                waiting.add(new Waiting(position, action));
            } else {
                action.run();
            }
        }

        private record Waiting(Position position, Runnable action) {}
    }
}
