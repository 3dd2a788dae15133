package dev.earshot.protocols.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.HeardOfSets.Altered;
import dev.earshot.specs.Pid;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlteredAteTest {
    private static Protocol<AlteredAte<Integer>> protocol(int t, int e, int alpha) {
        return Protocol.of(() -> new AlteredAte<Integer>(t, e, alpha));
    }

    private static Protocol<Ate<Integer>> misled(int t, int e, int altered) {
        return Protocol.of(() -> new Ate<Integer>(t, e), spec -> {
            spec.assume(ValueFaults.atMostAltered(p -> altered));
            spec.property("agreement", Consensus.agreement());
        });
    }

    @Test
    void one_altered_message_to_each_keeps_nobody_from_adopting_and_hinders_a_decision() {
        Lockstep<AlteredAte<Integer>> run = Lockstep.start(protocol(4, 4, 1), List.of(1, 1, 1, 1, 0));

        run.step(HeardOfSets.complete(5).altering(List.of(new Altered(Pid.of(0), Pid.of(1), 0))));
        assertThat(run.now().processes()).extracting(p -> p.x).containsOnly(1);
        assertThat(run.now().processes()).noneMatch(p -> p.decided());
        run.step(HeardOfSets.complete(5).altering(List.of(new Altered(Pid.of(0), Pid.of(1), 0))));

        assertThat(run.now().processes()).extracting(p -> p.decided()).containsExactly(false, true, true, true, true);
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"4, 2, 2, 0", "5, 4, 4, 1", "9, 8, 8, 2"})
    void no_claim_breaks_while_at_most_alpha_messages_to_each_are_altered(int n, int t, int e, int alpha) {
        Checks.noClaimBreaksInFewRuns(protocol(t, e, alpha), n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"4, 2, 2, 0", "5, 4, 4, 1", "9, 8, 8, 2"})
    void no_claim_breaks_while_at_most_alpha_messages_to_each_are_altered_in_many_runs(int n, int t, int e, int alpha) {
        Checks.noClaimBreaks(protocol(t, e, alpha), n);
    }

    /** Exhaustive over all heard-of sets and two values; the numbers of safe pairs are known from model checking. */
    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"4, 1, 0", "5, 1, 1", "6, 1, 2", "7, 1, 4"})
    void the_constraint_allows_exactly_the_safe_thresholds(int n, int alpha, int safe) {
        List<String> allowed = new ArrayList<>();
        List<String> found = new ArrayList<>();
        for (int t = 0; t < n; t++) {
            for (int e = 0; e < n; e++) {
                if (protocol(t, e, alpha).brokenConstraint(n).isEmpty()) {
                    allowed.add(t + "," + e);
                }
                if (new ThresholdExplorer(misled(t, e, alpha), n, alpha).isSafe()) {
                    found.add(t + "," + e);
                }
            }
        }

        assertThat(found).hasSize(safe).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({"3, 4, 1", "4, 3, 1", "3, 3, 1", "4, 4, 2"})
    void lower_thresholds_and_more_altered_messages_break_agreement_in_a_run(int t, int e, int altered) {
        Exploration found = Explorer.explore(misled(t, e, altered), ExplorationOptions.of(5));

        assertThat(found).isInstanceOf(Exploration.Refuted.class);
        assertThat(((Exploration.Refuted) found)
                        .counterexamples()
                        .get(0)
                        .trace()
                        .schedule()
                        .rounds())
                .anyMatch(round -> !round.altered().isEmpty());
    }
}
