package dev.earshot.verifier.prove.reduction.distinct;

import static dev.earshot.verifier.logic.formula.Terms.add;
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
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Holders;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The lemmas are true where the functions are the sizes of Java's sets of values. */
class ValueCountsTest {
    private static final Function X = Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function Y = Function.of("y", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function UP = Function.of("up", List.of(Sort.PID), Sort.BOOL, Role.STATE);
    private static final Function HO = Function.of("ho", List.of(Sort.PID, Sort.PID), Sort.BOOL, Role.HEARD);
    private static final Term SOMEONE = apply(Function.of("someone", List.of(), Sort.PID, Role.SKOLEM));
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final Var R = Var.fresh("r", Sort.PID);
    private static final Term BEFORE = lt(apply(Function.NUMBER, Q), apply(Function.NUMBER, P));

    private final ValueCounts counts = new ValueCounts(UnaryOperator.identity(), UnaryOperator.identity());

    /** As the reader writes it. */
    private static Term distinct(UnaryOperator<Term> holds, Function value) {
        Term same = eq(apply(value, P), apply(value, Q));
        return count(P, and(holds.apply(P), not(exists(Q, and(BEFORE, holds.apply(Q), same)))));
    }

    /** Of the values of x that r hears, and of those of y that are up. */
    private final Sequent sequent = counts.abstracted(new Sequent(
            "values",
            List.of(
                    new Labelled("heard", forAll(R, le(distinct(q -> apply(HO, R, q), X), count(Q, apply(HO, R, Q))))),
                    new Labelled("asked", forAll(R, exists(Q, and(apply(HO, R, Q), apply(UP, Q)))))),
            new Labelled("up", le(distinct(q -> apply(UP, q), Y), count(Q, apply(UP, Q))))));

    private final List<Function> numbers = sequent.functions().stream()
            .filter(function -> function.role() == Role.SKOLEM)
            .toList();

    private Structure group(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int n = 1 + random.nextInt(5);
        int[] x = random.ints(n, 0, n).toArray();
        int[] y = random.ints(n, 0, n).toArray();
        Structure.Builder group = Structure.of(n).set((Function) ((Apply) SOMEONE).symbol(), new Value.Process(0));
        Set<Integer> up = new HashSet<>();
        for (int p = 0; p < n; p++) {
            List<Value> process = List.of(new Value.Process(p));
            boolean isUp = random.nextInt(4) > 0;
            group.set(X, process, new Value.Int(x[p])).set(Y, process, new Value.Int(y[p]));
            group.set(UP, process, new Value.Truth(isUp));
            if (isUp) {
                up.add(y[p]);
            }
            Set<Integer> heard = new HashSet<>();
            for (int q = 0; q < n; q++) {
                boolean hears = random.nextBoolean();
                group.set(HO, List.of(new Value.Process(p), new Value.Process(q)), new Value.Truth(hears));
                if (hears) {
                    heard.add(x[q]);
                }
            }
            group.set(number(1), process, new Value.Int(heard.size()));
        }
        return group.set(number(0), new Value.Int(up.size())).build();
    }

    private Function number(int arity) {
        return numbers.stream()
                .filter(function -> function.parameters().size() == arity)
                .findFirst()
                .orElseThrow();
    }

    private List<Structure> groups() {
        return IntStream.range(0, 200).mapToObj(this::group).toList();
    }

    @Test
    void every_way_has_only_true_lemmas() {
        List<Structure> groups = groups();
        Set<String> kinds = new TreeSet<>();
        Lemmas lemmas = counts.lemmas(sequent, List.of(SOMEONE)).orElseThrow();
        assertThat(groups).allMatch(group -> Evaluator.holds(lemmas.usual(), group));
        for (Lemmas.Way way : lemmas.ways()) {
            kinds.add(way.name().split(" ")[0]);
            assertThat(groups).as(way.name()).allMatch(group -> Evaluator.holds(way.lemmas(), group));
        }

        assertThat(kinds).containsExactly("bounding", "comparing", "giving", "naming", "setting");
    }

    private List<Lemmas.Way> waysAbout(int processes) {
        List<Term> about = IntStream.range(0, processes)
                .mapToObj(i -> apply(Function.of("process" + i, List.of(), Sort.PID, Role.SKOLEM)))
                .toList();
        return counts.lemmas(sequent, about).orElseThrow().ways();
    }

    @Test
    void the_ways_grow_only_linearly_with_many_sets_and_use_each_of_them() {
        assertThat(waysAbout(30).size()).isLessThanOrEqualTo(2 * waysAbout(15).size());
        assertThat(waysAbout(30)).anyMatch(way -> way.name().contains("process29"));
    }

    /** The mutants are the same lemmas, said of a number that is too large or too small. */
    @Test
    void every_lemma_is_caught_if_it_is_off_by_one() {
        Term size = apply(number(0));
        Holders up = new Holders(P, apply(UP, P), apply(Y, P));
        Values more = new Values(add(size, integer(1)), up);
        Values less = new Values(add(size, integer(-1)), up);
        Values heard = new Values(apply(number(1), R), new Holders(P, apply(HO, R, P), apply(X, P)));
        Values heardBySomeone = heard.with(Map.of(R, SOMEONE));
        Counted all = Counted.of((Bind) count(Q, apply(UP, Q)));
        Counted but = Counted.of((Bind) count(Q, apply(HO, SOMEONE, Q)));
        List<Structure> groups = groups();

        assertThat(List.of(
                        more.bounded(),
                        less.bounded(),
                        more.oneEach(),
                        less.oneEach(),
                        more.named(0),
                        more.named(2),
                        less.counted(0),
                        less.counted(2),
                        more.among(heardBySomeone, 0),
                        more.among(heardBySomeone, 1),
                        more.among(all, but, q -> apply(X, q), 0),
                        more.among(all.rest(), but, q -> apply(X, q), 1)))
                .allSatisfy(wrong -> assertThat(groups).anyMatch(group -> !Evaluator.holds(wrong, group)));
    }

    static Stream<Term> nearMisses() {
        Term same = eq(apply(X, P), apply(X, Q));
        Term atP = apply(UP, P);
        Term atQ = apply(UP, Q);
        return Stream.of(
                        and(atP, not(exists(Q, and(BEFORE, same)))),
                        not(exists(Q, and(BEFORE, atQ, same))),
                        and(atP, not(exists(Q, and(atQ, same)))),
                        and(apply(HO, P, Q), not(exists(Q, and(BEFORE, apply(HO, Q, Q), same)))),
                        and(atP, exists(Q, and(BEFORE, atQ, same))),
                        and(atP, not(forAll(Q, and(BEFORE, atQ, same)))),
                        and(atP, not(exists(Q, and(lt(apply(Y, Q), apply(Y, P)), atQ, same)))),
                        and(atP, not(exists(Q, and(BEFORE, atQ, eq(apply(X, P), apply(Y, Q)))))),
                        and(atP, not(exists(Q, and(BEFORE, atQ, same, apply(HO, P, Q))))),
                        and(atP, not(exists(Q, and(BEFORE, atQ, same, eq(apply(Y, P), apply(Y, Q)))))))
                .map(body -> count(P, body));
    }

    @ParameterizedTest
    @MethodSource("nearMisses")
    void a_count_of_another_form_stays_a_count(Term count) {
        assertThat(Holders.counted(count, UnaryOperator.identity())).isEmpty();
    }

    @Test
    void a_number_of_values_becomes_a_function_of_its_free_variables() {
        assertThat(numbers).extracting(function -> function.parameters().size()).containsExactlyInAnyOrder(0, 1);
        assertThat(Rewriting.functions(sequent.goal().formula())).doesNotContain(Function.NUMBER);
    }
}
