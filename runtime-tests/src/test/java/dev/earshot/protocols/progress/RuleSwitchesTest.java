package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.sim.Episode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each rule of the runtime can be switched off alone. */
@NullMarked
class RuleSwitchesTest {
    private static final String HUB = "delay: 1ms + p0 p1 <-> p2 p3 30ms";

    /** A run in which p2 misses the first phase. */
    private static Episode<?> withALaggard(String rules) {
        return Schedules.run(Schedules.setting("LastVoting", 3, "partition: p0 p1 | p2@0ms..5s", "rules: " + rules))
                .episode();
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "fallback, TWO_SITES",
        "telling, DECIDED_PROCESSES_MUST_TELL",
        "early-telling, DECIDED_PROCESSES_MUST_TELL"
    })
    void a_run_that_needs_a_rule_fails_without_it(String rule, ProgressRuleWitness witness) {
        assertThat(witness.passesUnder(ProgressRuleWitness.RULES)).isTrue();
        assertThat(witness.passesUnder(ProgressRuleWitness.RULES + " - " + rule))
                .isFalse();
    }

    @Test
    void an_instance_that_falls_back_says_so() {
        assertThat(Schedules.run(Schedules.setting("OneThirdRule", 5, HUB))
                        .episode()
                        .help())
                .contains(RuntimeRule.FALLBACK);
        assertThat(Schedules.run(Schedules.setting("OneThirdRule", 5)).episode().help())
                .isEmpty();
    }

    @Test
    void in_plain_rounds_a_laggard_computes_its_own_result() {
        assertThat(withALaggard("0.8").result(2).orElseThrow().learnedFrom()).isNotNegative();
        assertThat(withALaggard("plain").result(2).orElseThrow().round()).isNotNegative();
        assertThat(withALaggard("plain").help()).isEmpty();
    }

    @Test
    void processes_that_do_not_go_quiet_keep_closing_rounds() {
        assertThat(roundsUntilAHeal("0.8 - telling")).isEqualTo(4);
        assertThat(roundsUntilAHeal("0.8 - telling - quiet")).isGreaterThan(8);
    }

    private static int roundsUntilAHeal(String rules) {
        SingleInstance<?> run = Schedules.run(
                Schedules.setting("LastVoting", 3, "partition: p0 p1 | p2@0ms..5s", "limit: 90ms", "rules: " + rules));
        return run.episode().record().processes().get(0).rounds().size();
    }
}
