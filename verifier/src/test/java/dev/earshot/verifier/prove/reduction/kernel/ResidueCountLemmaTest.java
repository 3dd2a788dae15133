package dev.earshot.verifier.prove.reduction.kernel;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.div;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.mul;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.formula.Terms.sub;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ResidueCountLemmaTest {
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final Term POSITION = apply(Function.POSITION, Q);

    /** The seeds for which the changed lemma is false. Every fourth has a wrong set, and every fourth a wrong quotient. */
    private static List<Integer> refuting(UnaryOperator<Term> change) {
        List<Integer> seeds = new ArrayList<>();
        for (int seed = 0; seed < 800; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int modulus = random.nextInt(1, 5);
            int scale = random.nextInt(1, 4);
            Term from = integer(random.nextInt(-4, 9));
            Term to = integer(random.nextInt(-2, 20));
            Term quotient = div(POSITION, integer(seed % 4 == 0 ? modulus + 1 : modulus));
            List<Term> residues = new ArrayList<>();
            Term periodic = Literal.FALSE;
            for (int r = 0; r < modulus; r++) {
                residues.add(Literal.of(random.nextBoolean()));
                periodic = or(periodic, and(residues.get(r), eq(sub(POSITION, mul(modulus, quotient)), integer(r))));
            }
            Term member = seed % 4 == 1
                    ? periodic
                    : and(periodic, le(from, mul(scale, POSITION)), lt(mul(scale, POSITION), to));
            Term lemma = new ResidueCountLemma(Q, member, quotient, residues, scale, from, to).formula();
            if (!Evaluator.holds(
                    Rewriting.rewrite(lemma, change),
                    Structure.of(random.nextInt(1, 11)).integers(-5, 20).build())) {
                seeds.add(seed);
            }
        }
        return seeds;
    }

    @Test
    void the_lemma_holds_whatever_is_guessed() {
        assertThat(refuting(UnaryOperator.identity())).isEmpty();
    }

    @Test
    void it_needs_its_exception_only_for_a_wrong_guess() {
        assertThat(refuting(it -> it instanceof Bind some
                                && some.is(Binder.EXISTS)
                                && some.variables().contains(Q)
                        ? Literal.FALSE
                        : it))
                .map(seed -> seed % 4)
                .containsOnly(0, 1);
    }

    @Tag("medium")
    @Test
    void one_position_too_many_is_caught() {
        assertThat(refuting(it -> it.equals(n()) ? add(it, integer(1)) : it)).hasSizeGreaterThan(5);
    }

    @Test
    void an_interval_that_depends_on_the_member_is_refused() {
        assertThatThrownBy(
                        () -> new ResidueCountLemma(Q, Literal.TRUE, POSITION, List.of(Literal.TRUE), 1, POSITION, n()))
                .hasMessage("a progression depends on its member");
    }
}
