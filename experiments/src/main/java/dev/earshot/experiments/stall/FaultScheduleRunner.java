package dev.earshot.experiments.stall;

import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.stall.ScheduleOutcome.Kind;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs schedules as {@code simulate} does, from their texts, so that its options repeat each run.
 *
 * @param <P> the processes
 */
public final class FaultScheduleRunner<P extends RoundProcess<?, ?>>
        implements Function<FaultSchedule, ScheduleOutcome> {
    /** A run is skipped if its outages see this many messages for each link. */
    private static final long MOST_MESSAGES = 4_000;

    /** A run that goes on after this many messages for each link is asked whether the algorithm blocks. */
    private static final long FEW_MESSAGES = 100;

    private final Setting base;
    private final Protocol<P> protocol;
    private final PerfectRoundsCheck<P> perfect;
    private final long seed;
    private final BooleanSupplier stop;

    /**
     * Trials in a setting.
     *
     * @param base has what no schedule says; its limit counts from when the network is stable
     * @param stop whether to skip the run now
     */
    public FaultScheduleRunner(Setting base, Protocol<P> protocol, long seed, BooleanSupplier stop) {
        this.base = base;
        this.protocol = protocol;
        this.perfect =
                new PerfectRoundsCheck<>(protocol, base.parameters().rules().has(RuntimeRule.TELLING));
        this.seed = seed;
        this.stop = stop;
    }

    /** The setting of a schedule. */
    public Setting setting(FaultSchedule schedule) {
        return base.with(schedule.texts(base));
    }

    @Override
    public ScheduleOutcome apply(FaultSchedule schedule) {
        return run(schedule, true);
    }

    /** The fate after the whole limit. It differs from {@link #apply} for an algorithm that needs very many phases. */
    public ScheduleOutcome patiently(FaultSchedule schedule) {
        return run(schedule, false);
    }

    /** Those of the processes that compute no result from these inputs, even if everybody always hears everybody. */
    public PidSet resultlessInPerfectRounds(List<Object> inputs, PidSet processes) {
        return perfect.resultless(inputs, processes);
    }

    /** How many phases of perfect rounds are tried in a group of this size. */
    public static int perfectPhases(int n) {
        return PerfectRoundsCheck.PHASES * (n + 1);
    }

    private ScheduleOutcome run(FaultSchedule schedule, boolean endsIfBlocked) {
        Parameters parameters = setting(schedule).parameters();
        Simulation<P> simulation = simulation(parameters);
        Episode<P> episode =
                Episode.start(simulation, protocol, 1, schedule.inputs(), Optional.of(parameters.checked()));
        ScheduleOutcome outcome = run(schedule, endsIfBlocked, parameters, simulation, episode);
        episode.finish();
        if (episode.broken().isEmpty()) {
            return outcome;
        }
        // the run may have gone on after its violation, and broken an assumption only then
        Simulation<P> again = simulation(parameters);
        return run(schedule, endsIfBlocked, parameters, again, Episode.start(again, protocol, 1, schedule.inputs()));
    }

    private Simulation<P> simulation(Parameters parameters) {
        return parameters.simulation(protocol, parameters.draw(seed), new SplittableRandom(seed));
    }

    private ScheduleOutcome run(
            FaultSchedule schedule,
            boolean endsIfBlocked,
            Parameters parameters,
            Simulation<P> simulation,
            Episode<P> episode) {
        PidSet live = schedule.steady();
        long links = (long) schedule.n() * schedule.n();
        long stableAt = schedule.stableAt();
        long limit = parameters.limit().deadline(0);
        long askAt = 0;
        // a process with a quirk may never get a result
        BooleanSupplier isOver = () -> episode.isOver() || (!schedule.quirks().isEmpty() && hasResults(episode, live));
        while (!isOver.getAsBoolean() && episode.broken().isEmpty() && simulation.advance(limit)) {
            long messages = simulation.messages();
            if (stop.getAsBoolean() || (simulation.now() < stableAt && messages > MOST_MESSAGES * links)) {
                return ScheduleOutcome.of(Kind.SKIPPED);
            } else if (simulation.now() <= stableAt || askAt == 0) {
                askAt = 2 * messages + FEW_MESSAGES * links;
            } else if (endsIfBlocked && messages > askAt && !isOver.getAsBoolean()) {
                if (!perfect.wouldFinish(episode.record(), live)) {
                    break;
                }
                askAt = 4 * messages;
            }
        }
        return fate(episode, live, stableAt).with(ResultOrigins.of(episode));
    }

    private static boolean hasResults(Episode<?> episode, PidSet processes) {
        return processes.stream().allMatch(p -> episode.result(p.index()).isPresent());
    }

    private ScheduleOutcome fate(Episode<P> episode, PidSet live, long stableAt) {
        episode.finish();
        if (episode.brokenAssumption().isPresent()) {
            return ScheduleOutcome.of(Kind.BROKE_ASSUMPTION);
        } else if (episode.broken().isPresent() || episode.failure().isPresent()) {
            return ScheduleOutcome.of(Kind.FAILED);
        } else if (!hasResults(episode, live)) {
            return ScheduleOutcome.of(perfect.wouldFinish(episode.record(), live) ? Kind.STALLED : Kind.BLOCKED);
        }
        long last = live.stream()
                .mapToLong(p -> episode.result(p.index()).orElseThrow().at())
                .max()
                .orElse(0);
        return new ScheduleOutcome(Kind.DECIDED, Math.max(0, last - stableAt));
    }
}
