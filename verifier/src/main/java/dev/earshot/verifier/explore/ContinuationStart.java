package dev.earshot.verifier.explore;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The end of a given run, as the start of others.
 *
 * @param run the given one, with the coins that it tossed
 * @param root a schedule without rounds that starts at its end, and lists the coordinators that stay
 */
@NullMarked
record ContinuationStart(Schedule run, Schedule root) {
    /** Searches choose no coordinator beyond this number. */
    static final int LAST_CHOSEN = 2_000;

    /**
     * Executes the run. The coordinators stay up to that of the last phase, and up to the last that was asked for.
     *
     * @param allStay whether the later ones stay too
     * @throws IllegalArgumentException if its code throws
     */
    static <P extends RoundProcess<?, ?>> ContinuationStart of(
            Protocol<P> protocol, Schedule schedule, boolean allStay) {
        AtomicInteger asked = new AtomicInteger();
        Coordinators given = schedule.coordination();
        Coordinators noted = number -> {
            asked.accumulateAndGet(number, Math::max);
            return given.of(number);
        };
        RecordedCoins coins = RecordedCoins.replayed(schedule.coins(), 0);
        Lockstep<P> run = schedule.start().isPresent()
                ? Lockstep.resume(protocol, schedule.start().get(), noted, coins)
                : Lockstep.start(protocol, schedule.inputs(), noted, coins);
        try {
            schedule.rounds().forEach(run::step);
        } catch (StepException e) {
            throw new IllegalArgumentException(
                    "the run cannot go on, since " + e.getMessage() + "; search from an earlier round", e);
        }
        List<List<Object>> initial = IntStream.range(0, run.n())
                .mapToObj(p ->
                        Arrays.asList(protocol.fields().values(run.initial().at(Pid.of(p)))))
                .toList();
        Moment end = new Moment(
                run.round(),
                run.now().alive(),
                initial,
                Stream.of(run.values()).map(Arrays::asList).toList());
        int last = allStay
                ? Integer.MAX_VALUE
                : Math.max(asked.get(), protocol.roundOrder().phase(run.round()));
        List<Pid> staying = IntStream.rangeClosed(
                        0,
                        Math.min(
                                last,
                                Math.max(LAST_CHOSEN, schedule.coordinators().size() - 1)))
                .mapToObj(given::of)
                .toList();
        return new ContinuationStart(
                schedule.with(coins.made()),
                new Schedule(
                        schedule.protocol(),
                        schedule.parameters(),
                        schedule.inputs(),
                        staying,
                        List.of(),
                        List.of(),
                        Optional.of(end)));
    }

    /** The given run, and then one that starts as the root does. */
    Schedule then(Schedule later) {
        List<HeardOfSets> rounds = new ArrayList<>(run.rounds());
        rounds.addAll(later.rounds());
        List<RecordedCoins.Toss> coins = new ArrayList<>(run.coins());
        coins.addAll(later.coins());
        boolean chosen = later.coordinators().size() > root.coordinators().size();
        return new Schedule(
                run.protocol(),
                run.parameters(),
                run.inputs(),
                chosen ? later.coordinators() : run.coordinators(),
                coins,
                rounds,
                run.start());
    }
}
