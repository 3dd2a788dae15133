package dev.earshot.experiments.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MeasureEstimateTest {
    private static MeasureEstimate ofValues(double... totals) {
        return ofValues(UnseenFaults.NONE, totals);
    }

    private static MeasureEstimate ofValues(UnseenFaults faults, double... totals) {
        return MeasureEstimate.of(
                        new Measure("some"),
                        IntStream.range(0, totals.length)
                                .mapToObj(run -> new MeasureEstimate.OfRun(
                                        run, new MeasureSum(MeasureSum.Kind.MEAN, totals[run], 100), 100))
                                .toList(),
                        faults)
                .orElseThrow();
    }

    @Test
    void of_two_values_that_were_always_0_one_cannot_tell() {
        CostRatio ratio = ofValues(0, 0, 0).over(ofValues(0, 0, 0), CostRatio.RISK);

        assertThat(ratio.verdict(0.05)).isEqualTo(CostRatio.Verdict.CANNOT_TELL);
    }

    @Test
    void the_interval_of_a_value_reaches_below_0_although_no_sum_does() {
        assertThat(ofValues(1, 5, 0.5).interval().low()).isNegative();
    }

    @Test
    void a_value_allows_for_the_instances_that_an_unseen_fault_would_meet() {
        UnseenFaults burst = new UnseenFaults(0, 11, 0);

        assertThat(ofValues(1, 1, 1).interval().high()).isEqualTo(0.01);
        // 3.7 bursts, each of which adds 1 in ten further instances of 300
        assertThat(ofValues(burst, 1, 1, 1).interval().high()).isBetween(0.13, 0.14);
        assertThat(ofValues(burst, 0, 0, 0)
                        .over(ofValues(1, 1, 1), CostRatio.RISK)
                        .verdict(0.05))
                .isEqualTo(CostRatio.Verdict.CANNOT_TELL);
    }

    @Test
    void huge_values_have_an_estimate_without_bounds() {
        Interval interval = ofValues(1e200, 3e200, 2e200).interval();

        assertThat(interval.isBounded()).isFalse();
        assertThat(interval.estimate()).isBetween(1.9e198, 2.1e198);
    }
}
