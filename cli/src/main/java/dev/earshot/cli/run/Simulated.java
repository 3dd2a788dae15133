package dev.earshot.cli.run;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.RunQueue;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** The summed outcomes of the simulated runs of one setting; runs that are the same to the operator are not kept. */
final class Simulated<P extends RoundProcess<?, ?>> extends SimulatedTotals {
    /**
     * A run.
     *
     * @param whole null unless it is run 0 or failing, which are the ones that are shown
     * @param cutShort whether an interruption may have ended it
     */
    record Made<P extends RoundProcess<?, ?>>(SingleInstance.Brief brief, SingleInstance<P> whole, boolean cutShort) {
        boolean isFailing() {
            return whole != null && whole.isFailing();
        }
    }

    private final Protocol<P> protocol;
    private final List<Object> inputs;
    private final long seed;
    private SingleInstance<P> first;
    private SingleInstance<P> failing;

    /** Of runs with these inputs, of p0, p1, …, and seeds from this one on. */
    Simulated(Protocol<P> protocol, List<Object> inputs, long seed) {
        this.protocol = protocol;
        this.inputs = inputs;
        this.seed = seed;
    }

    void add(SingleInstance<P> instance) {
        first = first == null ? instance : first;
        failing = instance.isFailing() ? instance : failing;
        add(instance.brief());
    }

    void add(Made<P> run) {
        if (run.whole() == null) {
            add(run.brief());
        } else {
            add(run.whole());
        }
    }

    /** Makes one of its runs in the setting; they are numbered from 0. */
    SingleInstance<P> run(Setting setting, int number, BooleanSupplier stop) {
        return SingleInstance.run(setting, protocol, seed + number, inputs, stop);
    }

    /** The grid of this one setting, with the runs from {@code from} to {@code end - 1}. */
    RunQueue<Made<P>> queue(Setting setting, int from, int end, int threads, BooleanSupplier interrupted) {
        RunQueue<Made<P>> queue = new RunQueue<>(RunQueue.threadsFor(List.of(setting), Math.min(threads, end - from)));
        queue.add(IntStream.range(from, end)
                .<RunQueue.Task<Made<P>>>mapToObj(number -> isAbandoned -> {
                    SingleInstance<P> run =
                            run(setting, number, () -> isAbandoned.getAsBoolean() || interrupted.getAsBoolean());
                    return new Made<>(
                            run.brief(), number == 0 || run.isFailing() ? run : null, interrupted.getAsBoolean());
                })
                .iterator());
        return queue;
    }

    Protocol<P> protocol() {
        return protocol;
    }

    List<Object> inputs() {
        return inputs;
    }

    long seed() {
        return seed;
    }

    SingleInstance<P> first() {
        return first;
    }

    /** The run in which a claim was false, or the code of a round threw; it is the last one. */
    Optional<SingleInstance<P>> failing() {
        return Optional.ofNullable(failing);
    }
}
