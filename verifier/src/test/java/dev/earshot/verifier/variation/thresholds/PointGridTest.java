package dev.earshot.verifier.variation.thresholds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Condition;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.variation.thresholds.ThresholdDerivationTest.Unguarded;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class PointGridTest {
    private static final ConditionForm FORM = ConditionForm.of(2);

    private ParameterRanges ranges;

    private PointGrid grid(Condition<Unguarded> range) {
        Protocol<Unguarded> protocol =
                Protocol.of(() -> new Unguarded(1, 1)).withClaims(spec -> spec.constrain("range", range));
        ranges = new ParameterRanges(Reader.create().read(protocol).orElseThrow());
        assertThat(ranges.kept).containsExactly("range");
        return PointGrid.of(FORM, ranges);
    }

    private List<String> added() {
        return ranges.added.stream()
                .map(it -> it.text(List.of("q1", "q2", "n"), " "))
                .toList();
    }

    private static List<List<Integer>> among(int n, PointGrid grid) {
        return grid.points().stream()
                .filter(point -> point[2] == n)
                .map(point -> List.of(point[0], point[1]))
                .toList();
    }

    @Test
    void a_parameter_without_a_bound_is_from_0_to_n() {
        PointGrid grid = grid(p -> 0 < p.q1 && p.q1 < p.n());

        assertThat(added()).containsExactly("q2 >= 0", "n >= q2");
        assertThat(among(1, grid)).isEmpty();
        assertThat(among(2, grid)).containsExactly(List.of(1, 0), List.of(1, 1), List.of(1, 2));
        assertThat(grid.largestGroup()).isEqualTo(FORM.largestGroup());
        assertThat(grid.isSample()).isFalse();
    }

    @Test
    void a_range_beyond_0_to_n_gets_no_further_bound_and_begins_at_its_end() {
        PointGrid grid = grid(p -> p.q1 >= 30 && p.q2 < -4);

        assertThat(added()).isEmpty();
        assertThat(grid.points()).allMatch(point -> point[0] >= 30 && point[1] <= -5);
        assertThat(grid.points()).anyMatch(point -> point[0] == 30).anyMatch(point -> point[1] == -5);
    }

    @Test
    void conditions_differ_on_the_points_of_such_a_range() {
        List<int[]> points = grid(p -> p.q1 >= 30).points();

        assertThat(points).anyMatch(point -> 2 * point[0] <= point[2]);
        assertThat(points).anyMatch(point -> point[2] == ConditionForm.LARGEST_FIRST_GROUP && point[0] >= 2 * point[2]);
    }

    @Test
    void large_groups_are_sampled() {
        PointGrid grid = grid(p -> p.n() >= 150 && p.n() % 3 == 1 && p.q1 >= 1);

        assertThat(grid.isSample()).isTrue();
        assertThat(grid.points())
                .hasSize(FORM.points())
                .allMatch(point -> 1 <= point[0] && point[0] <= point[2] && 0 <= point[1] && point[1] <= point[2]);
        assertThat(grid.points().stream().map(point -> point[2]).distinct()).containsExactly(151, 154, 157, 160, 163);
    }

    @Test
    void there_is_no_point_beyond_the_limits_or_in_an_empty_range() {
        assertThat(grid(p -> p.n() > 200).points()).isEmpty();
        assertThat(grid(p -> p.q1 > 1_000_000).points()).isEmpty();
        assertThat(grid(p -> p.q1 > 5 && p.q1 < 5).points()).isEmpty();
    }
}
