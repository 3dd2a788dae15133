package dev.earshot.verifier.prove.reduction.kernel;

import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.ite;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.mul;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.formula.Terms.sub;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KernelTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final Var I = Var.fresh("i", Sort.INT);
    private static final Var K = Var.fresh("k", Sort.INT);
    private static final Term W = use("w", Sort.PID);
    private static final Term RELATED = use("related", Sort.BOOL, P, Q);

    private final Kernel kernel = new Kernel(List.of(exists(P, a(P))));

    private static Term use(String name, Sort sort, Term... arguments) {
        return apply(Function.of(name, Stream.of(arguments).map(Term::sort).toList(), sort, Role.STATE), arguments);
    }

    private static Term a(Term process) {
        return use("a", Sort.BOOL, process);
    }

    private static Term b(Term process) {
        return use("b", Sort.BOOL, process);
    }

    private static void assertRefused(String why, Supplier<?> rule) {
        assertThatThrownBy(rule::get).isInstanceOf(SideConditionException.class).hasMessage(why);
    }

    /** Whether, in each of many random structures, some process w makes the formula true for all its variables. */
    private static boolean holds(Term formula) {
        Term closed = forAll(List.copyOf(formula.free()), formula);
        Random random = new Random(0);
        return IntStream.range(0, 200).allMatch(trial -> {
            Structure.Builder builder = Structure.of(1 + trial % 4).integers(-5, 9);
            for (Function function : Rewriting.functions(formula)) {
                if (function.result() == Sort.BOOL) {
                    Map<List<Value>, Value> table = new HashMap<>();
                    builder.computed(
                            function,
                            at -> table.computeIfAbsent(List.copyOf(at), any -> new Value.Truth(random.nextBoolean())));
                }
            }
            Structure structure = builder.build();
            return structure.domain(Sort.PID).stream()
                    .anyMatch(w -> Evaluator.holds(
                            closed,
                            structure.toBuilder()
                                    .set((Function) ((Apply) W).symbol(), w)
                                    .build()));
        });
    }

    private static void assertTrueAndTight(Term formula) {
        Term stricter = Rewriting.rewrite(
                formula,
                it -> it instanceof Apply test && test.is(Operator.LE) ? lt(test.argument(0), test.argument(1)) : it);

        assertThat(holds(formula)).as("%s", formula).isTrue();
        assertThat(holds(stricter)).as("%s", stricter).isFalse();
    }

    @Test
    void a_negative_sum_has_a_negative_share() {
        Term first = apply(Function.IN_TURN, integer(0));
        Term second = apply(Function.IN_TURN, integer(1));
        Term sum = sub(ite(a(first), n(), count(P, b(P))), mul(2, count(P, a(P))));

        for (long weight = -2; weight <= 2; weight++) {
            assertThat(holds(new Kernel(List.of())
                            .count(W, sum, weight, List.of(first, second))
                            .formula()))
                    .as("weight " + weight)
                    .isTrue();
        }
        assertTrueAndTight(kernel.count(W, sum, 0, List.of()).formula());
    }

    @Test
    void each_point_may_have_its_own_weight() {
        List<Term> points = List.of(apply(Function.IN_TURN, integer(0)), apply(Function.IN_TURN, integer(1)));
        Term sum = sub(count(P, b(P)), count(P, a(P)));

        for (List<Long> weights : List.of(List.of(-2L, 1L), List.of(0L, 2L))) {
            assertThat(holds(
                            new Kernel(List.of()).count(W, sum, weights, points).formula()))
                    .as("%s", weights)
                    .isTrue();
        }
        assertTrueAndTight(
                new Kernel(List.of()).count(W, sum, List.of(1L, -1L), points).formula());
        assertRefused("each point needs one weight", () -> kernel.count(W, sum, List.of(1L), points));
    }

    @Test
    void a_set_that_is_not_empty_has_extremes() {
        for (boolean isLeast : List.of(true, false)) {
            assertTrueAndTight(new Kernel(List.of())
                    .extreme(W, P, a(P), count(Q, RELATED), isLeast)
                    .formula());
        }
    }

    @Test
    void double_counting_is_true_and_needs_each_of_its_cases() {
        Apply cases = (Apply) kernel.lemma(new DoubleCountingLemma(P, a(P), Q, b(Q), RELATED, K))
                .formula();

        assertTrueAndTight(cases);
        assertThat(cases.arguments())
                .noneMatch(dropped -> holds(or(cases.arguments().stream()
                        .filter(it -> !it.equals(dropped))
                        .toList())));
    }

    @Test
    void the_lemmas_of_the_ring_are_true_and_not_of_a_smaller_one() {
        assertThat(List.of(
                        RingPositionLemma.position(P),
                        RingPositionLemma.laps(I),
                        RingPositionLemma.distance(I, K),
                        RingPositionLemma.prefix(K)))
                .map(RingPositionLemma::formula)
                .allMatch(KernelTest::holds)
                .noneMatch(it -> holds(Rewriting.replace(
                        it,
                        (function, at) -> function.equals(Function.N) ? sub(n(), integer(1)) : apply(function, at))));
    }

    @Test
    void instances_and_witnesses_go_in_the_right_direction() {
        Bind all = (Bind) forAll(P, a(P));
        Bind some = (Bind) exists(P, a(P));

        assertThat(kernel.instance(all, List.of(Q)).formula()).isSameAs(implies(all, a(Q)));
        assertThat(kernel.instance(some, List.of(Q)).formula()).isSameAs(implies(a(Q), some));
        assertThat(kernel.choose(some, List.of(W)).formula()).isSameAs(implies(some, a(W)));
    }

    @Test
    void a_ground_step_identifies_binders_only_up_to_their_bound_variables() {
        List<DerivedFact> given = List.of(kernel.premise(exists(P, a(P))));

        assertThat(kernel.ground(exists(Q, a(Q)), given).steps()).isEmpty();
        assertThat(List.of(
                        forAll(P, a(P)),
                        eq(count(P, RELATED), count(Q, RELATED)),
                        eq(forAll(P, exists(Q, RELATED)), forAll(Q, exists(P, RELATED)))))
                .allSatisfy(
                        goal -> assertThat(kernel.ground(goal, given).steps()).hasSize(1));
    }

    @Test
    void a_fact_keeps_the_ground_steps_of_those_that_it_is_made_from() {
        DerivedFact wrong = kernel.substitute(kernel.ground(a(P), List.of()), Map.of(P, W));

        assertThat(kernel.certify(kernel.ground(a(W), List.of(wrong)), a(W))).containsExactly(not(a(P)));
        assertRefused("another formula was derived", () -> kernel.certify(wrong, a(P)));
    }

    @Test
    void a_fact_of_another_proof_is_refused() {
        DerivedFact foreign = new Kernel(List.of(Literal.FALSE)).premise(Literal.FALSE);

        assertRefused("a fact is of another proof", () -> kernel.ground(Literal.FALSE, List.of(foreign)));
        assertRefused("a fact is of another proof", () -> kernel.substitute(foreign, Map.of()));
        assertRefused("a fact is of another proof", () -> kernel.certify(foreign, Literal.FALSE));
    }

    @Test
    void only_a_fresh_symbol_is_defined() {
        Term c = use("c", Sort.BOOL);
        Term d = use("d", Sort.BOOL);
        Term s = use("s", Kernel.SET);
        Term v = use("v", Sort.PID);
        kernel.define(c, b(W));

        assertRefused("a already has a meaning", () -> kernel.define(a(P), Literal.FALSE));
        assertRefused("n already has a meaning", () -> kernel.define(n(), integer(0)));
        assertRefused("b already has a meaning", () -> kernel.define(b(P), not(c)));
        assertRefused("c already has a meaning", () -> kernel.define(c, Literal.TRUE));
        assertRefused("d already has a meaning", () -> kernel.define(d, not(d)));
        assertRefused("s already has a meaning", () -> kernel.set(s, P, not(apply(Kernel.IN, P, s))));
        assertRefused("w already has a meaning", () -> kernel.choose((Bind) exists(P, a(P)), List.of(W)));
        assertRefused("w already has a meaning", () -> kernel.extreme(W, P, a(P), n(), true));
        assertRefused("v already has a meaning", () -> kernel.count(v, mul(-1, n()), 1, List.of(v)));
    }

    @Test
    void the_parameters_of_a_definition_are_distinct_and_include_its_variables() {
        String loose = "w depends on a variable that is no parameter";
        String repeated = "the parameters of c are not distinct variables";

        assertRefused(loose, () -> kernel.define(W, P));
        assertRefused(loose, () -> kernel.choose((Bind) exists(Q, RELATED), List.of(W)));
        assertRefused(loose, () -> kernel.count(W, count(Q, RELATED), 0, List.of()));
        assertRefused(loose, () -> kernel.count(W, n(), 1, List.of(P)));
        assertRefused(loose, () -> kernel.extreme(W, P, RELATED, n(), true));
        assertRefused(repeated, () -> kernel.define(use("c", Sort.PID, P, P), P));
        assertRefused(repeated, () -> kernel.define(use("c", Sort.PID, a(P)), P));
        assertRefused(repeated, () -> kernel.set(use("c", Kernel.SET, P), P, a(P)));
    }

    @Test
    void each_rule_refuses_what_it_is_not_true_of() {
        assertRefused("a premise has a free variable", () -> new Kernel(List.of(a(P))));
        assertRefused("a premise speaks of sets", () -> new Kernel(List.of(a(use("s", Kernel.SET)))));
        assertRefused("only a function can be defined", () -> kernel.define(P, Q));
        assertRefused("a count has no instances", () -> kernel.instance((Bind) count(P, a(P)), List.of(Q)));
        assertRefused(
                "only an existential formula has witnesses", () -> kernel.choose((Bind) forAll(P, a(P)), List.of(W)));
        assertRefused(
                "only processes are finitely many", () -> kernel.extreme(use("m", Sort.INT), I, Literal.TRUE, I, true));
        assertRefused("no sum over processes", () -> kernel.count(W, sub(n(), integer(2)), 0, List.of()));
        assertRefused("no sum over processes", () -> kernel.count(W, use("f", Sort.INT), 0, List.of()));
        assertRefused("pairs need two variables", () -> new DoubleCountingLemma(P, a(W), P, b(W), RELATED, K));
        assertRefused(
                "a set depends on a member of the other",
                () -> new DoubleCountingLemma(P, RELATED, Q, b(Q), RELATED, K));
        assertRefused(
                "the number of partners depends on a member",
                () -> new DoubleCountingLemma(P, a(P), Q, b(Q), RELATED, count(Q, RELATED)));
    }

    @Test
    void the_kernel_has_fewer_than_1000_lines() throws IOException {
        int lines = 0;
        try (Stream<Path> files = Files.list(Path.of("src/main/java/dev/earshot/verifier/prove/reduction/kernel"))) {
            for (Path file : files.toList()) {
                lines += Files.readAllLines(file).size();
            }
        }

        assertThat(lines).isBetween(1, 999);
    }
}
