package dev.agora.core.mail.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Workspace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each wanted message is visited once and in order, whatever the index had and whether or not the next one has room. */
class ThreadIndexTest {
    private final List<Long> visited = new ArrayList<>();
    private UidSet read = UidSet.EMPTY;

    @Test
    void mergesNewMessagesAmongTheKnownOnes() {
        Workspace workspace = new Workspace(Allowance.UNBOUNDED);
        ThreadIndex known =
                visit(new ThreadIndex(7), UidSet.of(2, 4, 5, 8), workspace).orElseThrow();

        Optional<ThreadIndex> next = visit(known, UidSet.of(1, 2, 3, 5, 8), workspace);

        assertThat(visited).containsExactly(1L, 2L, 3L, 5L, 8L);
        assertThat(read).isEqualTo(UidSet.of(1, 3));
        assertThat(next).map(ThreadIndex::messages).contains(UidSet.of(1, 2, 3, 5, 8));
    }

    @Test
    void givesItsRoomBackWhenThatIsTooSmall() {
        Workspace workspace = new Workspace(Room.ofUsers(2).of("anna"));

        Optional<ThreadIndex> next = visit(new ThreadIndex(7), UidSet.range(1, 10_000), workspace);

        assertThat(next).isEmpty();
        assertThat(visited).hasSize(10_000).isSorted();
        assertThat(workspace.used()).isZero();
    }

    private Optional<ThreadIndex> visit(ThreadIndex index, UidSet wanted, Workspace workspace) {
        visited.clear();
        return index.visit(
                wanted,
                (uids, salt, each) -> {
                    assertThat(salt).isEqualTo(7);
                    read = uids;
                    uids.toList().forEach(uid -> each.accept(new ThreadIndex.Entry(uid, 0, 0, false, 0, new long[0])));
                },
                workspace,
                entry -> visited.add(entry.uid().value()));
    }
}
