package dev.earshot.verifier.prove.reduction.regions;

import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The search among regions against a list of all of them, for random sets and facts about a bit and two small numbers. */
class SizeConflictFinderTest {
    private static final int SEEDS = 150;
    private static final int SETS = 4;
    private static final Var E = Var.fresh("e", Sort.PID);
    private static final Function HEARD = Function.of("heard", List.of(Sort.PID), Sort.BOOL, Role.STATE);
    private static final Function X = Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function TS = Function.of("ts", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final List<Term> SIZES = IntStream.range(0, SETS)
            .mapToObj(i -> apply(Function.of("size" + i, List.of(), Sort.INT, Role.PARAMETER)))
            .toList();

    private static final List<Structure> PROCESSES = IntStream.range(0, 2 * 5 * 5)
            .mapToObj(i -> Structure.of(1)
                    .otherwise(HEARD, new Value.Truth(i % 2 == 0))
                    .otherwise(X, new Value.Int(i / 2 % 5 - 2))
                    .otherwise(TS, new Value.Int(i / 10 - 2))
                    .build())
            .toList();

    private static Term formula(SplittableRandom random, int depth) {
        if (depth > 0) {
            Term first = formula(random, depth - 1);
            Term second = formula(random, random.nextInt(depth));
            return random.nextBoolean() ? and(first, second) : or(first, second);
        }
        Term constant = integer(random.nextInt(2));
        Term atom = switch (random.nextInt(4)) {
            case 0 -> apply(HEARD, E);
            case 1 -> eq(apply(X, E), constant);
            case 2 -> le(apply(TS, E), constant);
            default -> eq(apply(X, E), apply(TS, E));
        };
        return random.nextBoolean() ? atom : not(atom);
    }

    private static boolean holds(Term formula, Structure process) {
        return Evaluator.holds(forAll(E, formula), process);
    }

    private static List<Structure> allowed(List<Term> facts) {
        return PROCESSES.stream().filter(it -> holds(and(facts), it)).toList();
    }

    private static long weight(List<Long> weights, List<Term> members, Structure process) {
        return IntStream.range(0, SETS)
                .filter(i -> holds(members.get(i), process))
                .mapToLong(weights::get)
                .sum();
    }

    /** That the weighted sizes are at least {@code times * n + constant}. */
    private static LinearBound atLeast(List<Long> weights, long times, long constant) {
        Map<Term, Long> factors = new LinkedHashMap<>(Map.of(n(), -times));
        IntStream.range(0, SETS).forEach(i -> factors.put(SIZES.get(i), weights.get(i)));
        return new LinearBound(factors, -constant);
    }

    private static Optional<SizeConflictFinder.Conflict> conflict(
            List<Term> members, List<Term> facts, LinearBound... bounds) {
        VennDiagram diagram = new VennDiagram(
                members,
                facts,
                term -> term instanceof Literal it ? OptionalLong.of(it.value()) : OptionalLong.empty());
        return new SizeConflictFinder(SIZES, List.of(bounds), diagram).find();
    }

    @Test
    void a_bound_conflicts_exactly_if_it_asks_more_than_the_heaviest_region_has() {
        int conflicts = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Term> members =
                    Stream.generate(() -> formula(random, 2)).limit(SETS).toList();
            List<Term> facts = List.of(formula(random, 1), or(formula(random, 0), formula(random, 0)));
            List<Long> weights = random.longs(SETS, -3, 4).boxed().toList();
            OptionalLong heaviest = allowed(facts).stream()
                    .mapToLong(it -> weight(weights, members, it))
                    .max();
            if (heaviest.isEmpty() || weights.stream().allMatch(it -> it == 0)) {
                continue;
            }

            assertThat(conflict(members, facts, atLeast(weights, heaviest.getAsLong() - 1, 1))
                            .map(it -> it.weights()))
                    .as("seed %d", seed)
                    .isEmpty();
            SizeConflictFinder.Conflict found = conflict(members, facts, atLeast(weights, heaviest.getAsLong(), 1))
                    .orElseThrow();
            assertThat(allowed(found.facts().stream().map(facts::get).toList()))
                    .as("seed %d: the facts that it names suffice", seed)
                    .allMatch(it -> weight(found.weights(), members, it) <= found.most());
            conflicts++;
        }
        assertThat(conflicts).isGreaterThan(SEEDS / 2);
    }

    @Test
    void the_holders_of_a_decision_count_twice_against_a_plurality_of_another_value() {
        Term holds = eq(apply(X, E), integer(0));
        Term heard = apply(HEARD, E);
        List<Term> members = List.of(holds, heard, and(heard, holds), and(heard, eq(apply(X, E), integer(1))));
        LinearBound locked = atLeast(List.of(3L, 0L, 0L, 0L), 2, 1);
        LinearBound outvoted = atLeast(List.of(0L, 0L, -1L, 1L), 0, 0);

        assertThat(conflict(members, List.of(), locked, outvoted, atLeast(List.of(0L, 3L, 0L, 0L), 2, 1)))
                .contains(new SizeConflictFinder.Conflict(List.of(2L, 1L, -1L, 1L), 2, List.of()));
        assertThat(conflict(members, List.of(), locked, outvoted, atLeast(List.of(0L, 2L, 0L, 0L), 1, 1)))
                .isEmpty();
    }
}
