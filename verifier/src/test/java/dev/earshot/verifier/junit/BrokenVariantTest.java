package dev.earshot.verifier.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.report.Reports;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One mistake in an algorithm of four rounds, from the verifier to what a build prints. */
class BrokenVariantTest {
    @Tag("slow")
    @Test
    void a_coordinator_that_ignores_timestamps_is_told_on_one_screen() {
        Verification verification =
                Earshot.verify(ToyBudget.verifier(5)::verify, () -> new ToyLastVoting<Integer>(true));

        String summary = Reports.of(List.of(verification.report())).summary();
        List<String> failures = verification
                .tests()
                .map(test -> catchThrowable(test.getExecutable()::execute))
                .filter(AssertionError.class::isInstance)
                .map(Throwable::getMessage)
                .toList();

        assertThat(summary.lines())
                .hasSizeLessThan(60)
                .element(2)
                .asString()
                .startsWith("REFUTED  ToyLastVoting.agreement ");
        assertThat(failures.get(0))
                .startsWith("REFUTED  ToyLastVoting.agreement ")
                .contains("\n  1 Collect ", " sends ");
        assertThat(failures.subList(1, failures.size())).isNotEmpty().allMatch(line -> !line.contains("\n"));
    }
}
