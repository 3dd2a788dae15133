package dev.earshot.verifier.variation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyDetails;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.variation.Stability.Spread;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StabilityTest {
    private static Report report(Verdict verdict, long effort) {
        var step = new Report.ObligationReport("step", null, verdict, effort, Duration.ZERO, false);
        var claim = new Report.ClaimReport("agreement", "invariant", null, verdict, "", List.of(step));
        return new Report(
                "Rule",
                "Rule",
                List.of(),
                "",
                List.of(),
                List.of(claim),
                null,
                List.of(),
                0,
                Map.of(),
                Optional.empty(),
                Duration.ZERO,
                ToyDetails.of(List.of(claim), List.of()));
    }

    @Test
    void the_seed_that_loses_a_proof_is_named() {
        Verdict proved = new Verdict.Proved(List.of());
        Verdict unknown = new Verdict.Unknown("out of effort", Optional.empty(), "");

        Stability stability =
                Stability.of(Map.of(3, report(proved, 20), 4, report(unknown, 90), 5, report(proved, 10)));

        assertThat(stability.obligations()).containsExactly(new Spread("step", List.of(10L, 20L, 90L), List.of(4)));
    }

    @Test
    void a_verdict_that_depends_on_the_seed_is_brittle() {
        assertThat(new Spread("", List.of(5L, 5L), List.of(1)).isBrittle()).isTrue();
        assertThat(new Spread("", List.of(5L, 5L), List.of(0, 1)).isBrittle()).isFalse();
    }

    @Test
    void effort_is_brittle_where_it_is_large_and_differs_tenfold() {
        assertThat(new Spread("", List.of(2_000_000L, 200_000L), List.of()).isBrittle())
                .isTrue();
        assertThat(new Spread("", List.of(2_000_000L, 300_000L), List.of()).isBrittle())
                .isFalse();
        assertThat(new Spread("", List.of(20_000L, 200L), List.of()).isBrittle())
                .isFalse();
    }
}
