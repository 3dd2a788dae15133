package dev.earshot.runtime.sim;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes on what the processes of one instance do once their journals have it. So the observer sees no step that a
 * crash undoes, and a process that recovers looks like a slow one.
 */
@NullMarked
final class DurableStepObserver<P extends RoundProcess<?, ?>> implements RunObserver<P> {
    private final CrashRecoveryState<P> group;
    private final @Nullable RunObserver<? super P> observer;
    private final boolean[] started;
    private final boolean[] ended;
    private final int[] outputRounds;

    DurableStepObserver(CrashRecoveryState<P> group, int n, @Nullable RunObserver<? super P> observer) {
        this.group = group;
        this.observer = observer;
        this.started = new boolean[n];
        this.ended = new boolean[n];
        this.outputRounds = new int[n];
        Arrays.fill(outputRounds, -1);
    }

    private void whenDurable(Pid p, Runnable event) {
        if (group.isUp(p.index())) {
            group.journal(p.index()).afterSync(() -> {
                if (!ended[p.index()]) {
                    event.run();
                }
            });
        }
    }

    private void pass(Pid p, Consumer<RunObserver<? super P>> event) {
        RunObserver<? super P> to = observer;
        if (to != null) {
            whenDurable(p, () -> event.accept(to));
        }
    }

    @Override
    public void started(Pid p, P process) {
        Object[] state = group.stateOf(process);
        whenDurable(p, () -> started[p.index()] = true);
        pass(p, to -> to.started(p, group.processIn(state, p, 0)));
    }

    @Override
    public void resumed(Pid p, int round, P process) {
        Object[] state = group.stateOf(process);
        pass(p, to -> to.resumed(p, round, group.processIn(state, p, round)));
    }

    @Override
    public void altered(int round, HeardOfSets.Altered message) {
        pass(message.receiver(), to -> to.altered(round, message));
    }

    @Override
    public void tossed(Pid p, int round, boolean outcome) {
        pass(p, to -> to.tossed(p, round, outcome));
    }

    @Override
    public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {
        Object[] state = group.stateOf(process);
        pass(p, to -> to.closed(p, round, heardOf, cause, group.processIn(state, p, round + 1)));
    }

    @Override
    public void output(Pid p, int round, Object value) {
        whenDurable(p, () -> outputRounds[p.index()] = round);
        pass(p, to -> to.output(p, round, value));
    }

    @Override
    public void learned(Pid p, Object value) {
        pass(p, to -> to.learned(p, value));
    }

    @Override
    public void helped(Pid p, RuntimeRule rule) {
        // it is no step, so no crash undoes it
        if (observer != null) {
            observer.helped(p, rule);
        }
    }

    @Override
    public void sidelines(Pid p, PidSet members) {
        if (observer != null) {
            observer.sidelines(p, members);
        }
    }

    @Override
    public void failed(Pid p, int round, PidSet heardOf, ProcessFailure failure) {
        pass(p, to -> to.failed(p, round, heardOf, failure));
    }

    @Override
    public void ended(Pid p, End reason) {
        whenDurable(p, () -> end(p.index(), reason));
    }

    /** Ends the part of a process now. Its steps that are not durable yet stay unseen. */
    void end(int process) {
        End crashed = started[process] ? End.CRASHED : End.DOWN;
        end(process, group.isUp(process) ? End.ALL_DONE : crashed);
    }

    private void end(int process, End reason) {
        if (!ended[process]) {
            ended[process] = true;
            if (observer != null) {
                observer.ended(Pid.of(process), reason);
            }
        }
    }

    boolean hasEnded(int process) {
        return ended[process];
    }

    /** The round after which the process put out its result; -1 if it has not. */
    int outputRound(int process) {
        return outputRounds[process];
    }
}
