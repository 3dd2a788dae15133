package dev.earshot.experiments.run;

import dev.earshot.experiments.FirstCoordinator;
import dev.earshot.runtime.core.CoordinatorTurns;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.StepException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Chooses the first coordinator of each instance of one simulated run. */
@NullMarked
final class LeaderSuccession {
    private final Protocol<?> protocol;
    private final FirstCoordinator rule;
    private final int n;

    /** The highest instance that has a result, and the index of the coordinator under which it got the first. */
    private long latest;

    private int leader;

    /**
     * @param instances the most that the run has
     * @throws RefusedException if the rule would measure something else than it says
     */
    LeaderSuccession(Protocol<?> protocol, FirstCoordinator rule, int n, int instances) {
        this.protocol = protocol;
        this.rule = rule;
        this.n = n;
        if (rule != FirstCoordinator.P0 && instances < n) {
            throw new RefusedException("every run begins with the coordinator p0, so first-coordinator needs at least "
                    + n + " instances in a run; raise instances, or give a duration");
        }
    }

    /**
     * The first coordinator of the instance that is proposed now, counted from 1.
     *
     * @throws RefusedException if the algorithm's preconditions do not allow that process to begin
     */
    Pid firstOf(long instance, List<Object> inputs) {
        int first = switch (rule) {
            case P0 -> 0;
            case NEXT -> (int) ((instance - 1) % n);
            case LAST -> leader;
        };
        if (rule != FirstCoordinator.P0 && instance == 1) {
            requireTurns(inputs);
        }
        if (first != 0) {
            brokenPrecondition(first, inputs).ifPresent(broken -> {
                throw new RefusedException(protocol.name() + " cannot begin with the coordinator p" + first
                        + ", since \"" + broken + "\" would not hold; leave first-coordinator out");
            });
        }
        return Pid.of(first);
    }

    /** Looks at the calls of {@code rotating} in two phases of lock-step rounds that lose nothing. */
    private void requireTurns(List<Object> inputs) {
        Set<Integer> asked = new HashSet<>();
        Coordinators watched = number -> {
            asked.add(number);
            return Coordinators.rotating(n).of(number);
        };
        Lockstep<?> run = Lockstep.start(protocol, inputs, watched, RecordedCoins.seeded(0));
        boolean hasAsked = !asked.isEmpty();
        try {
            for (int phase = 0; phase < 2; phase = protocol.roundOrder().phase(run.round())) {
                asked.clear();
                run.step(HeardOfSets.same(n, PidSet.all(n)));
                hasAsked |= !asked.isEmpty();
                if (rule == FirstCoordinator.LAST && !Set.of(phase).containsAll(asked)) {
                    throw new RefusedException(
                            protocol.name() + " asks for other coordinators than that of the phase,"
                                    + " so it is unknown which one led a decision; use first-coordinator: next, or leave it out");
                }
            }
        } catch (StepException ofTheAuthor) {
            // the run itself reports that
            return;
        }
        if (!hasAsked) {
            throw new RefusedException(protocol.name() + " calls neither coord() nor rotating() in two phases without"
                    + " loss, so first-coordinator cannot move its leader; call one of them, or leave the key out");
        }
    }

    /** The group and the inputs were checked for turns from p0 on. */
    private Optional<String> brokenPrecondition(int first, List<Object> inputs) {
        CoordinatorTurns turns = new CoordinatorTurns(n, first);
        return protocol.brokenConstraint(n, turns).or(() -> brokenGiven(protocol, inputs, turns));
    }

    private static <P extends RoundProcess<?, ?>> Optional<String> brokenGiven(
            Protocol<P> protocol, List<Object> inputs, CoordinatorTurns turns) {
        return protocol.spec().given().isEmpty()
                ? Optional.empty()
                : protocol.brokenGiven(Lockstep.start(protocol, inputs, turns, RecordedCoins.seeded(0))
                        .now());
    }

    /** A process has computed a result in this round of an instance that began with this coordinator. */
    void decided(long instance, Pid first, int round) {
        if (instance > latest) {
            latest = instance;
            leader = (first.index() + Math.max(0, protocol.roundOrder().phase(round))) % n;
        }
    }
}
