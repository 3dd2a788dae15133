package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Variants of LastVoting and OneThirdRule, as their authors state them, with the answers that they should get. */
@Tag("slow")
class TerminationAnswersTest {
    @TempDir
    Path folder;

    private Ran verify(String name, String... more) throws IOException {
        try (InputStream source = TerminationAnswersTest.class.getResourceAsStream("/termination/" + name + ".java")) {
            Files.copy(source, folder.resolve(name + ".java"), StandardCopyOption.REPLACE_EXISTING);
        }
        return Ran.deriving(
                folder,
                Stream.concat(Stream.of("verify", name + ".java"), Stream.of(more))
                        .toArray(String[]::new));
    }

    private Ran edited(String name, String old, String replacement) throws IOException {
        Path file = folder.resolve(name + ".java");
        Files.writeString(file, Files.readString(file).replace(old, replacement));
        return Ran.deriving(folder, "verify", name + ".java");
    }

    @Test
    void three_phases_in_a_row_suffice_but_one_crash_of_three_blocks() throws IOException {
        assertThat(verify("ThreeChain").out())
                .contains(
                        "the good rounds suffice if they come 3 times, but the algorithm blocks if 1 of 3 processes crashes");

        Ran repeated = edited("ThreeChain", "allDecided())", "allDecided()).times(3).tolerates(\"fewer than n/2\")");

        assertThat(repeated.exit()).isEqualTo(2);
        assertThat(repeated.out())
                .contains("progress: they tolerate fewer than n/3 crashes, in 3 phases whose coordinators are live");
    }

    @Test
    void an_opening_round_does_not_hide_that_a_tie_blocks() throws IOException {
        assertThat(verify("AlignedTie").out())
                .contains(
                        "AlignedTie.all decide: the algorithm blocks\n  for n=2, ",
                        " is REFUTED: for n=2, the algorithm blocks");
    }

    @Test
    void nor_does_a_count_of_silent_phases_and_its_lasso_replays() throws IOException {
        assertThat(verify("Suspicion").out())
                .contains("allow 1 of 3 processes to crash, and then the algorithm blocks");
        assertThat(Ran.in(
                                folder,
                                "replay",
                                "target/earshot/verify-Suspicion-all-decide-for-ever.itf.json",
                                "Suspicion.java")
                        .out())
                .contains("for_ever=1");
    }

    @Tag("heavy")
    @Test
    void with_its_own_ballots_an_algorithm_decides_on_a_stable_network() throws IOException {
        assertThat(verify("OwnBallots", "--no-derive").out())
                .contains("OwnBallots.all decide: a stable network suffices");
    }

    @Test
    void good_rounds_that_allow_too_many_crashes_are_named_and_replaced() throws IOException {
        assertThat(verify("NoWhen").out())
                .contains(
                        "the good rounds allow 1 of 2 processes to crash",
                        "good rounds 1 (Collect) and 3 (Acknowledge) have no condition",
                        "DERIVED  NoWhen decides in these good rounds; proved for all n");
        assertThat(verify("NoWhen", "--format", "json").out()).contains("\"derived\"", "\"fewer than n/2\"");
    }

    @Test
    void the_java_that_is_printed_for_a_counter_is_proved_when_it_is_pasted() throws IOException {
        String out = verify("ConfidenceVote").out();
        int start = out.indexOf("paste this into specify:") + 24;
        String java = out.substring(start, out.indexOf("\n\n", start));
        String safety = "Consensus.claim(spec, p -> p.preference);";

        Ran pasted = edited("ConfidenceVote", safety, safety + java);

        assertThat(pasted.exit()).isZero();
        assertThat(pasted.out())
                .contains("all decide, with fewer than n/3 crashes")
                .doesNotContain("DERIVED");
    }
}
