package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The bounded check of sequents whose keys lie beyond the integers that fields hold. */
class BoundedCheckTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var K = Var.fresh("k", Sort.INT);
    private static final Term X = Terms.apply(Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE), P);
    private static final Term BELOW = Terms.sub(X, Terms.integer(1));
    private static final Function BEFORE = Function.of("seen", List.of(Sort.PID, Sort.INT), Sort.BOOL, Role.STATE);
    private static final Function AFTER = BEFORE.as("seen'", Role.STATE_PRIMED);
    private static final Term ADDS_BELOW = Terms.eq(after(K), Terms.or(before(K), Terms.eq(K, BELOW)));

    private final Prover prover = new Prover(Settings.USUAL);

    private static Term before(Term key) {
        return Terms.apply(BEFORE, P, key);
    }

    private static Term after(Term key) {
        return Terms.apply(AFTER, P, key);
    }

    private static Sequent sequent(Term forAllKeys, Term goal) {
        return new Sequent(
                "keys",
                List.of(new Labelled("step", Terms.forAll(List.of(P, K), forAllKeys))),
                new Labelled("goal", Terms.forAll(P, goal)));
    }

    private Optional<Outcome.Refuted> counterexample(Term forAllKeys, Term goal) {
        return new BoundedCheck(prover, 1)
                .of(List.of(sequent(forAllKeys, goal)))
                .get(0)
                .refuted();
    }

    @Test
    void a_write_below_the_smallest_integer_is_not_dropped() {
        assertThat(counterexample(ADDS_BELOW, Terms.exists(K, after(K)))).isEmpty();
    }

    @Test
    void a_read_below_it_does_not_escape_the_step() {
        Term keeps = Terms.eq(after(K), before(K));

        assertThat(counterexample(keeps, Terms.eq(after(BELOW), before(BELOW)))).isEmpty();
    }

    @Test
    void nor_does_a_read_beside_a_quantified_key() {
        Term next = Terms.add(K, Terms.integer(1));
        Term goal = Terms.forAll(K, Terms.eq(after(next), before(next)));

        assertThat(counterexample(Terms.eq(after(K), before(K)), goal)).isEmpty();
    }

    @Test
    void a_counterexample_that_needs_such_a_key_is_found() {
        Term isNotNegative = Terms.le(Terms.integer(0), X);

        assertThat(counterexample(ADDS_BELOW, Terms.or(isNotNegative, Terms.not(after(BELOW)))))
                .isPresent();
    }
}
