package dev.earshot.runtime.sim;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.CheckedCuts;
import dev.earshot.runtime.monitor.CutWalker;
import dev.earshot.runtime.monitor.CutWatch;
import dev.earshot.runtime.monitor.InstanceWatch;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One simulated instance, recorded and watched: when which process had which result, what all did, and whether claims
 * held. With journals, it waits for a process that is down if the restart is {@linkplain Simulation#plan planned}.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
public final class Episode<P extends RoundProcess<?, ?>> implements Instance<P> {
    /**
     * The result of a process.
     *
     * @param at when it had it, in virtual nanoseconds
     * @param round after which it put it out; -1 if it learned it
     * @param learnedFrom the process that told it; -1 if it put it out itself; its own index if it crashed before it
     *     could say who had told it
     */
    public record Result(Object value, long at, int round, int learnedFrom) {}

    private final Simulation<P> simulation;
    private final long number;
    private final List<Object> inputs;
    private final List<Result> results;
    private final Recorder<P> recorder;
    private final InstanceWatch<P> watch;
    private final RunObserver<P> observer;
    private final Set<RuntimeRule> help = EnumSet.noneOf(RuntimeRule.class);
    private ProcessFailure failure;
    private int missing;

    private Episode(
            Simulation<P> simulation,
            Protocol<P> protocol,
            long number,
            List<?> inputs,
            Optional<CheckedCuts> checked) {
        this.simulation = simulation;
        this.number = number;
        this.inputs = protocol.inputs().copies(inputs);
        this.results = new ArrayList<>(Collections.nCopies(inputs.size(), null));
        this.missing = inputs.size();
        this.recorder = new Recorder<>(protocol, this.inputs);
        this.watch = checked.isPresent()
                ? new CutWalker<>(protocol, checked.get()).watch(this.inputs)
                : new CutWatch<>(protocol, this.inputs, broken -> {});
        this.observer = RunObserver.both(RunObserver.both(recorder, watch), new HelpObserver());
    }

    private final class HelpObserver implements RunObserver<P> {
        @Override
        public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {}

        @Override
        public void helped(Pid p, RuntimeRule rule) {
            help.add(rule);
        }
    }

    /** Starts an instance with this number and these inputs, of p0, p1, …, in the simulation, now. */
    public static <P extends RoundProcess<?, ?>> Episode<P> start(
            Simulation<P> simulation, Protocol<P> protocol, long number, List<?> inputs) {
        return start(simulation, protocol, number, inputs, Optional.empty());
    }

    /**
     * The same for one of many episodes.
     *
     * @param checked what need not be checked again; with it, a violation may be found only at the {@link #finish}
     */
    public static <P extends RoundProcess<?, ?>> Episode<P> start(
            Simulation<P> simulation,
            Protocol<P> protocol,
            long number,
            List<?> inputs,
            Optional<CheckedCuts> checked) {
        protocol.requireGiven(inputs);
        Episode<P> episode = new Episode<>(simulation, protocol, number, inputs, checked);
        simulation.start(number, inputs, episode, true);
        return episode;
    }

    @Override
    public void output(int process, int round, Object value) {
        results.set(process, new Result(value, simulation.now(), round, -1));
        told();
    }

    @Override
    public void learned(int process, int from, Object value) {
        results.set(process, new Result(value, simulation.now(), -1, from));
        told();
    }

    @Override
    public void failed(int process, ProcessFailure thrown) {
        failedLater(process, thrown);
        told();
    }

    @Override
    public void failedLater(int process, ProcessFailure thrown) {
        failure = failure == null ? thrown : failure;
    }

    @Override
    public void absent(int process) {
        told();
    }

    private void told() {
        if (--missing == 0) {
            simulation.over(number);
        }
    }

    /** Whether every process has reported its outcome. */
    public boolean isOver() {
        return missing <= 0;
    }

    @Override
    public RunObserver<? super P> observer() {
        return observer;
    }

    /** The inputs of p0, p1, … */
    public List<Object> inputs() {
        return inputs;
    }

    /** The result of the process, if it has one. */
    public Optional<Result> result(int process) {
        return Optional.ofNullable(results.get(process));
    }

    /**
     * The rules of the runtime that have {@linkplain RunObserver#helped acted} at some process.
     *
     * @hidden
     */
    @Internal
    public Set<RuntimeRule> help() {
        return Collections.unmodifiableSet(help);
    }

    /**
     * The members that some process has {@linkplain RunObserver#sidelines sidelined}.
     *
     * @hidden
     */
    @Internal
    public PidSet sidelined() {
        return recorder.sidelined();
    }

    /** What the code of a round threw, if some did. */
    public Optional<ProcessFailure> failure() {
        return Optional.ofNullable(failure);
    }

    /** Ends the episode here, and checks the pending cuts. */
    public void finish() {
        simulation.giveUpDown(number);
        watch.finish();
    }

    /** How much of it was checked. */
    public Looked looked() {
        return watch.looked();
    }

    /** What all processes did so far. */
    public RunRecord record() {
        return recorder.record();
    }

    /** The first claim that was false, with the run that led there. */
    public Optional<BrokenRun> broken() {
        return watch.broken();
    }

    /** The first assumption on heard-of sets that the run did not keep, and where. */
    public Optional<String> brokenAssumption() {
        return watch.brokenAssumption();
    }
}
