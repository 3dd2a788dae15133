package dev.earshot.runtime.sim;

import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.member.Instance;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An instance of processes with journals. It passes on one outcome for each process, however often that crashes. A
 * crash is no outcome: a process is absent only if it is down when all the others have theirs.
 */
@NullMarked
final class RecoverableInstance<P extends RoundProcess<?, ?>> implements Instance<P> {
    private final CrashRecoveryState<P> group;
    private final List<?> inputs;
    private final Instance<P> instance;
    private final boolean patient;
    private final DurableStepObserver<P> observer;
    private final boolean[] reported;
    private int outcomes;

    /** @param patient whether it waits for a process whose restart is planned */
    RecoverableInstance(CrashRecoveryState<P> group, List<?> inputs, Instance<P> instance, boolean patient) {
        this.group = group;
        this.inputs = new ArrayList<>(inputs);
        this.instance = instance;
        this.patient = patient;
        this.observer = new DurableStepObserver<>(group, inputs.size(), instance.observer());
        this.reported = new boolean[inputs.size()];
    }

    Object input(int process) {
        return inputs.get(process);
    }

    @Override
    public DurableStepObserver<P> observer() {
        return observer;
    }

    @Override
    public void output(int process, int round, Object value) {
        report(process, () -> instance.output(process, round, value));
    }

    @Override
    public void learned(int process, int from, Object value) {
        report(process, () -> instance.learned(process, from, value));
    }

    @Override
    public void failed(int process, ProcessFailure failure) {
        // a crash may have undone the step that threw
        if (observer.hasEnded(process)) {
            report(process, () -> instance.failed(process, failure));
        }
    }

    @Override
    public void failedLater(int process, ProcessFailure failure) {
        if (!observer.hasEnded(process)) {
            return;
        }
        if (reported[process]) {
            instance.failedLater(process, failure);
        } else {
            failed(process, failure);
        }
    }

    @Override
    public void absent(int process) {
        if (group.isUp(process)) {
            report(process, () -> instance.absent(process));
        }
    }

    /** The process is back, and had left the instance with this result, which it may not have told. */
    void left(int process, @Nullable Object result) {
        if (result == null) {
            absent(process);
        } else if (observer.outputRound(process) < 0) {
            learned(process, process, result);
        } else {
            output(process, observer.outputRound(process), result);
        }
    }

    private void report(int process, Runnable outcome) {
        if (!reported[process]) {
            reported[process] = true;
            outcomes++;
            outcome.run();
            giveUpIfOnlyDownAreMissing();
        }
    }

    void giveUpIfOnlyDownAreMissing() {
        for (int p = 0; p < reported.length; p++) {
            if (!reported[p] && (group.isUp(p) || (patient && group.isExpected(p)))) {
                return;
            }
        }
        // while the whole group is down, the instance waits for it
        if (outcomes > 0) {
            giveUpDown();
        }
    }

    /** The processes that are down take no further part. */
    void giveUpDown() {
        for (int p = 0; p < reported.length; p++) {
            if (!group.isUp(p) && !reported[p]) {
                reported[p] = true;
                observer.end(p);
                instance.absent(p);
            }
        }
    }

    /** No process takes any further part. */
    void close() {
        giveUpDown();
        for (int p = 0; p < reported.length; p++) {
            observer.end(p);
        }
    }
}
