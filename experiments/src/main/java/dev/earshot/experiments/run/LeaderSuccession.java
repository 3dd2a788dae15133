package dev.earshot.experiments.run;

import dev.earshot.experiments.FirstCoordinator;
import dev.earshot.runtime.core.CoordinatorTurns;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import java.util.List;
import java.util.Optional;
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

    LeaderSuccession(Protocol<?> protocol, FirstCoordinator rule, int n) {
        this.protocol = protocol;
        this.rule = rule;
        this.n = n;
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
        if (first != 0) {
            brokenPrecondition(first, inputs).ifPresent(broken -> {
                throw new RefusedException(protocol.name() + " cannot begin with the coordinator p" + first
                        + ", since \"" + broken + "\" would not hold; leave first-coordinator out");
            });
        }
        return Pid.of(first);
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
