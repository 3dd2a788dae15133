package dev.earshot.verifier.pipeline.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
class LivenessBudgetTest {
    @Test
    @Tag("medium")
    void the_budget_is_the_effort_of_the_proofs_unless_they_are_cheap() {
        List<ClaimReport> cheap = ToyBudget.verifier().verify(Polls.patient()).claims();
        long effort = cheap.stream()
                .flatMap(claim -> claim.obligations().stream())
                .mapToLong(ObligationReport::effort)
                .sum();
        List<ClaimReport> costly = Collections.nCopies(10_000, cheap).stream()
                .flatMap(List::stream)
                .toList();

        assertThat(LivenessBudget.of(cheap, Settings.USUAL)).isEqualTo(5_000_000);
        assertThat(LivenessBudget.of(cheap, Settings.USUAL.times(3))).isEqualTo(15_000_000);
        assertThat(LivenessBudget.of(costly, Settings.USUAL)).isEqualTo(10_000 * effort);
    }

    @Test
    void a_round_for_which_no_budget_is_left_is_reported_as_not_checked() {
        ReadChain read = new ReadChain(Polls.hasty());
        read.prover.cancel();

        LivenessRequirements liveness = read.examined(-1);

        assertThat(liveness.warnings()).isEmpty();
        assertThat(liveness.unchecked()).anyMatch(line -> line.startsWith("enough() of round Ask "));
    }
}
