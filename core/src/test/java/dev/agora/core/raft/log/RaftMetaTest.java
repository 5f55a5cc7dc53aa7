package dev.agora.core.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.ClusterId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.formation.Founding;
import dev.agora.core.runtime.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The file with the vote, which Ratis leaves empty when the disk is full. */
class RaftMetaTest {
    private static final WallClock CLOCK = () -> Instant.ofEpochMilli(1_800_000_000_000L);

    private static final Identity EMPTY = Identity.empty(new NodeId(1), new DataId(1, 2));
    private static final Identity FOUNDER = EMPTY.founded(new Founding(new ClusterId(3, 4), List.of(EMPTY.founder())));

    @TempDir
    Path group;

    private Path vote;

    @BeforeEach
    void makeDirectory() throws IOException {
        vote = Files.createDirectories(group.resolve("current")).resolve("raft-meta");
    }

    @Test
    void goesOnInATermWithoutVotesWhenTheVoteIsLost() throws IOException {
        Files.createFile(vote);
        Files.createFile(group.resolve("current").resolve("raft-meta.conf"));

        RaftMeta.mendVote(group, FOUNDER, CLOCK);

        assertThat(vote).hasContent("term=1800000000000\nvotedFor=\n");
    }

    @Test
    void staysBeyondTheTermsOfTheLogWhenTheClockIsWrong() throws IOException {
        Files.createFile(group.resolve("current").resolve("raft-meta.conf"));

        RaftMeta.mendVote(group, FOUNDER, () -> Instant.EPOCH);

        assertThat(vote).hasContent("term=1000000\nvotedFor=\n");
    }

    @Test
    void staysInTheTermOfItsLogWhenItHasNoVoteYet() throws IOException {
        Files.createFile(vote);

        RaftMeta.mendVote(group, EMPTY.joined(new ClusterEpoch(new ClusterId(3, 4), 0)), CLOCK);

        assertThat(vote).hasContent("term=0\nvotedFor=\n");
    }

    @Test
    void leavesAVoteAloneThatCanBeRead() throws IOException {
        Files.writeString(vote, "#\n#Thu Dec 17 08:25:31 UTC 2026\nterm=7\nvotedFor=2_ab\n");
        Files.createFile(group.resolve("current").resolve("raft-meta.conf"));

        RaftMeta.mendVote(group, FOUNDER, CLOCK);

        assertThat(vote).content().contains("term=7\nvotedFor=2_ab\n");
    }

    @Test
    void leavesANewDirectoryToRatis() throws IOException {
        RaftMeta.mendVote(group, FOUNDER, CLOCK);
        RaftMeta.mendVote(group.resolve("absent"), FOUNDER, CLOCK);

        assertThat(vote).doesNotExist();
        assertThat(group.resolve("absent")).doesNotExist();
    }

    @Test
    void keepsAVoteWhoseRenameWasLostWithThePower() throws IOException {
        Files.writeString(vote, "term=7\nvotedFor=\n");
        Files.writeString(vote.resolveSibling("raft-meta.tmp"), "term=7\nvotedFor=2_ab\n");

        RaftMeta.mendVote(group, FOUNDER, CLOCK);

        assertThat(vote).hasContent("term=7\nvotedFor=2_ab\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "term=8", "term=6\nvotedFor=3_cd\n"})
    void passesOverATemporaryVoteThatIsTornOrOlder(String temporary) throws IOException {
        Files.writeString(vote, "term=7\nvotedFor=2_ab\n");
        Files.writeString(vote.resolveSibling("raft-meta.tmp"), temporary);

        RaftMeta.mendVote(group, FOUNDER, CLOCK);

        assertThat(vote).hasContent("term=7\nvotedFor=2_ab\n");
    }
}
