package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.End;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.specs.lockstep.StepException;
import java.util.List;
import java.util.Optional;

/**
 * Whether a run conforms to its heard-of sets: replays them in lock-step and compares the state of every process at
 * every round it reached, and its result.
 *
 * <p>This is the reduction theorem as a test (B. Charron-Bost, S. Merz, "Formal verification of a consensus algorithm
 * in the Heard-Of model", 2009; M. Chaouch-Saad, B. Charron-Bost, S. Merz, "A reduction theorem for the verification of
 * round-based distributed algorithms", RP 2009): with communication-closed rounds no process can tell its run from the
 * lock-step one.
 *
 * @hidden
 */
@Internal
public final class Conformance {
    private Conformance() {}

    /** The first difference between the run and its replay. */
    public static <P extends RoundProcess<?, ?>> Optional<String> difference(Protocol<P> protocol, RunRecord record) {
        Schedule schedule = record.toSchedule();
        Lockstep<P> replay = schedule.start(protocol);
        Optional<String> difference = difference(protocol, record, replay);
        try {
            for (int r = 0; r < schedule.rounds().size() && difference.isEmpty(); r++) {
                replay.step(schedule.rounds().get(r));
                difference = difference(protocol, record, replay);
            }
        } catch (StepException e) {
            return failedAlike(record, e)
                    ? Optional.empty()
                    : Optional.of("in lock-step " + e.getMessage() + ", and it did not in the run");
        }
        return difference;
    }

    /** Whether the code threw in the run where it threw in lock-step, or had stopped there before. */
    private static boolean failedAlike(RunRecord record, StepException thrown) {
        RunRecord.OfProcess line = record.processes().get(thrown.process().index());
        boolean failed = thrown.isInOutput()
                ? line.end().equals(Optional.of(End.FAILED))
                : line.failedOn().isPresent();
        return line.rounds().size() < thrown.round() || line.rounds().size() == thrown.round() && failed;
    }

    /**
     * Demands that there is no difference.
     *
     * @param run what to call the run in the error, so that it can be repeated
     * @throws AssertionError if there is one, with the record
     */
    public static <P extends RoundProcess<?, ?>> void check(Protocol<P> protocol, RunRecord record, String run) {
        difference(protocol, record).ifPresent(difference -> {
            throw new AssertionError(run + " is not the lock-step run of its heard-of sets: " + difference
                    + "\nschedule: " + record.toSchedule());
        });
    }

    private static <P extends RoundProcess<?, ?>> Optional<String> difference(
            Protocol<P> protocol, RunRecord record, Lockstep<P> replay) {
        int round = replay.round();
        Object[][] values = replay.values();
        for (int p = 0; p < record.n(); p++) {
            RunRecord.OfProcess line = record.processes().get(p);
            if (line.states().size() <= round) {
                continue;
            }
            List<Object> state = line.states().get(round);
            for (int f = 0; f < state.size(); f++) {
                if (Content.differ(state.get(f), values[p][f])) {
                    return Optional.of("at the start of round " + (round + 1) + ", "
                            + protocol.fields().names().get(f) + " of p" + p + " was "
                            + StateFields.show(state.get(f)) + ", in lock-step it is "
                            + StateFields.show(values[p][f]));
                }
            }
            if (round == 0) {
                // what is known from the start is put out after the first round
                continue;
            }
            Optional<?> now = replay.output(Pid.of(p));
            boolean putOut = line.output().isPresent() && line.output().get().round() < round;
            if (now.isPresent() != putOut) {
                return Optional.of("at the start of round " + (round + 1) + ", p" + p + " had output "
                        + Likeness.shown(line.output().filter(it -> putOut).map(RunRecord.Result::value))
                        + ", in lock-step it outputs " + Likeness.shown(now));
            }
            boolean first = putOut && line.output().get().round() == round - 1;
            if (first && Content.differ(line.output().get().value(), now.get())) {
                return Optional.of("after round " + round + ", p" + p + " output "
                        + StateFields.show(line.output().get().value()) + ", in lock-step "
                        + StateFields.show(now.get()));
            }
        }
        return Optional.empty();
    }
}
