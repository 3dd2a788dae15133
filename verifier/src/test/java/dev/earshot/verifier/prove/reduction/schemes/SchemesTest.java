package dev.earshot.verifier.prove.reduction.schemes;

import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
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
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.prove.reduction.Clause;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The schemes and the rewritings before them against their meaning, in random structures. */
class SchemesTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final Var R = Var.fresh("r", Sort.PID);

    /** Conditions on q, whose only parameter is the process p. */
    private static final List<Term> CONDITIONS = List.of(
            apply(Shadowed.FLAG, Q),
            heard(P, Q),
            and(heard(P, Q), apply(Shadowed.DECIDED, Q)),
            or(eq(Q, P), exists(R, and(heard(Q, R), lt(apply(Shadowed.TS, Q), apply(Shadowed.TS, R))))));

    private final BinderNames names = new BinderNames(Set.of());
    private final Schemes schemes = new Schemes(names);

    private static Term heard(Term p, Term q) {
        return apply(Shadowed.HO, p, q);
    }

    private NamedBinder named(Term binder) {
        return Objects.requireNonNull(names.of(((Apply) names.named(binder)).symbol()));
    }

    private Term anyCondition(SplittableRandom random) {
        return CONDITIONS.get(random.nextInt(CONDITIONS.size()));
    }

    private Schemes.Side anySide(SplittableRandom random) {
        return new Schemes.Side(named(count(Q, anyCondition(random))), random.nextBoolean());
    }

    private List<Scheme> drawn(SplittableRandom random) {
        NamedBinder some = named(exists(Q, anyCondition(random)));
        List<Schemes.Side> sides = Stream.generate(() -> anySide(random))
                .limit(random.nextInt(1, 4))
                .toList();
        int points = random.nextInt(4 - sides.size());
        List<Integer> weights = random.ints(points, -2, 2)
                .map(it -> it < 0 ? it : it + 1)
                .boxed()
                .toList();
        int heaviest = sides.size() + weights.stream().mapToInt(Math::abs).sum();
        return List.of(
                schemes.example(some),
                schemes.witness(some),
                schemes.bounds(anySide(random).count()),
                schemes.everybody(anySide(random)),
                schemes.another(anySide(random), random.nextInt(1, 3)),
                schemes.overlap(sides, points, random.nextInt(1, sides.size() + points + 1)),
                schemes.overlap(sides, weights, random.nextInt(1, heaviest + 1)));
    }

    /** For all values of its variables some process can be the witness, where each name is its binder. */
    private Term meaning(Clause clause, Term matrix) {
        Var witness = Var.fresh("w", Sort.PID);
        return forAll(clause.variables(), exists(witness, unnamed(matrix, witness)));
    }

    private Term unnamed(Term term, Var witness) {
        if (!(term instanceof Apply apply)) {
            return term;
        }
        if (apply.symbol() instanceof Function function && function.role() == Role.SKOLEM) {
            return witness;
        }
        List<Term> arguments =
                apply.arguments().stream().map(it -> unnamed(it, witness)).toList();
        NamedBinder named = names.of(apply.symbol());
        return named == null
                ? Terms.rebuild(apply.symbol(), arguments)
                : Rewriting.substitute(named.binder(), Instance.substitution(named.parameters(), arguments));
    }

    private Set<String> falseSchemes(UnaryOperator<Term> mutation) {
        Set<String> origins = new TreeSet<>();
        for (int seed = 0; seed < 150; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Structure structure = Shadowed.structure(random.nextInt(1, 5), 1, random);
            for (Scheme scheme : drawn(random)) {
                Clause clause = scheme.clause();
                if (!Evaluator.holds(meaning(clause, mutation.apply(clause.matrix())), structure)) {
                    origins.add(clause.origin());
                }
            }
        }
        return origins;
    }

    @Test
    @Tag("medium")
    void every_scheme_holds_in_random_structures() {
        assertThat(falseSchemes(matrix -> matrix)).isEmpty();
    }

    @Test
    @Tag("medium")
    void no_scheme_holds_with_a_bound_that_is_tighter_by_one() {
        assertThat(falseSchemes(SchemesTest::tighter))
                .containsExactly("a full set", "another member", "bounds of a count", "large sets meet");
    }

    @Test
    @Tag("medium")
    void no_scheme_of_a_quantifier_holds_without_its_condition() {
        assertThat(falseSchemes(matrix ->
                        or(matrix.operands(Operator.OR).stream().skip(1).toList())))
                .contains("instance", "witness");
    }

    @Test
    void one_witness_beats_all_rivals_and_none_beats_them_strictly() {
        Term beatsP = exists(Q, and(apply(Shadowed.FLAG, Q), lt(apply(Shadowed.TS, P), apply(Shadowed.TS, Q))));
        named(exists(P, not(beatsP)));
        NamedBinder some = named(beatsP);
        Clause witness = schemes.witness(some).clause();
        Term extreme = schemes.extreme(some).clause().matrix();
        UnaryOperator<Term> both = it -> {
            Var best = Var.fresh("w", Sort.PID);
            return forAll(
                    some.parameters(),
                    exists(best, forAll(some.variables(), unnamed(and(witness.matrix(), it), best))));
        };
        List<Structure> structures = Stream.iterate(0, seed -> seed + 1)
                .limit(50)
                .map(seed -> Shadowed.structure(new SplittableRandom(seed)))
                .toList();

        assertThat(structures).allMatch(it -> Evaluator.holds(both.apply(extreme), it));
        assertThat(structures).anyMatch(it -> !Evaluator.holds(both.apply(tighter(extreme)), it));
    }

    @Test
    void one_member_of_a_counted_set_is_last_and_none_is_strictly_last() {
        Term ranksWithP = count(Q, Terms.le(apply(Shadowed.TS, P), apply(Shadowed.TS, Q)));
        named(exists(P, lt(n(), Terms.mul(2, ranksWithP))));
        NamedBinder set = named(count(Q, and(heard(P, Q), apply(Shadowed.FLAG, Q))));
        Term last = schemes.last(set, named(ranksWithP)).clause().matrix();
        UnaryOperator<Term> meaning = matrix -> {
            Var member = Var.fresh("w", Sort.PID);
            return forAll(set.parameters(), exists(member, forAll(set.variables(), unnamed(matrix, member))));
        };
        List<Structure> structures = Stream.iterate(0, seed -> seed + 1)
                .limit(50)
                .map(seed -> Shadowed.structure(new SplittableRandom(seed)))
                .toList();

        assertThat(structures).allMatch(it -> Evaluator.holds(meaning.apply(last), it));
        assertThat(structures).anyMatch(it -> !Evaluator.holds(meaning.apply(tighter(last)), it));
    }

    @Test
    void a_count_that_compares_no_processes_gives_no_last_member() {
        NamedBinder set = named(count(Q, apply(Shadowed.FLAG, Q)));

        assertThat(schemes.last(set, named(count(Q, heard(P, Q))))).isNull();
    }

    private static Term tighter(Term formula) {
        if (!(formula instanceof Apply apply)) {
            return formula;
        }
        if (apply.is(Operator.LE) || apply.is(Operator.LT)) {
            return Terms.rebuild(
                    apply.symbol(), List.of(Terms.add(apply.argument(0), Terms.integer(1)), apply.argument(1)));
        }
        return apply.is(Operator.AND) || apply.is(Operator.OR)
                ? Terms.rebuild(
                        apply.symbol(),
                        apply.arguments().stream().map(SchemesTest::tighter).toList())
                : formula;
    }

    @Test
    @Tag("medium")
    void the_premises_hold_exactly_in_the_counterexamples() {
        for (int seed = 0; seed < 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Structure structure = Shadowed.structure(random);
            Sequent sequent = sequent(closed(random), closed(random));

            assertThat(ExistentialForm.premises(sequent).stream()
                            .allMatch(it -> Evaluator.holds(it.formula(), structure)))
                    .as("seed %d", seed)
                    .isEqualTo(Evaluator.holds(sequent.hypotheses().get(0).formula(), structure)
                            && !Evaluator.holds(sequent.goal().formula(), structure));
        }
    }

    private static Term closed(SplittableRandom random) {
        Term term = new Shadowed(random, true).term(Sort.BOOL, 3).term();
        for (Var variable : Shadowed.VARIABLES) {
            term = random.nextBoolean() ? forAll(variable, term) : exists(variable, term);
        }
        return term;
    }

    private static Sequent sequent(Term hypothesis, Term goal) {
        return new Sequent("s", List.of(new Labelled("given", hypothesis)), new Labelled("goal", goal));
    }

    @Test
    void mailboxes_are_common_only_where_a_hypothesis_says_so_of_all() {
        Term leader = apply(Function.of("leader", List.of(), Sort.PID, Role.ENVIRONMENT));
        Term goal = forAll(List.of(P, Q), heard(P, Q));
        List<Term> common = List.of(
                forAll(List.of(P, Q), heard(P, Q)),
                forAll(P, eq(count(Q, heard(P, Q)), n())),
                forAll(List.of(P, Q, R), eq(heard(P, R), heard(Q, R))));
        List<Term> nearMisses = List.of(
                forAll(P, heard(P, P)),
                forAll(P, heard(P, leader)),
                forAll(P, exists(Q, heard(P, Q))),
                exists(List.of(P, Q), heard(P, Q)),
                exists(P, eq(count(Q, heard(P, Q)), n())),
                forAll(P, eq(count(Q, not(heard(P, Q))), n())),
                forAll(P, eq(count(Q, heard(P, Q)), Terms.sub(n(), Terms.integer(1)))),
                forAll(List.of(P, Q), eq(heard(P, Q), heard(Q, P))),
                forAll(List.of(P, Q, R), eq(heard(R, P), heard(R, Q))),
                forAll(List.of(P, R), eq(heard(P, R), heard(R, R))),
                forAll(List.of(P, Q, R), eq(heard(P, R), apply(Shadowed.HO.as("sho", Role.HEARD), Q, R))));

        assertThat(common)
                .allMatch(it -> CommonMailboxes.of(sequent(it, goal)).used().equals(Set.of("given")));
        assertThat(nearMisses)
                .allMatch(it -> CommonMailboxes.of(sequent(it, goal)).sequent().equals(sequent(it, goal)));
    }

    @Test
    void messages_are_common_only_where_a_hypothesis_says_so_of_all() {
        Function said = Function.of("said", List.of(Sort.PID, Sort.PID), Sort.INT, Role.ENVIRONMENT);
        Term leader = apply(Function.of("leader", List.of(), Sort.PID, Role.ENVIRONMENT));
        Term unaltered = eq(apply(said, P, Q), apply(Shadowed.TS, Q));
        // the receiver of the goal is the sender of the hypothesis
        Term goal = forAll(Q, lt(apply(said, Q, leader), apply(said, leader, Q)));
        List<Term> nearMisses = List.of(
                forAll(P, eq(apply(said, P, P), apply(Shadowed.TS, P))),
                forAll(Q, eq(apply(said, leader, Q), apply(Shadowed.TS, Q))),
                forAll(P, eq(apply(said, P, leader), apply(Shadowed.TS, leader))),
                forAll(List.of(P, Q), eq(apply(said, P, Q), apply(Shadowed.TS, P))),
                forAll(List.of(P, Q), eq(apply(said, P, Q), apply(said, Q, P))),
                forAll(List.of(P, Q), or(not(heard(P, Q)), unaltered)),
                forAll(List.of(P, Q), not(unaltered)),
                forAll(P, exists(Q, unaltered)),
                exists(List.of(P, Q), unaltered));

        CommonMailboxes common = CommonMailboxes.of(sequent(forAll(List.of(P, Q), unaltered), goal));

        assertThat(common.used()).containsExactly("given");
        assertThat(common.sequent().goal().formula())
                .hasToString(forAll(Q, lt(apply(Shadowed.TS, leader), apply(Shadowed.TS, Q)))
                        .toString());
        assertThat(nearMisses)
                .allMatch(it -> CommonMailboxes.of(sequent(it, goal)).sequent().equals(sequent(it, goal)));
    }
}
