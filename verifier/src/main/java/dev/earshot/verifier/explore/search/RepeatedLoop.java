package dev.earshot.verifier.explore.search;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A run that goes round the loop of a lasso, with the same heard-of sets, coins and coordinators in each lap.
 *
 * @param <P> the process
 */
@NullMarked
final class RepeatedLoop<P extends RoundProcess<?, ?>> {
    private final Schedule schedule;
    private final int start;
    private final int length;
    private final int phasesPerLap;
    private final Map<Integer, Pid> coordinators = new HashMap<>();
    private final Lockstep<P> run;
    private RecordedCoins coins;
    private boolean isRepeating;

    /** Executes the rounds before the index {@code start}, where a loop of whole phases begins. */
    RepeatedLoop(Protocol<P> protocol, Schedule schedule, int start) {
        this.schedule = schedule;
        this.start = start;
        this.length = schedule.rounds().size() - start;
        this.phasesPerLap = length / protocol.roundOrder().perPhase();
        this.coins = RecordedCoins.replayed(schedule.coins(), 0);
        this.run = Lockstep.start(protocol, schedule.inputs(), this::coordinator, this::toss);
        schedule.rounds().subList(0, start).forEach(run::step);
    }

    Lockstep<P> run() {
        return run;
    }

    /** Executes the next round of the loop. */
    void step() {
        run.step(schedule.rounds().get(recorded(run.round())));
        if (recorded(run.round()) == start) {
            isRepeating = true;
            coins = RecordedCoins.replayed(schedule.coins(), 0);
        }
    }

    private int recorded(int round) {
        return round < start ? round : start + (round - start) % length;
    }

    private boolean toss(Pid process, int round) {
        return coins.toss(process, round < Coins.INIT ? Coins.common(recorded(Coins.common(round))) : recorded(round));
    }

    /** Whether the code asks for coordinators of which the lasso has none. The processes then take turns. */
    boolean takesTurns() {
        return schedule.coordinators().isEmpty() && !coordinators.isEmpty();
    }

    /** Otherwise, a number that the recorded rounds have not asked for gets the coordinator of the lap before. */
    private Pid coordinator(int number) {
        Pid chosen = coordinators.get(number);
        for (int earlier = number - phasesPerLap;
                chosen == null && isRepeating && !takesTurns() && earlier >= 0;
                earlier -= phasesPerLap) {
            chosen = coordinators.get(earlier);
        }
        if (chosen == null) {
            chosen = schedule.coordination().of(number);
        }
        coordinators.put(number, chosen);
        return chosen;
    }
}
