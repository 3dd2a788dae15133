package dev.earshot.runtime.monitor;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.SavedCut;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepChecker;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.ToldRunWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Follows the instances of one simulated run through the {@link CheckedCuts}, and has only the new steps executed.
 *
 * <p>It passes an instance only if a {@link CutWatch} would: every step has passed all checks, in this instance or in an
 * earlier one, and every recorded state and result is the one that lock-step gave.
 *
 * <p>For example, LastVoting among five decides in four rounds. Two of them have the same heard-of sets in every
 * instance, and in the others the coordinator hears one of a few majorities. So some dozen steps serve a million
 * instances. Not thread-safe.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
public final class CutWalker<P extends RoundProcess<?, ?>> {
    /** An instance that has passed: its steps, and the cut after them. */
    record Path(List<CutGraph.Step> steps, SavedCut last) {}

    private final Protocol<P> protocol;
    private final CheckedCuts checked;
    private final StepChecker<P> checker;

    /** For a run that has not begun. */
    public CutWalker(Protocol<P> protocol, CheckedCuts checked) {
        this.protocol = protocol;
        this.checked = checked;
        this.checker = new StepChecker<>(protocol);
    }

    /**
     * Watches an instance with these inputs, of p0, p1, …
     *
     * @throws ProtocolException if the code of {@code init} throws
     */
    public DeferredWatch<P> watch(List<Object> inputs) {
        return watch(inputs, Pid.of(0));
    }

    /** The same for an instance whose coordinators take turns from this process on. */
    public DeferredWatch<P> watch(List<Object> inputs, Pid firstCoordinator) {
        return new DeferredWatch<>(protocol, inputs, this, firstCoordinator.index());
    }

    /** The initial cut; empty if an instance with these inputs needs a {@link CutWatch}. */
    Optional<CutGraph.Node> start(List<Object> inputs) {
        try {
            return checked.graph(protocol, inputs.size()).start(inputs, checker);
        } catch (ProtocolException incomparable) {
            return Optional.empty();
        }
    }

    /** Empty if the instance needs a {@link CutWatch}. */
    Optional<Path> follow(List<Object> inputs, ProcessLog[] logs) {
        CutGraph graph = checked.graph(protocol, inputs.size());
        try {
            return graph.start(inputs, checker)
                    .flatMap(start -> follow(graph, start, inputs, logs))
                    .filter(path -> holdsWithToldResults(graph, path, inputs, logs));
        } catch (ProtocolException | StepException needsJudgement) {
            return Optional.empty();
        }
    }

    private Optional<Path> follow(CutGraph graph, CutGraph.Node start, List<Object> inputs, ProcessLog[] logs) {
        if (!agree(logs, start.cut)) {
            return Optional.empty();
        }
        int rounds = 0;
        for (ProcessLog log : logs) {
            rounds = Math.max(rounds, log.rounds());
        }
        List<CutGraph.Step> steps = new ArrayList<>(rounds);
        CutGraph.Node node = start;
        for (int round = 0; round < rounds; round++) {
            CutGraph.Step step = step(graph, node, inputs, logs);
            if (step == null) {
                return Optional.empty();
            }
            steps.add(step);
            node = step.to;
        }
        return Optional.of(new Path(steps, node.cut));
    }

    /** The step that the processes took from this cut; null if it fails a check, or they came to other states. */
    private CutGraph.@Nullable Step step(CutGraph graph, CutGraph.Node from, List<Object> inputs, ProcessLog[] logs) {
        Hearing hearing = hearing(logs, from.cut.round());
        CutGraph.Step known = from.step(hearing);
        if (known != null) {
            return agree(logs, known.to.cut) ? known : null;
        }
        HeardOfSets sets = hearing.sets();
        return checker.step(inputs, from.cut, sets, graph.states)
                .filter(to -> agree(logs, to))
                .map(to -> graph.add(from, hearing, sets, to))
                .orElse(null);
    }

    private static Hearing hearing(ProcessLog[] logs, int round) {
        @Nullable PidSet[] heard = new PidSet[logs.length];
        for (int p = 0; p < heard.length; p++) {
            heard[p] = logs[p].heardOf(round);
        }
        return new Hearing(heard);
    }

    private static boolean agree(ProcessLog[] logs, SavedCut cut) {
        for (int p = 0; p < logs.length; p++) {
            if (!logs[p].agreesWith(cut, p)) {
                return false;
            }
        }
        return true;
    }

    /** Whether each told result is one that was computed, and breaks no claim; as {@link ToldResultsWatch} asks. */
    private boolean holdsWithToldResults(CutGraph graph, Path path, List<Object> inputs, ProcessLog[] logs) {
        PidSet told = PidSet.empty();
        for (int p = 0; p < logs.length; p++) {
            Object value = logs[p].told();
            if (value != null && Stream.of(logs).noneMatch(log -> log.hasOutput(value))) {
                return false;
            }
            told = value == null ? told : told.with(Pid.of(p));
        }
        if (told.isEmpty()) {
            return true;
        }
        List<CutGraph.Telling> tellings = tellings(path, told, logs);
        // one that is told before its first round could be told in the initial cut, to which no step leads
        if (stoppedWithin(0, told, logs).isEmpty() && graph.hasChecked(tellings)) {
            return true;
        }
        List<HeardOfSets> rounds = IntStream.range(0, path.steps().size())
                .mapToObj(round -> hearing(logs, round).sets())
                .toList();
        Schedule run =
                new Schedule(protocol.type().getName(), protocol.parameters(), inputs, List.of(), List.of(), rounds);
        if (ToldRunWatch.refuting(protocol, run, told, Map.of()).isPresent()) {
            return false;
        }
        graph.addChecked(tellings);
        return true;
    }

    /** The steps after which some process has been told: it has stopped, and another one has an output. */
    private static List<CutGraph.Telling> tellings(Path path, PidSet told, ProcessLog[] logs) {
        List<CutGraph.Telling> tellings = new ArrayList<>();
        for (CutGraph.Step step : path.steps()) {
            SavedCut cut = step.to.cut;
            PidSet after = stoppedWithin(cut.round(), told, logs);
            if (!after.isEmpty()
                    && IntStream.range(0, logs.length)
                            .anyMatch(p -> cut.output(p).isPresent())) {
                tellings.add(new CutGraph.Telling(step, stoppedWithin(cut.round() - 1, told, logs), after));
            }
        }
        return tellings;
    }

    private static PidSet stoppedWithin(int rounds, PidSet processes, ProcessLog[] logs) {
        PidSet stopped = processes;
        for (Pid p : processes) {
            stopped = logs[p.index()].rounds() <= rounds ? stopped : stopped.without(p);
        }
        return stopped;
    }

    /** @throws ProtocolException if what the processes share has changed since this run began */
    void refuseSharing() {
        checker.refuseSharing();
    }
}
