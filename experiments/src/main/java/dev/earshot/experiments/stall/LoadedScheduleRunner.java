package dev.earshot.experiments.stall;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.RunDesign;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.SimulatedRun;
import dev.earshot.experiments.stall.ScheduleOutcome.Kind;
import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs schedules under a steady load with processing costs, as an experiment does. A schedule is decided when the
 * group has caught up after the last outage. It stalls if the group does not, although it carries half as much again
 * without the outages.
 *
 * @param <P> the processes
 */
public final class LoadedScheduleRunner<P extends RoundProcess<?, ?>>
        implements Function<FaultSchedule, ScheduleOutcome> {
    /** The share of the capacity that the load takes, and the one that the group must carry without outages. */
    private static final double LOAD = 0.6;

    private static final double HEAVIER_LOAD = 0.9;

    /** Each message and timer takes this part of the longest delay. */
    private static final int COMPUTE_PART = 10;

    /** A group lags while an instance has been open for this many of the longest delays. */
    private static final int LAG = 50;

    /** The capacity is that of so many instances, of which ten are under way at once. */
    private static final int CALIBRATION = 200;

    private final Setting base;
    private final Protocol<P> protocol;
    private final long seed;
    private final long lag;
    private final double capacity;
    private final BooleanSupplier stop;

    /**
     * Measures the capacity of the group on the fastest network.
     *
     * @param base has what no schedule says; its limit counts from when the network is stable
     * @param bound the longest delay
     * @throws IllegalArgumentException if the group does not decide all instances on that network
     */
    public LoadedScheduleRunner(Setting base, Protocol<P> protocol, Duration bound, long seed, BooleanSupplier stop) {
        String compute = base.texts().getOrDefault(Key.COMPUTE, "");
        this.base = base.with(Map.of(
                Key.COMPUTE,
                compute.equals(Key.COMPUTE.byDefault()) ? Outage.time(bound.toNanos() / COMPUTE_PART) : compute,
                Key.RANDOM_NUMBERS,
                RunDesign.SHARED));
        this.protocol = protocol;
        this.seed = seed;
        this.lag = LAG * bound.toNanos();
        this.stop = stop;
        Setting closedLoop = this.base.with(Map.of(
                Key.DELAY,
                Outage.time(FaultScheduleSpace.leastDelay(bound)),
                Key.LOAD,
                "window(10)",
                Key.INSTANCES,
                String.valueOf(CALIBRATION),
                Key.LIMIT,
                "24h"));
        SimulatedRun<P> run = new SimulatedRun<>(protocol, closedLoop.parameters(), seed, null);
        long limit = 10L * CALIBRATION * lag;
        if (run.run(() -> run.now() > limit).get(Metric.DECIDED) < CALIBRATION || run.now() == 0) {
            throw new IllegalArgumentException("the capacity of " + protocol.name()
                    + " cannot be measured, since its instances do not end or take no time; search without load");
        }
        this.capacity = CALIBRATION * 1e9 / run.now();
    }

    /** The setting of a schedule. Its first repetition is the run. */
    public Setting setting(FaultSchedule schedule) {
        return setting(schedule, LOAD, schedule.stableAt() + base.limit().toNanos());
    }

    private Setting setting(FaultSchedule schedule, double share, long duration) {
        Map<Key, String> texts = schedule.texts(base);
        String rate = new BigDecimal(share * capacity, new MathContext(3)).toPlainString();
        texts.put(Key.LOAD, "rate(" + rate + "/s)");
        texts.put(Key.DURATION, Outage.time(duration));
        texts.put(Key.LIMIT, Outage.time(lag));
        return base.with(texts);
    }

    @Override
    public ScheduleOutcome apply(FaultSchedule schedule) {
        ScheduleOutcome fate = new Trial(setting(schedule), schedule.steady(), schedule.stableAt()).fate();
        return fate.kind() == Kind.STALLED && !hasSpareCapacity(schedule) ? ScheduleOutcome.of(Kind.SKIPPED) : fate;
    }

    /**
     * How a run has ended.
     *
     * @param open the instances in which a steady process has no result
     * @param arriving instances a second since the network was stable
     * @param decided the same for the instances that were completed
     */
    public record Backlog(int open, double arriving, double decided) {}

    /** Repeats the run of a schedule. */
    public Backlog backlog(FaultSchedule schedule) {
        Trial trial = new Trial(setting(schedule), schedule.steady(), schedule.stableAt());
        trial.fate();
        return trial.backlog();
    }

    /** Crashes, quirks and uneven delays can take so much of the capacity that no runtime would catch up. */
    private boolean hasSpareCapacity(FaultSchedule schedule) {
        FaultSchedule calm = schedule.withOnlyLastingFaults();
        long duration = 10 * lag;
        return new Trial(setting(calm, HEAVIER_LOAD, 2 * duration), calm.steady(), duration).keepsUp();
    }

    /** One run, and its instances in which a steady process has no result. */
    private final class Trial implements SimulatedRun.Watcher<P> {
        private final SimulatedRun<P> run;
        private final PidSet steady;
        private final long stableAt;
        private final long end;
        /** When they were proposed, the oldest first. */
        private final Map<Long, Long> open = new LinkedHashMap<>();

        private long laggedAt;
        /** Since the network was stable. */
        private int arrived;

        private int decided;

        Trial(Setting setting, PidSet steady, long stableAt) {
            this.run = new SimulatedRun<>(protocol, setting.parameters(), setting.seed(seed, 0), this);
            this.steady = steady;
            this.stableAt = stableAt;
            this.end = setting.parameters().design().duration();
        }

        ScheduleOutcome fate() {
            Measurements measured = run.run(() -> hasCaughtUp() || run.now() >= end || stop.getAsBoolean());
            if (measured.get(Metric.BROKEN) > 0) {
                return ScheduleOutcome.of(Kind.FAILED);
            } else if (stop.getAsBoolean()) {
                return ScheduleOutcome.of(Kind.SKIPPED);
            }
            return lags()
                    ? ScheduleOutcome.of(Kind.STALLED)
                    : new ScheduleOutcome(Kind.DECIDED, Math.max(0, laggedAt - stableAt));
        }

        Backlog backlog() {
            double seconds = Math.max(1, run.now() - stableAt) / 1e9;
            return new Backlog(open.size(), arrived / seconds, decided / seconds);
        }

        boolean keepsUp() {
            run.run(() -> lags() || run.now() >= stableAt || stop.getAsBoolean());
            return !lags() && !stop.getAsBoolean();
        }

        /** An overload that the outage has begun may show only later. */
        private boolean hasCaughtUp() {
            laggedAt = lags() ? run.now() : laggedAt;
            return run.now() > Math.max(laggedAt, stableAt) + 2 * lag;
        }

        private boolean lags() {
            return !open.isEmpty() && run.now() - open.values().iterator().next() > lag;
        }

        @Override
        public RunObserver<P> observer(long instance) {
            open.put(instance, run.now());
            arrived += run.now() >= stableAt ? 1 : 0;
            return new RunObserver<>() {
                private PidSet missing = steady;

                @Override
                public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {}

                @Override
                public void output(Pid p, int round, Object value) {
                    done(p);
                }

                @Override
                public void learned(Pid p, Object value) {
                    done(p);
                }

                /** A study does not wait for a process that is down when the others have their results. */
                @Override
                public void ended(Pid p, End reason) {
                    if (reason == End.CRASHED || reason == End.DOWN) {
                        done(p);
                    }
                }

                private void done(Pid p) {
                    missing = missing.without(p);
                    if (missing.isEmpty() && open.remove(instance) != null && run.now() >= stableAt) {
                        decided++;
                    }
                }
            };
        }

        @Override
        public void sent(long instance, int round, int from, int to, long at, long due) {}
    }
}
