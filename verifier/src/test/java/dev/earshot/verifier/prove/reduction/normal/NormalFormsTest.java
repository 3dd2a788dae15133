package dev.earshot.verifier.prove.reduction.normal;

import static dev.earshot.verifier.logic.formula.Shadowed.DECIDED;
import static dev.earshot.verifier.logic.formula.Shadowed.FLAG;
import static dev.earshot.verifier.logic.formula.Shadowed.HO;
import static dev.earshot.verifier.logic.formula.Shadowed.X;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Shadowed;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.fingerprint.Fingerprint;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Each normal form keeps the value of random terms with shadowed variables, and a wrong variant of it does not. */
class NormalFormsTest {
    private static final int SEEDS = 300;
    private static final Var P = Shadowed.VARIABLES.get(0);
    private static final Var Q = Shadowed.VARIABLES.get(1);
    private static final Var R = Var.fresh("r", Sort.PID);

    private interface Source {
        Term next(SplittableRandom random);
    }

    private static Term formula(SplittableRandom random) {
        return new Shadowed(random, true).term(Sort.BOOL, random.nextInt(1, 3)).term();
    }

    private static Term conjunction(SplittableRandom random) {
        Term first = formula(random);
        return and(
                first,
                or(random.nextBoolean() ? first : not(first), formula(random)),
                not(or(apply(FLAG, P), apply(DECIDED, Q))));
    }

    private static Term tallied(SplittableRandom random) {
        Term member = random.nextBoolean() ? apply(HO, P, Q) : and(apply(HO, P, Q), apply(FLAG, Q));
        Function vote = random.nextBoolean() ? X : Shadowed.LEADER;
        Term same = and(
                eq(apply(vote, R), apply(vote, Q)), random.nextBoolean() ? Literal.TRUE : eq(apply(X, Q), apply(X, R)));
        Term tally = count(R, and(Rewriting.substitute(member, Q, R), same));
        Term equal = eq(apply(vote, Q), apply(vote, P));
        List<Term> others = List.of(equal, not(equal), forAll(Q, equal), exists(P, not(equal)), formula(random));
        Term body = and(member, le(tally, integer(random.nextInt(3))), others.get(random.nextInt(others.size())));
        List<Var> variables = random.nextBoolean() ? List.of(Q) : List.of(P, Q);
        return random.nextBoolean() ? exists(variables, body) : forAll(variables, not(body));
    }

