package dev.earshot.verifier.variation.thresholds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ConditionProposerTest {
    private static final ConditionForm FORM = new ConditionForm(1, 3, 6);
    private static final List<int[]> POINTS = IntStream.rangeClosed(1, FORM.largestGroup())
            .boxed()
            .flatMap(n -> IntStream.rangeClosed(0, n).mapToObj(value -> new int[] {value, n}))
            .toList();

    private static boolean allows(List<Inequality> condition, int[] point) {
        return condition.stream().allMatch(it -> it.allows(point));
    }

    private static long count(List<Inequality> condition) {
        return POINTS.stream().filter(point -> allows(condition, point)).count();
    }

    @Test
    @Tag("medium")
    void no_pair_of_the_form_is_more_liberal_than_the_proposed_condition() {
        List<Inequality> all = FORM.sums().stream()
                .flatMap(sum -> IntStream.rangeClosed(-ConditionForm.LARGEST_CONSTANT, ConditionForm.LARGEST_CONSTANT)
                        .mapToObj(bound -> new Inequality(sum, bound)))
                .toList();
        List<List<Inequality>> pairs = all.stream()
                .flatMap(one -> all.stream().map(other -> List.of(one, other)))
                .toList();
        for (int seed = 0; seed < 3; seed++) {
            Random random = new Random(seed);
            ConditionProposer proposer = new ConditionProposer(FORM, POINTS);
            List<List<Inequality>> left = new ArrayList<>(pairs);
            for (int i = 0; i < 8; i++) {
                int[] unsafe = POINTS.get(random.nextInt(POINTS.size()));
                left.removeIf(pair -> allows(pair, unsafe));

                proposer.exclude(unsafe);

                List<Inequality> proposed = proposer.mostLiberal().orElseThrow();
                assertThat(left)
                        .as("seed %d", seed)
                        .contains(List.of(proposed.get(0), proposed.get(proposed.size() - 1)));
                assertThat(count(proposed))
                        .as("seed %d", seed)
                        .isEqualTo(left.stream()
                                .mapToLong(ConditionProposerTest::count)
                                .max()
                                .orElseThrow());
            }
        }
    }

    @Test
    void there_is_no_condition_if_every_point_is_unsafe() {
        ConditionProposer proposer = new ConditionProposer(FORM, POINTS);

        POINTS.forEach(proposer::exclude);

        assertThat(proposer.mostLiberal()).isEmpty();
    }

    @Test
    void an_inequality_is_written_without_negative_numbers() {
        List<String> names = List.of("f", "q", "n");

        assertThat(new Inequality(List.of(-2, 3, -2), 1).text(names, " ")).isEqualTo("3 q > 2 n + 2 f");
        assertThat(new Inequality(List.of(0, 2, -1), -2).text(names, " * ")).isEqualTo("2 * q + 2 >= n");
        assertThat(new Inequality(List.of(-5, 0, 1), 3).text(names, " ")).isEqualTo("n > 5 f + 2");
        assertThat(new Inequality(List.of(1, 0, 0), 0).text(names, " ")).isEqualTo("f >= 0");
    }
}
