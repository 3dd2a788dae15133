package dev.earshot.protocols.byzantine;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.mul;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.byzantine.EIGByz.Fork;
import dev.earshot.protocols.byzantine.EIGByz.Leaf;
import dev.earshot.protocols.byzantine.EIGByz.Tree;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every run of EIGByz with n = 5, f = 2 and two values. There are too many to explore, and the verifier cannot read trees. So
 * the three rounds are written here as formulas, which are compared with the code on random runs and then given to the solver.
 */
class EIGByzAmongFiveTest {
    private static final int N = 5;
    private static final int F = 2;
    private static final String EACH_ROUND = "more than (n + f)/2 in each kernel";
    private static final String ALL_ROUNDS = "n - f in all kernels";
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final Term AGREEMENT = forAll(List.of(P, Q), eq(newval(P, List.of()), newval(Q, List.of())));
    private static final Term UNANIMITY = forAll(P, exists(Q, eq(newval(P, List.of()), apply(val(0), Q))));

    private final Prover prover =
            new Prover(new Settings(Settings.USUAL.attempts(), new Effort(500_000_000, 500_000_000), N, N, N));

    /** Of a process and a label of this length, whether the leaf is 1. */
    private static Function val(int length) {
        return Function.of("val" + length, Collections.nCopies(length + 1, Sort.PID), Sort.BOOL, Role.STATE);
    }

    /** Whether all hear of q in this round, unaltered. */
    private static Term isInKernel(int round, Var q) {
        return apply(Function.of("kernel" + round, List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT), q);
    }

    private static <T> List<T> joined(List<? extends T> first, List<? extends T> second) {
        return Stream.<T>concat(first.stream(), second.stream()).toList();
    }

    private static Term newval(Term p, List<Term> label) {
        if (label.size() == F + 1) {
            return apply(val(F + 1), joined(List.of(p), label));
        }
        Var q = Var.fresh("q", Sort.PID);
        Term isChild = and(label.stream().map(each -> not(eq(each, q))).toList());
        Term ones = count(q, and(isChild, newval(p, joined(label, List.of(q)))));
        return lt(n(), add(mul(2, ones), integer(label.size())));
    }

    /** A leaf may be anything, unless its last process is in the kernel. A lost message is one of zeros. */
    private static List<Labelled> runs() {
        List<Labelled> runs = new ArrayList<>();
        List<Term> always = new ArrayList<>();
        for (int round = 0; round <= F; round++) {
            List<Var> label =
                    Stream.generate(() -> Var.fresh("l", Sort.PID)).limit(round).toList();
            Term stored = apply(val(round + 1), joined(joined(List.of(P), label), List.of(Q)));
            Term relayed = eq(stored, apply(val(round), joined(List.of(Q), label)));
            runs.add(new Labelled(
                    "relayed", forAll(joined(List.of(P, Q), label), implies(isInKernel(round, Q), relayed))));
            runs.add(new Labelled(EACH_ROUND, lt(add(n(), integer(F)), mul(2, count(Q, isInKernel(round, Q))))));
            always.add(isInKernel(round, Q));
        }
        runs.add(new Labelled(ALL_ROUNDS, le(n(), add(count(Q, and(always)), integer(F)))));
        return runs;
    }

    @Tag("medium")
    @Test
    void no_run_breaks_agreement_or_unanimity() {
        assertThat(prover.satisfiable("runs", runs(), N)).isInstanceOf(SearchResult.Found.class);
        for (Term claim : List.of(AGREEMENT, UNANIMITY)) {
            assertThat(prover.refute(new Sequent("EIGByz", runs(), new Labelled("claim", claim)), N))
                    .isInstanceOf(SearchResult.None.class);
        }
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {EACH_ROUND, ALL_ROUNDS})
    void without_either_predicate_the_solver_finds_a_run_in_which_the_code_disagrees(String dropped) {
        List<Labelled> weaker =
                runs().stream().filter(each -> !each.label().equals(dropped)).toList();

        SearchResult found = prover.refute(new Sequent("EIGByz", weaker, new Labelled("agreement", AGREEMENT)), N);

        assertThat(executed(((SearchResult.Found) found).structure())).contains(0, 1);
    }

