package dev.earshot.verifier.prove.smt;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.ite;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.mul;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.formula.Terms.sub;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.z3.Context;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.earshot.verifier.logic.formula.Apply;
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
import dev.earshot.verifier.prove.reduction.Clause;
import dev.earshot.verifier.prove.reduction.Clauses;
import dev.earshot.verifier.prove.reduction.Flattening;
import dev.earshot.verifier.prove.reduction.Leaf;
import dev.earshot.verifier.prove.reduction.Splitting;
import dev.earshot.verifier.prove.reduction.Task;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.reduction.derivation.DerivationTrail;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.smt.GuidedSolver.Guidance;
import dev.earshot.verifier.prove.smt.script.ClauseDerivation;
import dev.earshot.verifier.prove.smt.script.Script;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The kernel derives every kind of clause, and none with a planted fault. No cross-check takes part. */
@ExtendWith(Z3OptionsReset.class)
class PlantedAxiomsTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final Function A = Function.of("a", List.of(Sort.PID), Sort.BOOL, Role.STATE);
    private static final Function X = Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function HO = Function.of("ho", List.of(Sort.PID, Sort.PID), Sort.BOOL, Role.HEARD);
    private static final Term F = apply(Function.of("f", List.of(), Sort.INT, Role.PARAMETER));
    private static final Term YES = count(Q, apply(A, Q));
    private static final Term HEARD = count(Q, and(apply(HO, P, Q), apply(A, Q)));

    private static final List<ClauseEncoding> ENCODINGS = Stream.concat(
                    ProofStrategy.TABLE.stream().map(ProofStrategy::encoding),
                    Stream.of(Tier.values()).map(ProofStrategy::preset))
            .filter(it -> !it.has(EncodingFeature.BY_MODELS))
            .distinct()
            .toList();

    /** It brings up every kind of clause. */
    private static final Leaf VARIED = leaf(
            exists(P, forAll(Q, le(apply(X, P), apply(X, Q)))),
            or(le(YES, integer(1)), le(integer(3), YES)),
            forAll(P, lt(HEARD, count(Q, apply(HO, P, Q)))),
            le(F, count(P, lt(F, HEARD))),
            le(count(Q, lt(apply(Function.POSITION, Q), F)), YES),
            forAll(P, le(F, count(Q, or(eq(Q, P), not(apply(A, Q)))))),
            forAll(P, le(F, count(Q, eq(apply(A, P), apply(A, Q))))),
            le(add(count(Q, lt(apply(X, Q), F)), count(Q, lt(integer(7), apply(X, Q)))), n()),
            forAll(P, or(forAll(Q, apply(HO, P, Q)), forAll(Q, apply(HO, Q, P)))),
            apply(A, apply(Function.IN_TURN, F)));

    private final Context context = new Context();
    private final Solver solver = context.mkSimpleSolver();
    private final Map<String, Status> answers = new HashMap<>();

    @AfterEach
    void close() {
        context.close();
    }

    private static Leaf leaf(Term goal, Term... hypotheses) {
        List<Labelled> given =
                Stream.of(hypotheses).map(it -> new Labelled("given", it)).toList();
        return new Leaf(List.of(), new Sequent("planted", given, new Labelled("goal", goal)));
    }

    private Status answer(String script) {
        return answers.computeIfAbsent(script, it -> {
            solver.push();
            solver.add(context.parseSMTLIB2String(it, null, null, null, null));
            Status status = solver.check();
            solver.pop();
            return status;
        });
    }

    private List<String> rejected(List<ClauseDerivation> derivations) {
        return derivations.stream()
                .filter(it -> !(it instanceof ClauseDerivation.Steps steps
                        && steps.scripts().stream().allMatch(step -> answer(step) == Status.UNSATISFIABLE)))
                .map(ClauseDerivation::origin)
                .toList();
    }

    private List<String> rejected(Leaf leaf, ClauseEncoding encoding, UnaryOperator<Clause> fault) {
        DerivationTrail trail = new DerivationTrail();
        return rejected(ClauseDerivation.of(
                leaf,
                trail,
                Clauses.of(leaf, encoding, trail).stream().map(fault).toList()));
    }

    private static Clause with(Clause clause, Term matrix) {
        return new Clause(clause.origin(), clause.variables(), matrix, clause.patterns());
    }

    private static UnaryOperator<Clause> in(String origin, UnaryOperator<Term> fault) {
        return it -> it.origin().equals(origin) ? with(it, fault.apply(it.matrix())) : it;
    }

    /** The formula with a bound that is off by one, a negated literal, or a disjunct less. */
    static List<Term> faults(Term formula) {
        Apply apply = (Apply) formula;
        if (apply.is(Operator.LE)) {
            return List.of(lt(apply.argument(0), apply.argument(1)));
        }
        if (apply.is(Operator.LT)) {
            return List.of(lt(add(apply.argument(0), integer(1)), apply.argument(1)));
        }
        if (!apply.is(Operator.AND) && !apply.is(Operator.OR)) {
            return List.of(not(formula));
        }
        List<Term> faults = new ArrayList<>();
        for (int i = 0; i < apply.arity(); i++) {
            List<Term> parts = new ArrayList<>(apply.arguments());
            for (Term fault : apply.argument(i) instanceof Var flag ? List.of(not(flag)) : faults(apply.argument(i))) {
                parts.set(i, fault);
                faults.add(Terms.rebuild(apply.symbol(), parts));
            }
            parts.set(i, Literal.FALSE);
            if (apply.is(Operator.OR)) {
                faults.add(or(parts));
            }
        }
        return faults;
    }

    private static ProofEvidence ofEvenSplit(UnaryOperator<Clause> fault) {
        Leaf leaf = leaf(or(lt(n(), integer(40)), lt(mul(2, YES), n()), lt(mul(2, count(Q, not(apply(A, Q)))), n())));
        Certificate claimed = new Certificate(
                List.of(new Certificate.Step(leaf, new Guidance(ClauseEncoding.WHOLE, 0, false), 1_000_000)));
        return ProofEvidence.of(new Prover(Settings.USUAL), claimed, fault);
    }

    @Test
    void a_strict_overlap_proves_that_40_processes_never_split_evenly_and_only_the_kernel_objects() {
        ProofEvidence evidence = ofEvenSplit(in("overlap", it -> faults(it).get(0)));

        assertThat(evidence.parts())
                .noneMatch(Script::quantified)
                .map(it -> answer(it.text()))
                .containsExactly(Status.UNSATISFIABLE);
        assertThat(rejected(evidence.derivations())).containsExactly("overlap");
    }

    @Test
    void an_axiom_that_simplifies_to_false_makes_no_trivial_proof() {
        ProofEvidence evidence = ofEvenSplit(in("overlap", it -> Literal.FALSE));

        assertThat(evidence.parts()).isEmpty();
        assertThat(rejected(evidence.derivations())).containsExactly("overlap");
    }

    @Test
    void two_true_axioms_cannot_share_a_witness() {
        UnaryOperator<Term> shared = matrix -> Rewriting.replace(
                matrix,
                (function, at) ->
                        apply(function.role() == Role.SKOLEM ? function.as("member", Role.SKOLEM) : function, at));

        assertThat(rejected(leaf(le(YES, F)), ClauseEncoding.WHOLE, in("co-wit", shared)))
                .containsExactly("co-wit");
    }

    @Test
    void the_notes_cannot_add_a_premise() {
        DerivationTrail trail = new DerivationTrail();
        List<Clause> clauses = Clauses.of(leaf(lt(F, n()), lt(F, integer(1))), ClauseEncoding.WHOLE, trail);

        assertThat(ClauseDerivation.of(leaf(lt(F, n())), trail, clauses))
                .contains(new ClauseDerivation.Refused("given", "a formula is assumed that is no premise"));
    }

    @Test
    @Tag("medium")
    void every_clause_of_every_encoding_is_derived() {
        for (ClauseEncoding encoding : ENCODINGS) {
            assertThat(rejected(VARIED, encoding, it -> it)).as("%s", encoding).isEmpty();
        }
    }

    @Test
    @Tag("medium")
    void the_size_of_a_range_of_positions_is_derived_however_it_is_written() {
        Term position = apply(Function.POSITION, Q);
        for (Term k : List.of(F, n(), integer(0), integer(1), integer(9), mul(2, F), sub(n(), F))) {
            for (Term range : List.of(lt(position, k), le(position, k), lt(k, position), le(k, position))) {
                assertThat(rejected(
                                leaf(le(count(Q, range), F)),
                                ClauseEncoding.NARROW.with(EncodingFeature.PROGRESSIONS),
                                it -> it))
                        .as("%s", range)
                        .isEmpty();
            }
        }
    }

    @Test
    @Tag("medium")
    void the_clauses_of_random_sequents_are_derived() {
        assertDerived(0, 60);
    }

    @Test
    @Tag("heavy")
    void so_are_those_of_many_more() {
        assertDerived(60, 1000);
    }

    private void assertDerived(int firstSeed, int end) {
        int leaves = 0;
        for (int seed = firstSeed; seed < end; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ClauseEncoding encoding = ENCODINGS.get(random.nextInt(ENCODINGS.size()));
            Sequent sequent = seed % 5 == 0
                    ? new RandomThresholdRound(seed).wrong()
                    : leaf(closed(random), closed(random), closed(random)).sequent();
            for (Task task : Splitting.tasks(new Flattening(sequent).plain(), false).stream()
                    .limit(2)
                    .toList()) {
                if (task instanceof Leaf leaf) {
                    leaves++;
                    assertThat(rejected(leaf, encoding, it -> it))
                            .as("seed " + seed)
                            .isEmpty();
                }
            }
        }
        assertThat(leaves).isGreaterThan((end - firstSeed) / 2);
    }

    private static Term closed(SplittableRandom random) {
        Term term = new Shadowed(random, true).term(Sort.BOOL, 4).term();
        for (Var variable : Shadowed.VARIABLES) {
            term = random.nextBoolean() ? forAll(variable, term) : exists(variable, term);
        }
        return term;
    }

    @Test
    @Tag("medium")
    void a_clause_that_is_cut_into_pieces_is_derived() {
        Term large = apply(A, P);
        for (int i = 0; i < 20; i++) {
            large = ite(lt(apply(X, P), mul(i, F)), large, eq(large, lt(F, integer(i))));
        }
        Leaf leaf = leaf(lt(F, n()), forAll(P, large));

        assertThat(Clauses.of(leaf, ClauseEncoding.WHOLE)).map(Clause::origin).contains("definition of piece1");
        assertThat(rejected(leaf, ClauseEncoding.WHOLE, it -> it)).isEmpty();
    }

    @Test
    @Tag("medium")
    void a_fault_in_any_axiom_is_caught() {
        Set<String> planted = new HashSet<>();
        Set<String> origins = new TreeSet<>();
        List<String> survivors = new ArrayList<>();
        for (ClauseEncoding encoding : ENCODINGS) {
            DerivationTrail trail = new DerivationTrail();
            for (Clause clause : Clauses.of(VARIED, encoding, trail)) {
                origins.add(clause.origin());
                for (Term fault : clause.matrix() instanceof Apply ? faults(clause.matrix()) : List.<Term>of()) {
                    if (planted.add(fault.toString())
                            && rejected(ClauseDerivation.of(VARIED, trail, List.of(with(clause, fault))))
                                    .isEmpty()) {
                        survivors.add(clause.origin() + ": " + fault);
                    }
                }
            }
        }
        assertThat(origins)
                .contains("overlap", "honest in both", "one lap", "least", "sum of counts", "more than 2 in set1");
        assertThat(planted).hasSizeGreaterThan(300);
        // the interval of set5 is guessed right, so its size stays true whatever its exception is
        String size = Clauses.of(VARIED, ClauseEncoding.NARROW.with(EncodingFeature.PROGRESSIONS)).stream()
                .filter(it -> it.origin().equals("number of positions"))
                .map(it -> ((Apply) it.matrix()).argument(1).toString())
                .findFirst()
                .orElseThrow();
        survivors.removeIf(it -> it.startsWith("number of positions") && it.endsWith(size));
        // set2 is the intersection of the other two, so this clause stays true whatever its exception is
        assertThat(survivors).allMatch(it -> it.contains(": card(set1) + card(set3(p)) <= card(set2(p)) + n"));
    }
}
