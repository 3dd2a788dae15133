package dev.earshot.cli.run;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The summed outcomes of the simulated runs of one setting; runs that are the same to the operator are not kept. */
final class Simulated<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final List<Object> inputs;
    private final long seed;
    private final Map<String, Integer> results = new TreeMap<>();
    private final IntSummaryStatistics rounds = new IntSummaryStatistics();
    private final List<Long> times = new ArrayList<>();
    private Looked looked = Looked.NOTHING;
    private ResultOrigins origins = ResultOrigins.NONE;
    private SingleInstance<P> first;
    private SingleInstance<P> failing;
    private long messages;
    private int runs;
    private int firstUndecided = -1;
    private int broken;
    private int mostRounds;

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

    void add(SingleInstance.Brief run) {
        firstUndecided = firstUndecided < 0 && run.decided().isEmpty() ? runs : firstUndecided;
        runs++;
        mostRounds = Math.max(mostRounds, run.rounds());
        messages += run.messages();
        looked = looked.plus(run.looked());
        origins = origins.plus(run.origins());
        run.decided().ifPresent(values -> {
            times.add(run.last());
            rounds.accept(run.rounds());
            results.merge(values, 1, Integer::sum);
        });
        broken += run.brokeAssumption() ? 1 : 0;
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

    int runs() {
        return runs;
    }

    /** The number of the first run without a decision; -1 if there is none. */
    int firstUndecided() {
        return firstUndecided;
    }

    int decided() {
        return times.size();
    }

    long messages() {
        return messages;
    }

    /** In how many runs each result was decided. */
    Map<String, Integer> results() {
        return results;
    }

    /** After how many rounds the last process of a run had put out its result. */
    IntSummaryStatistics rounds() {
        return rounds;
    }

    /** The most rounds that a run took, decided or not. */
    int mostRounds() {
        return mostRounds;
    }

    /** When the last process of each run that was decided had its result, in nanoseconds, in order. */
    List<Long> times() {
        return times.stream().sorted().toList();
    }

    /** In how many runs the network did not keep an assumption. */
    int brokenAssumptions() {
        return broken;
    }

    /** Where the results of all runs came from, decided or not. */
    ResultOrigins origins() {
        return origins;
    }

    /** How much the claims were checked. */
    Looked looked() {
        return looked;
    }

    SingleInstance<P> first() {
        return first;
    }

    /** The run in which a claim was false, or the code of a round threw; it is the last one. */
    Optional<SingleInstance<P>> failing() {
        return Optional.ofNullable(failing);
    }
}
