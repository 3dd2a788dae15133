package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.project.FixtureRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy of LastVoting in which only the method of the quorum is changed. */
@Tag("medium")
class ChangedQuorumTest {
    private static final String MAJORITY = "return 2 * voters.size() > n();";
    private static final String WEIGHTED = """
            return 2 * voters.stream().mapToInt(q -> q.index() < 2 ? 3 : 1).sum()
                    > PidSet.all(n()).stream().mapToInt(q -> q.index() < 2 ? 3 : 1).sum();
            """;

    @TempDir
    Path folder;

    private Ran verify(String quorum, String... options) throws IOException {
        return verify(quorum, UnaryOperator.identity(), options);
    }

    private Ran verify(String quorum, UnaryOperator<String> edit, String... options) throws IOException {
        System.setProperty("earshot.repository", FixtureRepository.shared().toString());
        Ran.in(folder, "new", "copy", "--from", "LastVoting");
        String source = Files.readString(folder.resolve("copy/src/main/java/org/example/MyLastVoting.java"));
        assertThat(source).containsOnlyOnce(MAJORITY).doesNotContain("isMajority");
        Javac.compiled(folder, "org.example.MyLastVoting", edit.apply(source.replace(MAJORITY, quorum)));
        Stream<String> command = Stream.of("verify", "MyLastVoting", "--classpath", "classes");
        return Ran.in(folder, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    @AfterEach
    void forget_the_repository() {
        System.clearProperty("earshot.repository");
    }

    @Test
    void weighted_votes_are_proved_after_that_one_edit() throws IOException {
        Ran verified = verify(WEIGHTED, "--no-infer");

        assertThat(verified.exit()).as(verified.both()).isZero();
        assertThat(verified.out())
                .contains("progress: they tolerate crashes while the live processes are a quorum")
                .doesNotContain("disjoint", "is not checked");
    }

    @Test
    @Tag("slow")
    void a_good_round_that_asks_for_more_than_a_quorum_says_so() throws IOException {
        String sites = """
                    return (carries(voters, 0) ? 1 : 0) + (carries(voters, 1) ? 1 : 0) + (carries(voters, 2) ? 1 : 0) >= 2;
                }

                boolean carries(PidSet voters, int site) {
                    return 2 * inSite(voters, site) > inSite(PidSet.all(n()), site);
                }

                boolean hasTwoSites(PidSet v) {
                    return has(v, 0) && has(v, 1) || has(v, 1) && has(v, 2) || has(v, 0) && has(v, 2);
                }

                boolean has(PidSet voters, int site) {
                    return inSite(voters, site) >= inSite(PidSet.all(n()), site);
                }

                long inSite(PidSet voters, int site) {
                    return voters.stream().filter(q -> q.index() % 3 == site).count();
                """;
        UnaryOperator<String> stricter = source -> source.replaceFirst(
                "g\\.forAll\\(p -> p\\.isQuorum(\\(g\\.heardOf\\(g\\.at\\(p\\.coord\\(\\)\\)\\)\\))\\)",
                "$0 && g.forAll(p -> p.hasTwoSites$1)");

        assertThat(verify(sites, stricter, "--no-infer").out())
                .containsPattern("require that the live processes are a quorum, and that .* when only live processes")
                .doesNotContain("tolerate crashes while");
    }

    @Test
    @Tag("slow")
    void a_test_for_any_message_is_no_quorum() throws IOException {
        UnaryOperator<String> oldest = source -> source.replace("in.maxBy(Stamped::ts)", "in.maxBy(it -> -it.ts())")
                .replace("if (in.has(coord()))", "if (in.size() > 0 && in.has(coord()))");

        assertThat(verify(WEIGHTED, oldest, "--no-infer", "--claim", "agreement")
                        .out())
                .contains("REFUTED  MyLastVoting.agreement")
                .doesNotContain("disjoint");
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
