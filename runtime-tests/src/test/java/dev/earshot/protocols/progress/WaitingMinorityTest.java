package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.stall.StallDiagnosis;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process that could close its rounds alone needs a majority to leave an undecided process far behind. */
@NullMarked
@Tag("medium")
class WaitingMinorityTest {
    private static final Protocol<Straggler> STRAGGLER = Protocol.of(Straggler::new, spec -> {
        spec.assume(PerRound.nonEmpty());
        spec.enforce("somebody is heard", (p, heard) -> heard >= 1);
        spec.forbidTelling();
    });

    /** The first process needs more rounds than it can repeat, and the others decide at once. */
    static final class Straggler extends DecidingProcess<Integer, Integer> {
        int roundsLeft;

        @Override
        protected void init(Integer input) {
            roundsLeft = position() == 0 ? 150 : 1;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new CountDown());
        }

        final class CountDown extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(decided());
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                roundsLeft = Math.max(0, roundsLeft - 1);
                if (roundsLeft == 0) {
                    decide(0);
                }
            }
        }
    }

    /** p4 never decides. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "crash: p4@0ms",
                "crash: p4@0ms + p3@1s",
                "crash: p4@0ms; partition: p0 | p1 p2 p3@1s..300s",
                "crash: p4@0ms + p1@1s..300s + p2@1s..300s + p3@1s; journal: 0ms"
            })
    void processes_that_have_decided_join_its_round_to_make_that_majority(String faults) {
        assertThat(decides(faults)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash: p4@0ms + p1@1s + p2@1s + p3@1s", "crash: p4@0ms + p1@0ms + p2@0ms + p3@0ms"})
    void it_waits_if_a_majority_has_crashed_with_or_without_a_result(String faults) {
        assertThat(decides(faults)).isFalse();
    }

    @Test
    void the_diagnosis_names_the_missing_majority() {
        Setting setting = Schedules.setting(STRAGGLER, 5, "crash: p2@0ms + p3@0ms + p4@0ms", "limit: 1h");
        RunRecord record = Schedules.run(setting).episode().record();

        assertThat(StallDiagnosis.of(STRAGGLER, setting, record, StallDiagnosis.live(record)))
                .containsExactly(
                        "it ended with p0 in round 64 (CountDown); a round stays open until \"somebody is heard\" holds",
                        "p2 p3 p4 had crashed",
                        "the live processes are too few, so they wait 64 rounds ahead of a crashed one, which might"
                                + " need their messages; going on takes a majority, or enough for the good rounds of a"
                                + " termination claim (docs/reference/rounds.md)");
    }

    private static boolean decides(String faults) {
        String[] lines = (faults + "; limit: 1h").split("; ", -1);
        return Schedules.run(Schedules.setting(STRAGGLER, 5, lines)).isDecided();
    }
}
