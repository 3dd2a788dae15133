package dev.earshot.verifier.logic.transition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Shadowed;
import dev.earshot.verifier.logic.formula.Shadowed.Formula;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every simplification of relations and claims keeps the value of random terms with shadowed variables. */
class SimplifyingTest {
    private static final int SEEDS = 3_000;

    /** What came of simplifying many terms. */
    private record Outcome(int changed, int wrong) {}

    private static Formula formula(SplittableRandom random) {
        return new Shadowed(random, true).term(Sort.BOOL, 3 + random.nextInt(4));
    }

    private static Outcome outcome(UnaryOperator<Term> simplify) {
        int changed = 0;
        int wrong = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Formula formula = formula(random);
            Term simplified = simplify.apply(formula.term());
            changed += simplified == formula.term() ? 0 : 1;
            for (int trial = 0; trial < 4; trial++) {
                Structure structure = Shadowed.structure(random);
                Map<Var, Value> values = Shadowed.values(structure, random);
                if (!Evaluator.evaluate(simplified, structure, values)
                        .equals(formula.meaning().in(structure, values))) {
                    wrong++;
                }
            }
        }
        return new Outcome(changed, wrong);
    }

    /** Whether the atom is the flag of a process that has decided, which structures obey. */
    private static boolean flagged(Term atom, Set<Term> known) {
        return atom instanceof Apply apply
                && apply.is(Shadowed.FLAG)
                && known.contains(Terms.apply(Shadowed.DECIDED, apply.argument(0)));
    }

    @Tag("medium")
    @Test
    void tidying_keeps_values() {
        Outcome outcome = outcome(Tidy.terms());

        assertThat(outcome.wrong()).isZero();
        assertThat(outcome.changed()).isGreaterThan(SEEDS / 20);
    }

    @Tag("medium")
    @Test
    void simplifying_by_what_holds_around_keeps_values() {
        Outcome outcome = outcome(term -> Contextual.simplify(term, SimplifyingTest::flagged));

        assertThat(outcome.wrong()).isZero();
        assertThat(outcome.changed()).isGreaterThan(SEEDS / 20);
    }

    @Tag("medium")
    @Test
    void what_is_found_by_trying_atoms_holds() {
        int found = 0;
        for (long seed = 0; seed < 10 * SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Term formula = new Shadowed(random, true)
                    .term(Sort.BOOL, 2 + random.nextInt(3))
                    .term();
            if (formula != Literal.TRUE && Tautology.isFound(formula, 64)) {
                found++;
                for (int trial = 0; trial < 10; trial++) {
                    Structure structure = Shadowed.structure(random);
                    assertThat(Evaluator.evaluate(formula, structure, Shadowed.values(structure, random)))
                            .as("seed " + seed + ": " + formula)
                            .isEqualTo(new Value.Truth(true));
                }
            }
        }
        assertThat(found).isGreaterThan(20);
    }

    @Test
    void a_fact_about_the_variable_outside_is_not_one_about_that_inside() {
        Var q = Var.fresh("q", Sort.PID);
        Term in = Terms.apply(Shadowed.HO, q, q);
        Term some = Terms.exists(q, Terms.and(in, Terms.apply(Shadowed.DECIDED, q)));
        Term all = Terms.exists(q, Terms.and(in, Terms.eq(Terms.apply(Shadowed.FLAG, q), some)));

        assertThat(Contextual.simplify(all, SimplifyingTest::flagged)).isSameAs(all);
    }

    @Tag("medium")
    @Test
    void a_simplification_that_takes_the_variable_inside_for_the_one_outside_is_caught() {
        assertThat(outcome(term -> Rewriting.rewrite(term, SimplifyingTest::confused))
                        .wrong())
                .isGreaterThan(3);
    }

    /** The mutant: below a binder, the other parts of the conjunction are known of the binder's own variables. */
    private static Term confused(Term part) {
        if (!(part instanceof Apply apply) || !apply.is(Operator.AND)) {
            return part;
        }
        Set<Term> known = new HashSet<>(apply.arguments());
        List<Term> changed = apply.arguments().stream()
                .map(each -> each instanceof Bind bind ? below(bind, known) : each)
                .toList();
        return Terms.and(changed);
    }

    private static Term below(Bind bind, Set<Term> known) {
        Term body = Rewriting.rewrite(bind.body(), each -> {
            boolean confused = known.stream().anyMatch(fact -> alike(fact, each));
            return confused ? Literal.TRUE : each;
        });
        return Terms.rebind(bind.binder(), bind.variables(), body);
    }

    /** Whether they say the same of variables of one name. */
    private static boolean alike(Term fact, Term other) {
        return fact instanceof Apply a
                && other instanceof Apply b
                && a.sort() == Sort.BOOL
                && a.symbol().equals(b.symbol())
                && a.arguments().size() == 1
                && a.argument(0) instanceof Var p
                && b.argument(0) instanceof Var q
                && p.name().equals(q.name());
    }
}
