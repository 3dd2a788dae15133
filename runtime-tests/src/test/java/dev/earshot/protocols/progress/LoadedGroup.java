package dev.earshot.protocols.progress;

import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.Setting;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.model.MeasureRecipient;
import dev.earshot.runtime.model.MessageMeter;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A simulated group that runs many instances as a study does, but without monitors. Times are seconds. */
@NullMarked
final class LoadedGroup<P extends RoundProcess<?, ?>> {
    private final Simulation<P> simulation;
    private final List<Object> inputs;
    private final SplittableRandom arrivals = new SplittableRandom(1);
    private long proposed;
    private long finished;
    private long decided;

    private LoadedGroup(Protocol<P> protocol, Parameters parameters) {
        this.simulation = parameters.simulation(
                protocol,
                parameters.draw(1),
                new SplittableRandom(1),
                Optional.of(new MessageMeter(new MeasureRecipient() {})));
        this.inputs = protocol.someInputs(parameters.n());
    }

    static LoadedGroup<?> of(Setting setting) {
        return new LoadedGroup<>(setting.protocol(), setting.parameters());
    }

    /** The instances a second that a group decides if ten are always under way. */
    static double capacity(Setting setting) {
        LoadedGroup<?> group = of(setting);
        group.keepTenOpenUntil(100);
        double warm = group.now();
        group.keepTenOpenUntil(400);
        return 300 / (group.now() - warm);
    }

    private void keepTenOpenUntil(int count) {
        while (finished < count) {
            while (open() < 10) {
                propose();
            }
            runUntil(() -> open() < 10, Integer.MAX_VALUE);
        }
    }

    void propose() {
        simulation.start(++proposed, inputs, new Outcomes(proposed));
    }

    /** From now on instances arrive at random, so many in a second. */
    void load(double rate) {
        simulation.at(simulation.now() + (long) (1e9 * -StrictMath.log(1 - arrivals.nextDouble()) / rate), () -> {
            propose();
            load(rate);
        });
    }

    /** Returns whether the condition came to hold before the limit. */
    boolean runUntil(BooleanSupplier condition, double limit) {
        while (!condition.getAsBoolean()) {
            if (!simulation.advance((long) (limit * 1e9))) {
                return false;
            }
        }
        return true;
    }

    void runUntil(double time) {
        simulation.at((long) (time * 1e9), () -> {});
        runUntil(() -> false, time);
    }

    /** Runs one more instance to its end, and returns how long that took; infinity if over ten minutes. */
    double latencyOfNext() {
        double start = now();
        long before = open();
        propose();
        return runUntil(() -> open() <= before, start + 600) ? now() - start : Double.POSITIVE_INFINITY;
    }

    long open() {
        return proposed - finished;
    }

    /** How many instances no process has a result of. */
    long undecided() {
        return proposed - decided;
    }

    long finished() {
        return finished;
    }

    long messages() {
        return simulation.messages();
    }

    double now() {
        return simulation.now() / 1e9;
    }

    private final class Outcomes implements Instance<P> {
        private final long number;
        private int missing = inputs.size();
        private boolean isDecided;

        Outcomes(long number) {
            this.number = number;
        }

        @Override
        public void output(int process, int round, Object value) {
            hasResult(process);
        }

        @Override
        public void learned(int process, int from, Object value) {
            hasResult(process);
        }

        private void hasResult(int process) {
            decided += isDecided ? 0 : 1;
            isDecided = true;
            absent(process);
        }

        @Override
        public void absent(int process) {
            if (--missing == 0) {
                finished++;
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
        public @Nullable RunObserver<? super P> observer() {
            return null;
        }
    }
}
