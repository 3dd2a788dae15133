package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * All that is shown of a run, as text, taken from its execution in lock-step.
 *
 * @param schedule with the coins that were tossed
 * @param fields the names of the state fields
 * @param steps the start, then one for each round that was begun
 * @param violation what the run is a counterexample to, in its last step
 * @param source how much is known
 * @param synchronous whether it matters who is heard of even if they send nothing, since that tells who has crashed
 * @param marked the good rounds that miss their goal, and the loop of a lasso; one of each at most
 */
public record RunView(
        Schedule schedule,
        List<String> fields,
        List<RunStep> steps,
        Optional<Violation> violation,
        Source source,
        boolean synchronous,
        List<MarkedRounds> marked) {
    /** Where a view comes from. */
    public enum Source {
        /** An algorithm that decides. */
        DECIDING,
        /** An algorithm with any other output. */
        OUTPUTTING,
        /** A trace that cannot be executed again: messages and outputs are unknown. */
        STATES_ONLY
    }

    /** Copies the lists. */
    public RunView {
        fields = List.copyOf(fields);
        steps = List.copyOf(steps);
        marked = List.copyOf(marked);
    }

    /**
     * Executes all rounds, up to one whose code throws, and evaluates every claim and assumption at each.
     *
     * @throws ProtocolException if {@code init} throws, or the code breaks a rule of the model
     * @throws Lockstep.Unalterable if a message cannot be altered as the schedule says
     */
    public static <P extends RoundProcess<?, ?>> RunView execute(Protocol<P> protocol, Schedule schedule) {
        return execute(protocol, schedule, step -> {});
    }

    /**
     * Like {@link #execute(Protocol, Schedule)}, for a caller that must know where the code hangs.
     *
     * @param beginning is told the index of each step before any of its code runs
     */
    public static <P extends RoundProcess<?, ?>> RunView execute(
            Protocol<P> protocol, Schedule schedule, IntConsumer beginning) {
        beginning.accept(0);
        return new RunViewRecorder<>(protocol, schedule, true).view(Optional.empty(), beginning);
    }

    /** The run of a trace, without truths. It is executed again for its messages. */
    public static RunView of(Trace trace) {
        return of(trace.protocol(), trace, List.of(), false);
    }

    /**
     * The run of a trace, with the truth of every claim and assumption at each round.
     *
     * @param rounds the names of the rounds of a phase, for a trace that does not know its algorithm; may be empty
     */
    public static RunView withTruths(Trace trace, List<String> rounds) {
        return of(trace.protocol(), trace, rounds, true);
    }

    private static RunView of(Optional<Protocol<?>> algorithm, Trace trace, List<String> rounds, boolean truths) {
        RunView run = algorithm
                .filter(protocol ->
                        trace.violation().filter(Violation::isIndeterminate).isEmpty())
                .flatMap(protocol -> repeated(protocol, trace, truths))
                .orElseGet(() -> StatesOnlyView.view(algorithm, trace, rounds));
        return trace.loop().isPresent() ? run.withLoop(trace.loop().getAsInt()) : run;
    }

    /** This run as a lasso whose loop begins at this index of the schedule. */
    public RunView withLoop(int start) {
        List<MarkedRounds> more = new ArrayList<>(marked);
        more.add(MarkedRounds.loop(schedule, start));
        return new RunView(schedule, fields, steps, violation, source, synchronous, more);
    }

    /** The rounds that repeat, if the run is a lasso. */
    public Optional<MarkedRounds> loop() {
        return marked.stream().filter(it -> it.kind() == MarkedRounds.Kind.LOOP).findFirst();
    }

    /** The marks of one of the steps. */
    List<MarkedRounds> marksOf(RunStep step) {
        int index = step.round() - steps.get(0).round();
        return marked.stream().filter(it -> it.contains(index)).toList();
    }

    /** Empty if the code does something else this time, since its messages would be those of another run. */
    private static <P extends RoundProcess<?, ?>> Optional<RunView> repeated(
            Protocol<P> protocol, Trace trace, boolean truths) {
        try {
            RunViewRecorder<P> recorder = new RunViewRecorder<>(protocol, trace.schedule(), truths);
            RunView view = recorder.view(trace.violation(), step -> {});
            return recorder.repeats(trace) ? Optional.of(view) : Optional.empty();
        } catch (ProtocolException | Lockstep.Unalterable e) {
            // a claim that the trace did not watch may be at fault
            return truths ? repeated(protocol, trace, false) : Optional.empty();
        }
    }

    /** The number of processes. */
    public int n() {
        return schedule.n();
    }

    /** The index of the last step, which is the number of rounds. */
    public int last() {
        return steps.size() - 1;
    }
}
