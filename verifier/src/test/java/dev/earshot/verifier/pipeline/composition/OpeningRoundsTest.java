package dev.earshot.verifier.pipeline.composition;

import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.claims;
import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.text;
import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.verified;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OpeningRoundsTest {
    private static void truths(Spec<Toys.Opener> spec) {
        spec.invariant("opens once", g -> g.forAll(p -> p.opened == (g.round() == 0 ? 0 : 1)));
        spec.invariant("counts phases", g -> g.forAll(p -> p.phases == g.phase()));
        spec.invariant("undecided at first", g -> g.none(p -> p.decided())).after(Toys.Opener.Open.class);
        spec.invariant("rounds count the opening", g -> g.forAll(p -> p.last == 2 * g.phase() + 1))
                .after(Toys.Opener.Tick.class);
        spec.assume(PerRound.complete()).in(Toys.Opener.Open.class);
        spec.termination("ends")
                .from("opened", g -> g.forAll(p -> p.opened == 1))
                .then()
                .then("decided", Consensus.allDecided());
    }

    private static void falsehoods(Spec<Toys.Opener> spec) {
        truths(spec);
        spec.property("undecided at each start", g -> g.round() != 2 * g.phase() + 1 || g.none(p -> p.decided()));
        spec.step(
                "complete again",
                (before, after) -> before.round() != 3 || before.forAll(p -> before.heardCount(p) == p.n()));
        spec.termination("ends at once").then("decided", Consensus.allDecided());
    }

    private static final List<String> FALSE = List.of("undecided at each start", "complete again", "ends at once");

    @Test
    void the_opening_runs_once_and_in_phase_0() {
        Protocol<Toys.Opener> protocol = Protocol.of(Toys.Opener::new);
        Lockstep<Toys.Opener> run = Lockstep.start(protocol, List.of(0));
        List<String> seen = new ArrayList<>();

        while (run.round() < 5) {
            seen.add(protocol.roundName(run.round()) + run.now().phase());
            run.step(HeardOfSets.complete(1));
        }

        assertThat(seen).containsExactly("Open0", "Tick0", "Tock0", "Tick1", "Tock1");
        assertThat(run.values()[0]).containsExactly(1, 2, 3, Optional.of(0));
    }

    @Test
    void the_explorer_breaks_the_false_claims_only() {
        Exploration found = Explorer.explore(
                Protocol.of(Toys.Opener::new, OpeningRoundsTest::falsehoods), ExplorationOptions.of(2));

        assertThat(((Exploration.Refuted) found).counterexamples())
                .extracting(it -> it.claim().replace(": decided", ""))
                .containsExactlyInAnyOrderElementsOf(FALSE);
    }

    @Tag("medium")
    @Test
    void the_verifier_proves_the_true_claims_only() {
        Report report = verified(Protocol.of(Toys.Opener::new, OpeningRoundsTest::falsehoods));

        assertThat(claims(report, Verdict.Refuted.class)).as(text(report)).containsAll(FALSE.subList(0, 2));
        assertThat(claims(report, Verdict.Proved.class))
                .as(text(report))
                .doesNotContainAnyElementsOf(FALSE)
                .hasSize(report.claims().size() - FALSE.size());
    }

    @Tag("heavy")
    @Test
    void invariants_are_inferred_across_the_opening() {
        Report report = ToyBudget.verifier()
                .inferring(true)
                .verify(Protocol.of(
                        Toys.Opener::new,
                        (Spec<Toys.Opener> spec) ->
                                spec.property("opened", g -> g.forAll(p -> !p.decided() || p.opened == 1))));

        assertThat(report.exitCode()).as(text(report)).isZero();
        assertThat(report.inferred()).isNotEmpty();
    }
}
