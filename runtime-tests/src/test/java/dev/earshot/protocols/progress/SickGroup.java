package dev.earshot.protocols.progress;

import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.Setting;
import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.model.MeasureRecipient;
import dev.earshot.runtime.model.MessageMeter;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** A simulated group under a steady load, as its healthy members see it. It checks agreement. Times are seconds. */
final class SickGroup<P extends RoundProcess<?, ?>> {
    private final Simulation<P> simulation;
    private final PidSet healthy;
    private final SplittableRandom arrivals = new SplittableRandom(1);
    private final List<Run> runs = new ArrayList<>();
    private List<?> inputs;
    private int open;

    private SickGroup(Protocol<P> protocol, Parameters parameters, PidSet healthy) {
        this.simulation = parameters.simulation(
                protocol,
                parameters.draw(1),
                new SplittableRandom(1),
                Optional.of(new MessageMeter(new MeasureRecipient() {})));
        this.inputs = protocol.someInputs(parameters.n());
        this.healthy = healthy;
    }

    static SickGroup<?> of(Setting setting, PidSet sick) {
        PidSet healthy = PidSet.all(setting.parameters().n()).minus(sick);
        return new SickGroup<>(setting.protocol(), setting.parameters(), healthy);
    }

    SickGroup<P> proposing(List<?> values) {
        inputs = values;
        return this;
    }

    /** Runs until the time, while so many instances arrive in a second. */
    SickGroup<P> load(double rate, double until) {
        double time = now();
        while ((time -= StrictMath.log(1 - arrivals.nextDouble()) / rate) < until) {
            simulation.at(nanos(time), this::propose);
        }
        simulation.at(nanos(until), () -> {});
        while (simulation.advance(nanos(until))) {
            // each call handles an event
        }
        return this;
    }

    /** Returns whether all healthy members have got all results within this time. */
    boolean drains(double patience) {
        long limit = nanos(now() + patience);
        while (open > 0) {
            if (!simulation.advance(limit)) {
                return false;
            }
        }
        return true;
    }

    private void propose() {
        Run run = new Run(runs.size() + 1);
        runs.add(run);
        open++;
        simulation.start(run.number, inputs, run);
    }

    /** The mean time until all healthy members had the result of an instance that began in this period, or until now. */
    double latency(double from, double until) {
        return runs.stream()
                .filter(it -> it.start >= from && it.start < until)
                .mapToDouble(it -> (healthy.isSubsetOf(it.done) ? it.end : now()) - it.start)
                .average()
                .orElseThrow();
    }

    /** The members that some instance has done without, among those that began from this time on. */
    PidSet sidelined(double from) {
        return runs.stream()
                .filter(it -> it.start >= from)
                .map(it -> it.sidelined)
                .reduce(PidSet.empty(), PidSet::or);
    }

    List<Object> results() {
        return runs.stream().map(it -> it.result).toList();
    }

    long messages() {
        return simulation.messages();
    }

    double now() {
        return simulation.now() / 1e9;
    }

    private static long nanos(double seconds) {
        return (long) (seconds * 1e9);
    }

    private final class Run implements Instance<P> {
        final long number;
        final double start = now();
        double end;
        PidSet done = PidSet.empty();
        PidSet sidelined = PidSet.empty();
        Object result;

        Run(long number) {
            this.number = number;
        }

        @Override
        public void output(int process, int round, Object value) {
            if (result != null && !result.equals(value)) {
                throw new AssertionError("instance " + number + " has the results " + result + " and " + value);
            }
            result = value;
            absent(process);
        }

        @Override
        public void learned(int process, int from, Object value) {
            output(process, -1, value);
        }

        @Override
        public void absent(int process) {
            PidSet before = done;
            done = done.with(Pid.of(process));
            if (healthy.isSubsetOf(done) && !healthy.isSubsetOf(before)) {
                end = now();
                open--;
            }
            if (done.size() == inputs.size() && !done.equals(before)) {
                simulation.over(number);
            }
        }

        @Override
        public void failed(int process, ProcessFailure failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void failedLater(int process, ProcessFailure failure) {
            throw new AssertionError(failure);
        }

        @Override
        public RunObserver<? super P> observer() {
            return new RunObserver<P>() {
                @Override
                public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {}

                @Override
                public void sidelines(Pid p, PidSet members) {
                    sidelined = sidelined.or(members);
                }
            };
        }
    }
}
