package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records one instance at all its processes, states included. Thread-safe.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
public final class Recorder<P extends RoundProcess<?, ?>> implements RunObserver<P> {
    private final Protocol<P> protocol;
    private final List<Object> inputs;
    private final List<RecordedCoins.Toss> coins = new ArrayList<>();
    private final Map<Integer, List<HeardOfSets.Altered>> altered = new HashMap<>();
    private final List<Line> lines = new ArrayList<>();

    private final Set<RuntimeRule> help = EnumSet.noneOf(RuntimeRule.class);
    private PidSet sidelined = PidSet.empty();

    private static final class Line {
        final List<RunRecord.Closed> rounds = new ArrayList<>();
        final List<List<Object>> states = new ArrayList<>();

        /** Whether {@code init} has begun to toss coins, and has not returned. */
        boolean isStarting;

        RunRecord.Result output;
        Object told;
        PidSet failedOn;
        ProcessFailure failure;
        End end;
    }

    /** For an instance with these inputs, of p0, p1, … */
    public Recorder(Protocol<P> protocol, List<?> inputs) {
        this.protocol = protocol;
        this.inputs = Collections.unmodifiableList(new ArrayList<>(inputs));
        inputs.forEach(input -> lines.add(new Line()));
    }

    private List<Object> state(P process) {
        return Collections.unmodifiableList(Arrays.asList(protocol.fields().values(process)));
    }

    @Override
    public synchronized void started(Pid p, P process) {
        resumed(p, 0, process);
    }

    @Override
    public synchronized void resumed(Pid p, int round, P process) {
        Line line = lines.get(p.index());
        line.rounds.subList(round, line.rounds.size()).clear();
        line.states.subList(round, line.states.size()).clear();
        line.states.add(state(process));
        line.isStarting = false;
        line.output = null;
        line.told = null;
        line.failedOn = null;
        line.failure = null;
        line.end = null;
        altered.forEach((in, messages) ->
                messages.removeIf(it -> in >= round && it.receiver().equals(p)));
        coins.removeIf(toss -> toss.process().equals(p) && toss.round() >= round);
    }

    @Override
    public synchronized void altered(int round, HeardOfSets.Altered message) {
        altered.computeIfAbsent(round, key -> new ArrayList<>()).add(message);
    }

    @Override
    public synchronized void tossed(Pid p, int round, boolean outcome) {
        Line line = lines.get(p.index());
        if (round == Coins.INIT && !line.isStarting) {
            // a crash may have undone an earlier start
            line.isStarting = true;
            coins.removeIf(toss -> toss.process().equals(p));
        }
        coins.add(new RecordedCoins.Toss(round, p, outcome));
    }

    @Override
    public synchronized void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {
        Line line = lines.get(p.index());
        if (line.rounds.size() != round) {
            throw new AssertionError(p + " closed round " + round + " after " + line.rounds.size() + " rounds");
        }
        line.rounds.add(new RunRecord.Closed(heardOf, cause));
        line.states.add(state(process));
    }

    @Override
    public synchronized void output(Pid p, int round, Object value) {
        lines.get(p.index()).output = new RunRecord.Result(round, value);
    }

    /**
     * Keeps a result that the process was told.
     *
     * @hidden
     */
    @Internal
    @Override
    public synchronized void learned(Pid p, Object value) {
        lines.get(p.index()).told = value;
    }

    /**
     * Notes the rule.
     *
     * @hidden
     */
    @Internal
    @Override
    public synchronized void helped(Pid p, RuntimeRule rule) {
        help.add(rule);
    }

    /**
     * The rules that have overridden the policy of some process.
     *
     * @hidden
     */
    @Internal
    public synchronized Set<RuntimeRule> help() {
        return help.isEmpty() ? Set.of() : Set.copyOf(help);
    }

    /**
     * Notes the members.
     *
     * @hidden
     */
    @Internal
    @Override
    public synchronized void sidelines(Pid p, PidSet members) {
        sidelined = sidelined.or(members);
    }

    /**
     * The members that some process has sidelined.
     *
     * @hidden
     */
    @Internal
    public synchronized PidSet sidelined() {
        return sidelined;
    }

    @Override
    public synchronized void failed(Pid p, int round, PidSet heardOf, ProcessFailure failure) {
        lines.get(p.index()).failure = failure;
        lines.get(p.index()).failedOn = failure.isInLockstep() ? heardOf : null;
    }

    @Override
    public synchronized void ended(Pid p, End reason) {
        lines.get(p.index()).end = reason;
    }

    /** What was recorded so far. For every message that a process has heard, the record also has the sender's part. */
    public synchronized RunRecord record() {
        return new RunRecord(
                protocol.type().getName(),
                protocol.parameters(),
                inputs,
                coins,
                lines.stream()
                        .map(line -> new RunRecord.OfProcess(
                                line.rounds,
                                line.states,
                                Optional.ofNullable(line.output),
                                Optional.ofNullable(line.failedOn),
                                Optional.ofNullable(line.end)))
                        .toList(),
                altered);
    }

    /** What the code of the process threw. */
    public synchronized Optional<ProcessFailure> failure(Pid p) {
        return Optional.ofNullable(lines.get(p.index()).failure);
    }

    /** Replays the whole run to the observer, without the steps that crashes have undone. All processes end there. */
    public synchronized void replay(RunObserver<P> observer) {
        P process = protocol.make();
        altered.forEach((round, messages) -> messages.forEach(it -> observer.altered(round, it)));
        coins.forEach(toss -> observer.tossed(toss.process(), toss.round(), toss.outcome()));
        for (Pid p : PidSet.all(lines.size())) {
            Line line = lines.get(p.index());
            if (!line.states.isEmpty()) {
                protocol.fields().restore(process, line.states.get(0).toArray());
                observer.started(p, process);
            }
        }
        for (Pid p : PidSet.all(lines.size())) {
            Line line = lines.get(p.index());
            for (int round = 0; round < line.rounds.size(); round++) {
                protocol.fields().restore(process, line.states.get(round + 1).toArray());
                observer.closed(
                        p,
                        round,
                        line.rounds.get(round).heardOf(),
                        line.rounds.get(round).cause(),
                        process);
                if (line.output != null && line.output.round() == round) {
                    observer.output(p, round, line.output.value());
                }
            }
            if (line.told != null) {
                observer.learned(p, line.told);
            }
            if (line.failure != null) {
                observer.failed(p, line.rounds.size(), line.failedOn, line.failure);
            }
            observer.ended(p, line.end == null ? End.STOPPED : line.end);
        }
    }
}
