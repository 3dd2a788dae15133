package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each {@link ProgressRuleWitness} passes, and fails in a runtime without its rule. */
class RuleMutantsTest {
    static Stream<Arguments> mutants() {
        return Stream.of(
                Arguments.of("progress.ProgressState", "hasTakenTooLong", false, ProgressRuleWitness.TWO_SITES),
                Arguments.of(
                        "progress.TimedPhaseSchedule", "contains", false, ProgressRuleWitness.BACKOFF_WITHOUT_TIMEOUTS),
                Arguments.of("progress.TimedFallback", "isComplete", true, ProgressRuleWitness.TWO_SITES),
                Arguments.of(
                        "progress.TimedFallback", "isHopeful", false, ProgressRuleWitness.HEARD_AGAIN_AFTER_AN_OUTAGE),
                Arguments.of(
                        "progress.TimedFallback", "outnumbersLiars", true, ProgressRuleWitness.UNHEARD_AMONG_LIARS),
                Arguments.of(
                        "progress.ProgressRules", "boundsLiars", false, ProgressRuleWitness.LIAR_WITH_A_FAST_CLOCK),
                Arguments.of(
                        "progress.ProgressRules",
                        "announcesAlways",
                        false,
                        ProgressRuleWitness.SYNCHRONOUS_WITH_NOTHING_TO_SEND),
                Arguments.of(
                        "progress.SynchronousRounds",
                        "isTimed",
                        false,
                        ProgressRuleWitness.SYNCHRONOUS_WITH_A_SLOW_LINK),
                Arguments.of(
                        "progress.MessageRetention", "mayLeave", true, ProgressRuleWitness.RESTART_DURING_AN_OUTAGE),
                Arguments.of(
                        "progress.MessageRetention",
                        "isWanted",
                        false,
                        ProgressRuleWitness.LEFT_BEHIND_AND_THEN_NEEDED),
                Arguments.of("progress.TimedFallback", "repeatsTo", true, ProgressRuleWitness.QUEUES_AFTER_A_PAUSE),
                Arguments.of(
                        "core.RoundMachine", "owesResult", false, ProgressRuleWitness.DECIDED_PROCESSES_MUST_TELL));
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource
    void the_run_is_decided_in_time(ProgressRuleWitness witness) {
        assertThat(ProgressRuleWitness.passes(witness.name())).isTrue();
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("mutants")
    void it_is_not_if_a_method_gives_a_constant(String type, String method, boolean value, ProgressRuleWitness witness)
            throws ReflectiveOperationException {
        Class<?> mutated = new MutatedRuntime("dev.earshot.runtime." + type, method, value)
                .loadClass(ProgressRuleWitness.class.getName());

        assertThat(mutated.getMethod("passes", String.class).invoke(null, witness.name()))
                .isEqualTo(false);
    }
}
