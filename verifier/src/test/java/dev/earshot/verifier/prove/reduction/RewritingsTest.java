package dev.earshot.verifier.prove.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Shadowed;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every rewriting of formulas on the way to clauses keeps the value of random terms with shadowed variables; of each, a wrong
 * variant is seen to be caught.
 */
class RewritingsTest {
    private static final int SEEDS = 600;
    private static final Var P = Shadowed.VARIABLES.get(0);
    private static final Var Q = Shadowed.VARIABLES.get(1);

    /** What came of rewriting many terms. */
    private record Outcome(int changed, int wrong) {}

    private static Outcome outcome(BiFunction<SplittableRandom, Integer, Term> terms, UnaryOperator<Term> step) {
        int changed = 0;
        int wrong = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Term term = terms.apply(random, 2 + random.nextInt(4));
            Term rewritten = step.apply(term);
            changed += rewritten == term ? 0 : 1;
            for (int trial = 0; trial < 3; trial++) {
                Structure structure = Shadowed.structure(random);
                Map<Var, Value> values = Shadowed.values(structure, random);
                Value value = Evaluator.evaluate(rewritten, structure, values);
                wrong += value.equals(Evaluator.evaluate(term, structure, values)) ? 0 : 1;
            }
        }
        return new Outcome(changed, wrong);
    }

    private static void assertKept(BiFunction<SplittableRandom, Integer, Term> terms, UnaryOperator<Term> step) {
        Outcome outcome = outcome(terms, step);
        assertThat(outcome.wrong()).isZero();
        assertThat(outcome.changed()).isGreaterThan(SEEDS / 20);
    }

    private static void assertCaught(BiFunction<SplittableRandom, Integer, Term> terms, UnaryOperator<Term> mutant) {
        assertThat(outcome(terms, mutant).wrong()).isGreaterThan(5);
    }

    private static Term plain(SplittableRandom random, int depth) {
        return new Shadowed(random, false).term(Sort.BOOL, depth).term();
    }

    /** About two processes, whose variables are bound inside too. */
    private static Term quantified(SplittableRandom random, int depth) {
        Shadowed shadowed = new Shadowed(random, true);
        Term some = shadowed.term(Sort.BOOL, depth).term();
        Term more = Terms.and(some, shadowed.term(Sort.BOOL, depth).term());
        return random.nextBoolean() ? Terms.exists(List.of(P, Q), more) : Terms.not(Terms.exists(P, more));
    }

    private static Term counts(SplittableRandom random, int depth) {
        Shadowed shadowed = new Shadowed(random, true);
        return Terms.add(
                Terms.count(P, shadowed.term(Sort.BOOL, depth).term()),
                shadowed.term(Sort.INT, depth).term());
    }

    @Test
    void the_normal_form_says_the_same() {
        assertKept(RewritingsTest::plain, term -> {
            Term normal = NormalForm.of(term);
            assertThat(isNormal(normal)).as(normal.toString()).isTrue();
            return normal;
        });
    }

    /** Whether quantifiers stand below conjunctions, disjunctions and quantifiers only. */
    private static boolean isNormal(Term term) {
        if (!NormalForm.isQuantified(term)) {
            return true;
        }
        return term instanceof Bind bind
                ? isNormal(bind.body())
                : term instanceof Apply apply
                        && (apply.is(Operator.AND) || apply.is(Operator.OR))
                        && apply.arguments().stream().allMatch(RewritingsTest::isNormal);
    }

    @Test
    void a_normal_form_that_keeps_quantifiers_below_negations_is_caught() {
        assertCaught(RewritingsTest::plain, term -> NormalForm.of(Rewriting.rewrite(term, RewritingsTest::pushed)));
    }

    private static Term pushed(Term part) {
        return part instanceof Apply not && not.is(Operator.NOT) && not.argument(0) instanceof Bind bind
                ? Terms.rebind(bind.binder(), bind.variables(), Terms.not(bind.body()))
                : part;
    }

    @Test
    void terms_with_the_variables_of_their_depth_say_the_same() {
        Naming.Alpha alpha = new Naming.Alpha();
        assertKept(RewritingsTest::quantified, term -> {
            Term canonical = alpha.canonical(term);
            assertThat(alpha.canonical(renewed(term))).as(term.toString()).isSameAs(canonical);
            return canonical;
        });
    }

    /** With other variables wherever some are bound. */
    private static Term renewed(Term term) {
        return Rewriting.rewrite(term, part -> {
            if (!(part instanceof Bind bind)) {
                return part;
            }
            List<Var> variables = bind.variables().stream().map(Var::renewed).toList();
            return Terms.rebind(bind.binder(), variables, Rewriting.instantiate(bind, variables));
        });
    }

    @Test
    void one_variable_for_two_of_a_binder_is_caught() {
        assertCaught(
                RewritingsTest::quantified,
                term -> Rewriting.rewrite(term, part -> {
                    if (!(part instanceof Bind bind) || bind.is(Binder.COUNT)) {
                        return part;
                    }
                    Map<Sort, Var> ofSort = new HashMap<>();
                    List<Var> variables = bind.variables().stream()
                            .map(variable -> ofSort.computeIfAbsent(variable.sort(), sort -> variable))
                            .toList();
                    return Terms.rebind(bind.binder(), variables, Rewriting.instantiate(bind, variables));
                }));
    }

    @Test
    void an_existential_over_values_says_the_same_as_that_over_processes() {
        assertKept(RewritingsTest::quantified, term -> Rewriting.rewrite(term, RewritingsTest::overValues));
    }

    private static Term overValues(Term part) {
        return part instanceof Bind bind && bind.is(Binder.EXISTS) ? Existentials.overValues(bind) : part;
    }

    @Test
    void an_existential_over_values_that_nobody_holds_is_caught() {
        assertCaught(
                RewritingsTest::quantified,
                term -> Rewriting.rewrite(term, part -> {
                    Term over = overValues(part);
                    return over == part || !(over instanceof Bind bind && bind.body() instanceof Apply body)
                            ? part
                            : Terms.exists(bind.variables(), body.argument(0));
                }));
    }

    @Tag("medium")
    @Test
    void names_stand_for_what_defines_them() {
        int[] named = new int[1];
        Outcome outcome = outcome(RewritingsTest::counts, term -> {
            Naming naming = new Naming();
            Term result = naming.named(term);
            Rewriting.visit(
                    result,
                    part -> assertThat(
                                    part instanceof Bind bind && bind.is(Binder.COUNT) && NormalForm.isQuantified(bind))
                            .as(result.toString())
                            .isFalse());
            named[0] += naming.definitions().size();
            return unfolded(result, naming.definitions(), false);
        });
        assertThat(outcome.wrong()).isZero();
        assertThat(named[0]).isGreaterThan(SEEDS / 20);
    }

    @Test
    void a_name_that_depends_on_its_first_parameter_only_is_caught() {
        assertCaught(RewritingsTest::counts, term -> {
            Naming naming = new Naming();
            return unfolded(naming.named(term), naming.definitions(), true);
        });
    }

    /** The term with its names replaced by what they are defined as; a name may stand in the definitions of later ones. */
    private static Term unfolded(Term term, List<Labelled> definitions, boolean confused) {
        Map<Function, Apply> known = new HashMap<>();
        for (Labelled definition : definitions) {
            Term equation = definition.formula() instanceof Bind bind ? bind.body() : definition.formula();
            known.put((Function) ((Apply) ((Apply) equation).argument(0)).symbol(), (Apply) equation);
        }
        return unfolded(term, known, confused);
    }

    private static Term unfolded(Term term, Map<Function, Apply> known, boolean confused) {
        return Rewriting.replace(term, (function, arguments) -> {
            Apply equation = known.get(function);
            if (equation == null) {
                return Terms.apply(function, arguments);
            }
            List<Term> parameters = ((Apply) equation.argument(0)).arguments();
            Map<Var, Term> values = new HashMap<>();
            for (int i = 0; i < parameters.size(); i++) {
                Term first = arguments.get(0);
                Term own = arguments.get(i);
                values.put((Var) parameters.get(i), confused && first.sort().equals(own.sort()) ? first : own);
            }
            return Rewriting.substitute(unfolded(equation.argument(1), known, confused), values);
        });
    }
}
