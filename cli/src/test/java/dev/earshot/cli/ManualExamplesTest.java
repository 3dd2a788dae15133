package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.reduction.Choice;
import dev.earshot.verifier.prove.reduction.Flattening;
import dev.earshot.verifier.prove.reduction.Splitting;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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

    @Tag("medium")
    @Test
    void the_witness_for_a_vote_of_type_integer_is_looked_for_among_votes_before_the_phase() throws Exception {
        String source = Files.readString(Repository.root().resolve("docs/examples/tutorial/TwoThirdsVote.java"))
                .replace(
                        "g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n())",
                        """
                        g -> g.none(p -> p.decided()) || g.existsValue(p -> p.x, v ->
                                3 * g.count(p -> p.x.equals(v)) > 2 * g.n()
                                        && g.forAll(p -> !p.decided() || p.decision().equals(v)))
                        """);
        URL[] classes = {
            Javac.compiled(folder, "tutorial.TwoThirdsVote", source).toUri().toURL()
        };
        try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader())) {
            Protocol<?> protocol = Protocol.of(loader.loadClass("tutorial.TwoThirdsVote"), Map.of());
            Sequent kept = Obligations.of(Reader.create().read(protocol).orElseThrow()).stream()
                    .filter(it -> it.name().equals("Vote keeps: a decision has two thirds behind it"))
                    .findFirst()
                    .orElseThrow()
                    .alternatives()
                    .get(0);

            Choice first =
                    (Choice) Splitting.tasks(new Flattening(kept).plain()).get(0);

            assertThat(first.alternatives())
                    .extracting(Choice.Alternative::name)
                    .startsWith("with t = mostOften(p!1)")
                    .endsWith("with t = phase", "any witness");
        }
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
