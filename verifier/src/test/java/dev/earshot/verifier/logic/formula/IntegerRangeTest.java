package dev.earshot.verifier.logic.formula;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class IntegerRangeTest {
    private static final List<Var> VARIABLES =
            List.of(Var.fresh("a", Sort.INT), Var.fresh("b", Sort.INT), Var.fresh("c", Sort.INT));

    private static final int CASES = 3_000;

    @Test
    void the_interval_of_a_term_contains_each_of_its_values() {
        int narrow = 0;
        for (int seed = 0; seed < CASES; seed++) {
            Random random = new Random(seed);
            Map<Var, long[]> ends = new HashMap<>();
            for (Var variable : VARIABLES) {
                long low = random.nextInt(13) - 6;
                ends.put(variable, new long[] {low, low + random.nextInt(5)});
            }
            Term term = term(random, 4);

            IntegerRange interval =
                    IntegerRange.of(term, leaf -> IntegerRange.of(ends.get(leaf)[0], ends.get(leaf)[1]));

            long[] reached = reached(term, ends);
            assertThat(interval.contains(IntegerRange.of(reached[0], reached[1])))
                    .as(
                            "seed %d: %s is from %d to %d, and said to be in %s",
                            seed, term, reached[0], reached[1], interval)
                    .isTrue();
            narrow += interval.equals(IntegerRange.of(reached[0], reached[1])) ? 1 : 0;
        }
        assertThat(narrow).as("how often nothing else is in it").isGreaterThan(CASES / 3);
    }

    @Test
    void a_remainder_is_smaller_than_its_divisor() {
        Var a = VARIABLES.get(0);
        Term remainder = Terms.mod(a, Terms.integer(10));

        assertThat(IntegerRange.of(remainder, leaf -> IntegerRange.of(Integer.MIN_VALUE, Integer.MAX_VALUE)))
                .isEqualTo(IntegerRange.of(-9, 9));
    }

    @Test
    void an_open_end_stays_open() {
        Var a = VARIABLES.get(0);
        IntegerRange fromTwo = new IntegerRange(BigInteger.TWO, null);

        assertThat(IntegerRange.of(Terms.mul(-3, a), leaf -> fromTwo))
                .isEqualTo(new IntegerRange(null, BigInteger.valueOf(-6)));
        assertThat(IntegerRange.of(Terms.add(a, VARIABLES.get(1)), leaf -> leaf == a ? fromTwo : IntegerRange.ALL))
                .isEqualTo(IntegerRange.ALL);
        assertThat(IntegerRange.of(0, 9).contains(fromTwo)).isFalse();
        assertThat(fromTwo.contains(IntegerRange.of(2, 9))).isTrue();
    }

    /** The smallest and the largest value over all values of the variables. */
    private static long[] reached(Term term, Map<Var, long[]> ends) {
        long[] reached = {Long.MAX_VALUE, Long.MIN_VALUE};
        Structure structure = Structure.of(1).build();
        Map<Var, Value> values = new HashMap<>();
        each(ends, 0, values, () -> {
            long value = ((Value.Int) Evaluator.evaluate(term, structure, values)).value();
            reached[0] = Math.min(reached[0], value);
            reached[1] = Math.max(reached[1], value);
        });
        return reached;
    }

    private static void each(Map<Var, long[]> ends, int index, Map<Var, Value> values, Runnable then) {
        if (index == VARIABLES.size()) {
            then.run();
            return;
        }
        Var variable = VARIABLES.get(index);
        for (long value = ends.get(variable)[0]; value <= ends.get(variable)[1]; value++) {
            values.put(variable, new Value.Int(value));
            each(ends, index + 1, values, then);
        }
    }

    private static Term term(Random random, int depth) {
        if (depth == 0 || random.nextInt(5) == 0) {
            return random.nextInt(4) == 0
                    ? Terms.integer(random.nextInt(9) - 4)
                    : VARIABLES.get(random.nextInt(VARIABLES.size()));
        }
        Term a = term(random, depth - 1);
        return switch (random.nextInt(6)) {
            case 0, 1 -> Terms.add(a, term(random, depth - 1));
            case 2 -> Terms.mul(random.nextInt(7) - 3, a);
            case 3 -> Terms.div(a, Terms.integer(1 + random.nextInt(4)));
            case 4 -> Terms.mod(a, Terms.integer(1 + random.nextInt(4)));
            default -> Terms.ite(Terms.lt(a, Terms.integer(random.nextInt(5))), term(random, depth - 1), a);
        };
    }
}
