package dev.earshot.verifier.explore;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.GuidedRuns;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** Looks for a short continuation among random runs, where not all runs can be explored. */
@NullMarked
final class SampledContinuation<P extends RoundProcess<?, ?>> {
    /** The effort of random runs for each step of the budget, and the most in all. */
    private static final long EFFORT_PER_STEP = 40;

    private static final long MOST_EFFORT = 2_000_000_000;
    /** Once a run is found, shorter ones get this fraction of the effort. */
    private static final int SHORTER = 4;

    private static final int PHASES = 10;
    /** Longer runs are left with the losses that they have. */
    private static final int MOST_TIDIED = 2_000;

    private final GoalAsClaim<P> target;
    private final List<Assumption<P>> assumptions;
    private final ExplorationOptions options;

    SampledContinuation(GoalAsClaim<P> target, List<Assumption<P>> assumptions, ExplorationOptions options) {
        this.target = target;
        this.assumptions = assumptions;
        this.options = options;
    }

    /** @param impossible so many rounds are known not to suffice */
    Optional<Schedule> from(Schedule root, int impossible) {
        GuidedRuns<P> runs = new GuidedRuns<>(target.protocol(), root.n(), assumptions, options.values(), 0);
        runs.startFrom(root);
        Deadline deadline = new Deadline(options);
        long effort = Math.min(options.budget().steps(), MOST_EFFORT / EFFORT_PER_STEP) * EFFORT_PER_STEP;
        long limit = effort;
        int most = options.rounds()
                .orElse(impossible + PHASES * target.protocol().rounds().size() + root.n());
        Optional<Schedule> best = Optional.empty();
        for (int run = 0;
                most > impossible && runs.effort() < limit && deadline.passed().isEmpty();
                run++) {
            Optional<Schedule> found =
                    runs.run(Set.of(target.claim()), most, run % 4 == 0).flatMap(hit -> executed(hit.schedule()));
            if (found.isPresent()) {
                best = found;
                most = found.get().rounds().size() - 1;
                limit = Math.min(limit, runs.effort() + effort / SHORTER);
            }
        }
        return best.map(this::tidied);
    }

    /** The schedule up to where it breaks the claim, if it does so under the assumptions. */
    Optional<Schedule> executed(Schedule schedule) {
        try {
            return target.brokenBy(schedule)
                    .map(Trace::schedule)
                    .filter(it ->
                            it.brokenAssumption(target.protocol(), assumptions).isEmpty());
        } catch (ProtocolException | StepException | Lockstep.Unalterable e) {
            // a changed round made a claim throw, or a lie true
            return Optional.empty();
        }
    }

    /** Takes back the losses and lies that are not needed, by round and then by receiver. */
    private Schedule tidied(Schedule found) {
        int n = found.n();
        Schedule best = found;
        for (int r = 0; r < best.rounds().size(); r++) {
            best = changed(best, r, sets -> HeardOfSets.complete(n));
            best = changed(best, r, sets -> sets.altering(List.of()));
            for (int p = 0; p < n && n * n * found.rounds().size() <= MOST_TIDIED; p++) {
                Pid receiver = Pid.of(p);
                best = changed(best, r, sets -> sets.with(receiver, PidSet.all(n)));
            }
        }
        return best;
    }

    private Schedule changed(Schedule from, int round, UnaryOperator<HeardOfSets> change) {
        if (round >= from.rounds().size()) {
            return from;
        }
        List<HeardOfSets> rounds = new ArrayList<>(from.rounds());
        rounds.set(round, change.apply(rounds.get(round)));
        return rounds.equals(from.rounds())
                ? from
                : executed(new Schedule(
                                from.protocol(),
                                from.parameters(),
                                from.inputs(),
                                from.coordinators(),
                                from.coins(),
                                rounds,
                                from.start()))
                        .orElse(from);
    }
}
