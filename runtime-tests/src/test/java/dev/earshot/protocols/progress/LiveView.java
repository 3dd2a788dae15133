package dev.earshot.protocols.progress;

import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.specs.Condition;
import dev.earshot.specs.Global;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Term;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The states of a run at the start of one round. Quantifiers and counts are over the live processes. */
@NullMarked
final class LiveView<P extends RoundProcess<?, ?>> implements Global<P> {
    private final List<P> processes = new ArrayList<>();
    private final List<P> live;
    private final int round;
    private final int phase;

    /** A process that has not got so far keeps its last state; one that never started has its initial state. */
    LiveView(Protocol<P> protocol, RunRecord record, PidSet live, int round) {
        int n = record.n();
        for (Pid p : PidSet.all(n)) {
            ProcessHost<P> host = protocol.host(n, p, Coordinators.rotating(n), Coins.none());
            List<List<Object>> states = record.processes().get(p.index()).states();
            if (states.isEmpty()) {
                host.init(record.inputs().get(p.index()));
            } else {
                protocol.fields()
                        .restore(
                                host.process(),
                                states.get(Math.min(round, states.size() - 1)).toArray());
            }
            host.moveTo(round);
            processes.add(host.process());
        }
        this.live = live.stream().map(this::at).toList();
        this.round = round;
        this.phase = protocol.roundOrder().phase(round);
    }

    @Override
    public int n() {
        return processes.size();
    }

    @Override
    public int round() {
        return round;
    }

    @Override
    public int phase() {
        return phase;
    }

    @Override
    public boolean forAll(Condition<P> condition) {
        return count(condition) == live.size();
    }

    @Override
    public boolean exists(Condition<P> condition) {
        return count(condition) > 0;
    }

    @Override
    public boolean none(Condition<P> condition) {
        return count(condition) == 0;
    }

    @Override
    public int count(Condition<P> condition) {
        return (int) live.stream().filter(condition::holds).count();
    }

    @Override
    public <V> boolean existsValue(Term<P, V> term, Condition<V> condition) {
        return exists(p -> condition.holds(term.of(p)));
    }

    @Override
    public P at(P process) {
        return at(process.id());
    }

    @Override
    public P at(Pid pid) {
        return processes.get(pid.index());
    }

    @Override
    public boolean alive(P p) {
        return live.contains(p);
    }

    @Override
    public boolean heard(P p, P q) {
        throw noRound();
    }

    @Override
    public int heardCount(P p) {
        throw noRound();
    }

    @Override
    public boolean safelyHeard(P p, P q) {
        throw noRound();
    }

    @Override
    public int safelyHeardCount(P p) {
        throw noRound();
    }

    private static AssertionError noRound() {
        return new AssertionError("a goal reads no heard-of sets");
    }
}
