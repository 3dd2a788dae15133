package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.project.FixtureRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy of LastVoting in which only the method of the quorum is changed. */
@Tag("medium")
class ChangedQuorumTest {
    private static final String MAJORITY = "return 2 * voters.size() > n();";

    @TempDir
    Path folder;

    private Ran verify(String quorum, String... options) throws IOException {
        System.setProperty("earshot.repository", FixtureRepository.shared().toString());
        Ran.in(folder, "new", "copy", "--from", "LastVoting");
        String source = Files.readString(folder.resolve("copy/src/main/java/org/example/MyLastVoting.java"));
        assertThat(source).containsOnlyOnce(MAJORITY).doesNotContain("isMajority");
        Javac.compiled(folder, "org.example.MyLastVoting", source.replace(MAJORITY, quorum));
        Stream<String> command = Stream.of("verify", "MyLastVoting", "--classpath", "classes");
        return Ran.in(folder, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    @AfterEach
    void forget_the_repository() {
        System.clearProperty("earshot.repository");
    }

    @Test
    void weighted_votes_are_proved_after_that_one_edit() throws IOException {
        Ran verified = verify("""
                return 2 * voters.stream().mapToInt(q -> q.index() < 2 ? 3 : 1).sum()
                        > PidSet.all(n()).stream().mapToInt(q -> q.index() < 2 ? 3 : 1).sum();
                """, "--no-infer");

        assertThat(verified.exit()).as(verified.both()).isZero();
        assertThat(verified.out())
                .contains("progress: they tolerate crashes while the live processes are a quorum")
                .doesNotContain("disjoint", "is not checked");
    }

    @Test
    void quorums_that_are_disjoint_only_in_a_large_group_are_shown_with_a_run() throws IOException {
        Ran verified = verify("""
                return 2 * voters.size() > n() || n() >= 18 && voters.stream().filter(q -> q.index() < 10).count() >= 6;
                """, "--claim", "agreement");

        assertThat(verified.exit()).as(verified.both()).isOne();
        assertThat(verified.out())
                .contains("REFUTED  MyLastVoting.agreement   n=18, 8 rounds, executed")
                .containsPattern(
                        "note: two quorums are disjoint with n=18: \\{p.*} in Collect, and \\{p.*} in Acknowledge");
    }
}