    private static List<Long> differing(Source source, UnaryOperator<Term> rule) {
        List<Long> seeds = new ArrayList<>();
        int changed = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Term term = source.next(random);
            Term rewritten = rule.apply(term);
            changed += rewritten.equals(term) ? 0 : 1;
            for (int trial = 0; trial < 4; trial++) {
                Structure drawn = Shadowed.structure(random);
                // variables must range over every count
                Structure structure =
                        drawn.toBuilder().integers(-2, drawn.n() + 2).build();
                Map<Var, Value> values = Shadowed.values(structure, random);
                if (!Evaluator.evaluate(rewritten, structure, values)
                        .equals(Evaluator.evaluate(term, structure, values))) {
                    seeds.add(seed);
                }
            }
        }
        assertThat(changed).isGreaterThan(SEEDS / 4);
        return seeds;
    }

    /** The fault is applied to each part of the rule's result. */
    private static void assertExact(Source source, UnaryOperator<Term> rule, UnaryOperator<Term> fault) {
        assertThat(differing(source, rule)).as("seeds").isEmpty();
        assertThat(differing(source, it -> Rewriting.rewrite(rule.apply(it), fault)))
                .hasSizeGreaterThan(5);
    }

    private static Term neverEmpty(Term part) {
        return part instanceof Apply test
                        && test.is(Operator.LT)
                        && test.argument(0).equals(integer(0))
                        && test.argument(1) instanceof Bind
                ? Literal.TRUE
                : part;
    }

    private static Term exchanged(Term term) {
        if (term instanceof Bind bind) {
            return Terms.rebind(bind.binder(), bind.variables(), exchanged(bind.body()));
        }
        if (!(term instanceof Apply apply)) {
            return term;
        }
        List<Term> arguments = new ArrayList<>(
                apply.arguments().stream().map(NormalFormsTest::exchanged).toList());
        if (apply.is(Operator.EQ)) {
            Collections.reverse(arguments);
        }
        return Terms.rebuild(apply.symbol(), arguments);
    }

    @Test
    void an_oriented_equation_says_the_same_unless_it_becomes_an_inequality() {
        assertExact(
                random -> exchanged(tallied(random)),
                EquationOrientation::of,
                part -> part instanceof Apply test
                                && test.is(Operator.EQ)
                                && Sort.isOrdered(test.argument(0).sort())
                        ? le(test.argument(0), test.argument(1))
                        : part);
    }

    @Test
    void orientation_gives_one_formula_for_both_orders_of_the_sides() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Term open = tallied(new SplittableRandom(seed));
            Term formula = forAll(List.copyOf(open.free()), open);

            assertThat(new Fingerprint().of(EquationOrientation.of(exchanged(formula))))
                    .as("seed %d", seed)
                    .isEqualTo(new Fingerprint().of(EquationOrientation.of(formula)));
        }
    }

    @Test
    void a_count_keeps_its_value_unless_its_outer_condition_is_lost() {
        assertExact(
                random -> count(Q, conjunction(random)),
                it -> Rewriting.rewrite(it, CountNormaliser::normalised),
                part -> part instanceof Apply test && test.is(Operator.ITE) && test.argument(1) instanceof Bind
                        ? test.argument(1)
                        : part);
    }

    @Test
    void a_quantifier_over_values_says_the_same_unless_it_has_those_that_nobody_holds() {
        assertExact(
                NormalFormsTest::tallied,
                it -> Rewriting.rewrite(it, TallyQuantifierRewriter::byValues),
                NormalFormsTest::neverEmpty);
    }

    @Test
    void a_value_that_outnumbers_a_count_needs_no_holder_unless_it_may_equal_it() {
        assertExact(
                random -> {
                    Term tally = count(R, and(apply(HO, P, R), eq(apply(X, R), apply(X, Q))));
                    Term other = count(R, and(apply(FLAG, R), formula(random)));
                    List<Term> orders = List.of(lt(other, tally), le(other, tally), lt(tally, other));
                    return exists(Q, and(apply(HO, P, Q), orders.get(random.nextInt(orders.size()))));
                },
                it -> Rewriting.rewrite(it, TallyQuantifierRewriter::byValues),
                NormalFormsTest::neverEmpty);
    }

    @Test
    void no_sender_has_a_more_frequent_value_if_no_value_is_more_frequent() {
        UnaryOperator<Term> tally = value -> count(R, and(apply(HO, P, R), eq(apply(X, R), value)));
        Term bySenders = forAll(Q, or(not(apply(HO, P, Q)), le(tally.apply(apply(X, Q)), tally.apply(apply(X, P)))));

        Bind byValues = (Bind) TallyQuantifierRewriter.byValues(bySenders);

        assertThat(byValues.body()).isEqualTo(le(tally.apply(byValues.variable()), tally.apply(apply(X, P))));
    }

    @Test
    void some_process_is_such_if_their_number_is_positive() {
        assertExact(
                random -> exists(Q, and(apply(FLAG, Q), formula(random))),
                it -> SequentNormaliser.counted(it, any -> true),
                NormalFormsTest::neverEmpty);
    }

    @Test
    void the_parts_of_a_hypothesis_say_the_same_unless_they_share_no_witness() {
        assertExact(
                random -> forAll(
                        P,
                        exists(
                                Q,
                                and(
                                        or(apply(FLAG, P), apply(DECIDED, P), apply(HO, P, P)),
                                        apply(HO, P, Q),
                                        or(apply(FLAG, Q), formula(random)),
                                        apply(DECIDED, Q)))),
                it -> and(ConeOfInfluence.parts(it)),
                part -> part instanceof Bind some && some.is(Binder.EXISTS)
                        ? and(CountNormaliser.conjuncts(some.body()).stream()
                                .map(it -> exists(some.variables(), it))
                                .toList())
                        : part);
    }

    /** Tests an index against a count that is known outside, and against one that depends on an inner variable. */
    private static Term indexed(SplittableRandom random) {
        Var index = Var.fresh("i", Sort.INT);
        Term outer = and(eq(index, count(Q, apply(HO, P, Q))), formula(random));
        Term inner = exists(R, and(eq(count(Q, apply(HO, R, Q)), index), apply(FLAG, R)));
        return random.nextBoolean() ? exists(index, or(outer, inner)) : forAll(index, not(or(outer, inner)));
    }

    @Test
    void instances_at_tested_indices_say_the_same_unless_they_replace_the_quantifier() {
        assertExact(
                NormalFormsTest::indexed,
                EndpointInstantiation::instantiated,
                part -> part instanceof Bind bind && bind.variables().get(0).sort() == Sort.INT
                        ? (bind.is(Binder.EXISTS) ? Literal.FALSE : Literal.TRUE)
                        : part);
    }

    @Test
    void the_order_of_operands_makes_no_difference() {
        Term one = count(Q, and(apply(HO, P, Q), eq(apply(X, Q), apply(X, P)), apply(FLAG, P)));
        Term other = count(Q, and(apply(FLAG, P), eq(apply(X, P), apply(X, Q)), apply(HO, P, Q)));

        assertThat(CountNormaliser.normalised(one)).isSameAs(CountNormaliser.normalised(other));
    }

    @Test
    void an_unused_field_makes_no_difference() {
        Term next = apply(FLAG.as("flag'", Role.STATE_PRIMED), P);
        Term round = forAll(P, eq(next, apply(DECIDED, P)));
        Term unused = forAll(P, eq(apply(Shadowed.TS.as("ts'", Role.STATE_PRIMED), P), count(Q, apply(HO, P, Q))));
        Labelled invariant = new Labelled("decided", forAll(P, apply(DECIDED, P)));
        Labelled bound = new Labelled("bound", forAll(P, le(integer(0), apply(Shadowed.TS, P))));
        Sequent sequent = new Sequent(
                "step",
                List.of(invariant, bound, new Labelled("round", and(round, unused))),
                new Labelled("goal", forAll(P, next)));

        assertThat(SequentNormaliser.of(sequent).hypotheses()).containsExactly(invariant, new Labelled("round", round));
    }
}
