package dev.earshot.cli.run;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Optional;

/** The summed outcomes of the simulated runs of one setting; runs that are the same to the operator are not kept. */
final class Simulated<P extends RoundProcess<?, ?>> extends SimulatedTotals {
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

    void add(ParallelRuns.Made<P> run) {
        if (run.whole() == null) {
            add(run.brief());
        } else {
            add(run.whole());
        }
    }

    /** Makes its runs in the setting; they are numbered from 0. */
    ParallelRuns.Maker<P> maker(Setting setting) {
        return (number, stop) -> SingleInstance.run(setting, protocol, seed + number, inputs, stop);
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
