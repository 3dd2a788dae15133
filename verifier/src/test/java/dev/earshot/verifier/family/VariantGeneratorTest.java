package dev.earshot.verifier.family;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.family.VariantGenerator.Pair;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class VariantGeneratorTest {
    @Test
    void the_rule_of_each_shape_is_exact_among_three_processes() {
        IntStream.rangeClosed(1, 3).forEach(VariantGeneratorTest::compareRules);
    }

    @Test
    @Tag("heavy")
    void and_among_up_to_five() {
        IntStream.rangeClosed(4, 5).forEach(VariantGeneratorTest::compareRules);
    }

    private static void compareRules(int n) {
        for (VariantShape shape : VariantShape.values()) {
            for (int pick = 1; pick <= n; pick++) {
                for (int decide = 1; decide <= n; decide++) {
                    ExhaustiveOracle oracle = new ExhaustiveOracle(shape, n, pick, decide);

                    assertThat(shape.isUnsafe(n, pick, decide)).as("%s", oracle).isEqualTo(oracle.isUnsafe());
                }
            }
        }
    }

    @Test
    void the_pairs_of_a_seed_lie_on_both_sides_of_the_boundary() {
        List<Pair> pairs = VariantGenerator.pairs(1, 8);

        assertThat(pairs.stream().map(pair -> pair.unsafe().firstFailure().orElseThrow()))
                .containsExactly(30, 26, 22, 18, 14, 10, 6, 2);
        assertThat(pairs.stream().map(pair -> pair.unsafe().shape())).containsExactlyInAnyOrder(VariantShape.values());
        assertThat(pairs).allMatch(pair -> pair.safe().firstFailure().isEmpty());
        assertThat(VariantGenerator.pairs(1, 8)).isEqualTo(pairs);
    }
}
