package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.prove.reduction.Clause;
import dev.earshot.verifier.prove.reduction.Clauses;
import dev.earshot.verifier.prove.reduction.Flattening;
import dev.earshot.verifier.prove.reduction.Leaf;
import dev.earshot.verifier.prove.reduction.Splitting;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.instances.InstanceSearch;
import dev.earshot.verifier.prove.smt.GuidedSolver.Guidance;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each tier alone, with no search of small groups before it, on bounds that are wrong by one. */
class ThresholdsTest {
    private static final long UNITS = 100_000;

    private final Z3 z3 = new Z3();
    private final GuidedSolver guided = new GuidedSolver(z3);

    private boolean proves(Tier tier, Sequent sequent) {
        Effort effort = new Effort(UNITS, 10 * UNITS);
        Settings settings = new Settings(List.of(new Settings.Attempt(tier, effort, 0)), effort, 1, 1, 1);
        return new ProofSearch(
                        settings,
                        guided,
                        new FiniteSolver(z3),
                        new QuorumLaws((law, table) -> Optional.empty(), units -> {}, () -> false),
                        units -> {},
                        AttemptTrace.none())
                .proves(
                        sequent,
                        new ProofStrategy(
                                tier.name(),
                                ProofStrategy.Stage.LONG,
                                tier,
                                ProofStrategy.Premises.ALL,
                                ProofStrategy.CaseSplitting.SPLIT));
    }

    /** The proofs of the weaker goals show that the wrong ones are next to what the tier can prove. */
    private void assertSharp(Tier tier, long first, int seeds) {
        int proved = 0;
        for (long seed = first; seed < first + seeds; seed++) {
            RandomThresholdRound drawn = new RandomThresholdRound(seed);
            assertThat(proves(tier, drawn.wrong()))
                    .as("seed %d: %s", seed, drawn.wrong())
                    .isFalse();
            proved += proves(tier, drawn.weaker()) ? 1 : 0;
        }
        assertThat(proved).isGreaterThan(seeds / 5);
    }

    @Tag("medium")
    @Test
    void the_tier_for_quorums_proves_no_bound_that_is_wrong_by_one() {
        for (long seed = 0; seed < 10; seed++) {
            assertThat(proves(Tier.QUORUMS, new RandomThresholdRound(seed).wrong()))
                    .as("seed %d", seed)
                    .isFalse();
        }
    }

    @Tag("medium")
    @Test
    void instances_that_models_choose_prove_no_bound_that_is_wrong_by_one() {
        assertSharpByModels(0, 20);
    }

    @Tag("heavy")
    @Test
    void nor_do_they_on_more_seeds() {
        assertSharpByModels(100, 200);
    }

    private void assertSharpByModels(long first, int seeds) {
        int proved = 0;
        for (long seed = first; seed < first + seeds; seed++) {
            RandomThresholdRound drawn = new RandomThresholdRound(seed);
            assertThat(isProvedByModels(drawn.wrong()))
                    .as("seed %d: %s", seed, drawn.wrong())
                    .isFalse();
            proved += isProvedByModels(drawn.weaker()) ? 1 : 0;
        }
        assertThat(proved).isGreaterThan(seeds / 5);
    }

    private boolean isProvedByModels(Sequent sequent) {
        return guided.byModels()
                .refute(new InstanceSearch(new Flattening(sequent).plain()), 0, UNITS)
                .refutation()
                .isPresent();
    }

    @Tag("heavy")
    @ParameterizedTest
    @EnumSource
    void nor_does_any_tier_on_more_seeds(Tier tier) {
        assertSharp(tier, 1000L * (tier.ordinal() + 1), tier == Tier.QUORUMS ? 100 : 25);
    }

    /** The seeds are among those of the short test. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "honest member, 2",
        "more honest, 0",
        "honest in both, 0",
        "heard but not counted, 9",
        "lying outsider, 8"
    })
    void an_axiom_that_takes_liars_for_honest_is_caught(String axiom, long seed) {
        assertThat(provesWithFalse(axiom, new RandomThresholdRound(seed).wrong()))
                .isTrue();
    }

    private boolean provesWithFalse(String axiom, Sequent sequent) {
        return Splitting.tasks(Splitting.prepared(new Flattening(sequent).plain(), ClauseEncoding.QUORUMS)).stream()
                .allMatch(task -> task instanceof Leaf leaf && provesWithFalse(axiom, leaf));
    }

    private boolean provesWithFalse(String axiom, Leaf leaf) {
        List<Clause> clauses = Clauses.of(leaf, ClauseEncoding.QUORUMS).stream()
                .map(it -> it.origin().equals(axiom)
                        ? new Clause(axiom, it.variables(), allHonest(it.matrix()), it.patterns())
                        : it)
                .toList();
        return guided.instances(clauses, new Guidance(ClauseEncoding.QUORUMS, 0, false), UNITS)
                .isPresent();
    }

    /** With the size of each set for the number of its honest members. */
    private static Term allHonest(Term matrix) {
        return Rewriting.replace(
                matrix,
                (function, arguments) -> Terms.apply(
                        function.name().equals("honest members") ? function.as("card", Role.SET) : function,
                        arguments));
    }
}
