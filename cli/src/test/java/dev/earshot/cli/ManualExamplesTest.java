package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The algorithms of docs/examples, and the edits that the manual warns of, get the stated verdicts. */
class ManualExamplesTest {
    @TempDir
    Path folder;

    @Tag("heavy")
    @Test
    void each_is_proved_from_its_stated_invariants() throws IOException {
        for (String name : List.of("StreamVote", "Census", "WarmStart", "BallotVote")) {
            assertThat(answer(0, "verify --no-infer", name, "", "")).contains("PROVED for all n", "REACHED");
        }
    }

    @Tag("heavy")
    @Test
    void a_log_of_any_length_is_proved_from_its_stated_invariants() throws IOException {
        assertThat(answer(0, "verify --no-infer", "SlotLog", "", ""))
                .containsSubsequence("PROVED for all n", "committed slots stay", "committed slots agree", "REACHED");
    }

    @Tag("medium")
    @Test
    void a_coordinator_that_extends_its_own_log_overwrites_a_slot() throws IOException {
        assertThat(answer(1, "sample --n 3", "SlotLog", "in.maxBy(Stamped::ts).log()", "log"))
                .contains("REFUTED  SlotLog.");
    }

    @Tag("medium")
    @Test
    void a_repeated_opening_breaks_agreement() throws IOException {
        assertThat(answer(
                        1,
                        "explore --n 4 --rounds 5 --claim agreement",
                        "WarmStart",
                        "new Vote()",
                        "new Align(), new Vote()"))
                .contains("REFUTED  WarmStart.agreement");
    }

    @Tag("medium")
    @Test
    void a_decision_without_a_copy_is_refused() throws IOException {
        assertThat(answer(3, "show", "Census", "Map.copyOf(known)", "known")).contains("Census.java:", "refused=1");
    }

    @Tag("medium")
    @Test
    void enough_does_not_replace_the_guard() throws IOException {
        assertThat(answer(
                        1,
                        "sample --n 3",
                        "BallotVote",
                        "if (in.isMajority()) {\n                decide",
                        "if (!in.isEmpty()) { decide"))
                .contains("REFUTED  BallotVote.");
    }

    @Tag("medium")
    @Test
    void the_loop_of_the_design_decision_has_its_closed_forms() throws IOException {
        assertThat(answer(0, "verify --claim definedness --cases 50", "Largest", "", ""))
                .contains("PROVED for all n");
        assertThat(answer(3, "show", "Largest", "k++", "k += v")).contains("refused=1");
    }

    private String answer(int exit, String command, String name, String phrase, String instead) throws IOException {
        String source = Files.readString(Repository.root().resolve("docs/examples/" + name + ".java"));
        assertThat(source).contains(phrase);
        Path classes = Javac.compiled(folder.resolve(name), "examples." + name, source.replace(phrase, instead));

        Ran ran = Ran.in(folder, (command + " " + name + " --classpath " + folder.relativize(classes)).split(" "));

        assertThat(ran.exit()).as(ran.both()).isEqualTo(exit);
        return ran.out();
    }
}