    @Tag("medium")
    @Test
    void the_code_sends_and_decides_what_the_formulas_say() {
        Function someone = Function.of("someone", List.of(), Sort.PID, Role.SKOLEM);
        Term decision = newval(apply(someone), List.of());
        List<Integer> all = new ArrayList<>();
        Random random = new Random(1);
        for (int i = 0; i < 50; i++) {
            Structure run = anyLeaves(random);
            List<Integer> said = IntStream.range(0, N)
                    .mapToObj(p ->
                            run.toBuilder().set(someone, new Value.Process(p)).build())
                    .map(at -> Evaluator.holds(decision, at) ? 1 : 0)
                    .toList();

            assertThat(executed(run)).isEqualTo(said);
            all.addAll(said);
        }

        assertThat(Collections.frequency(all, 1)).isBetween(75, 175);
    }

    private static Structure anyLeaves(Random random) {
        Structure.Builder run = Structure.of(N);
        List<List<Value>> tuples = List.of(List.of());
        for (int length = 0; length <= F + 1; length++) {
            tuples = tuples.stream()
                    .flatMap(tuple -> IntStream.range(0, N)
                            .mapToObj(q -> EIGByzAmongFiveTest.<Value>joined(tuple, List.of(new Value.Process(q)))))
                    .toList();
            for (List<Value> tuple : tuples) {
                run.set(val(length), tuple, new Value.Truth(random.nextInt(100) < 58));
            }
        }
        return run.build();
    }

    /** The decisions of the code, where each process hears what its leaves say. A tree of zeros is lost instead. The code must send its leaves too. */
    private static List<Integer> executed(Structure leaves) {
        List<Integer> inputs = IntStream.range(0, N)
                .mapToObj(p -> tree(leaves, Pid.of(p), List.of(), 0, List.of()).value())
                .toList();
        Lockstep<EIGByz> run = Lockstep.start(Protocol.of(() -> new EIGByz(F), spec -> {}), inputs);
        for (int round = 0; round <= F; round++) {
            run.send();
            HeardOfSets sets = HeardOfSets.complete(N);
            List<HeardOfSets.Altered> altered = new ArrayList<>();
            for (Pid p : PidSet.all(N)) {
                for (Pid q : PidSet.all(N)) {
                    Tree sent = tree(leaves, q, List.of(), round, List.of());
                    Tree heard = tree(leaves, p, List.of(), round, List.of(q));
                    assertThat(run.sent(q, p).orElseThrow()).isEqualTo(sent);
                    if (!heard.toString().contains("1")) {
                        sets = sets.with(p, sets.of(p).without(q));
                    } else if (!heard.equals(sent)) {
                        altered.add(new HeardOfSets.Altered(p, q, heard));
                    }
                }
            }
            run.step(sets.altering(altered));
        }
        return run.now().processes().stream().map(p -> p.decision()).toList();
    }

    /** Of the leaves of p, those whose labels begin and end so, with so many processes before that end. */
    private static Tree tree(Structure leaves, Pid p, List<Pid> label, int depth, List<Pid> end) {
        if (label.size() < depth) {
            return new Fork(PidMap.of(
                    N,
                    q -> label.contains(q)
                            ? Optional.empty()
                            : Optional.of(tree(leaves, p, joined(label, List.of(q)), depth, end))));
        }
        List<Value> arguments = joined(List.of(p), joined(label, end)).stream()
                .<Value>map(q -> new Value.Process(q.index()))
                .toList();
        boolean isOne = leaves.valueOf(val(depth + end.size()), arguments).equals(Optional.of(new Value.Truth(true)));
        return new Leaf(isOne ? 1 : 0);
    }
}
