package dev.earshot.runtime.akka;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.CutWatch;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.monitor.UnfinishedRun;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

/**
 * Collects the results of an instance. Each process writes its own slot, and the last one completes the decisions. An
 * observed instance completes only when all processes have also left it, so that it is observed to the end. They are
 * told to leave once all have reported.
 */
final class Pending<P extends RoundProcess<?, ?>, O> implements Proposal<P> {
    private static final AtomicIntegerFieldUpdater<Pending<?, ?>> MISSING = updater("missing");
    private static final AtomicIntegerFieldUpdater<Pending<?, ?>> STAYING = updater("staying");

    /** Far enough below zero to stay there. */
    private static final int OVER = Integer.MIN_VALUE / 2;

    private final RunningGroup<P, O> group;
    private final long number;
    private final Object[] inputs;
    private final Results results;
    private final Stage decisions = new Stage();
    /** Null if nobody waits for single results. */
    private final Runnable onResult;

    private Recorder<P> recorder;
    private CutWatch<P> watch;
    private RunObserver<P> observer;
    /** How many processes have not reported; far below zero once that no longer matters. */
    private volatile int missing;
    /** Twice as many as have neither told nor left, of an instance that is observed: then it is complete. */
    private volatile int staying;
    /** Why it was aborted; null if it was not. */
    private volatile Throwable withdrawn;

    Pending(RunningGroup<P, O> group, long number, List<?> inputs, Runnable onResult) {
        this.onResult = onResult;
        this.group = group;
        this.number = number;
        this.inputs = inputs.toArray();
        this.results = new Results(inputs.size());
        // no fences: the intake publishes this under its lock
        MISSING.lazySet(this, inputs.size());
        STAYING.lazySet(this, 2 * inputs.size());
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static AtomicIntegerFieldUpdater<Pending<?, ?>> updater(String field) {
        return (AtomicIntegerFieldUpdater) AtomicIntegerFieldUpdater.newUpdater(Pending.class, field);
    }

    /** What is handed out. A caller that completes it, for example with a timeout, aborts the instance. */
    final class Stage extends CompletableFuture<Decisions<O>> {
        @Override
        public boolean complete(Decisions<O> value) {
            return withdrawn(super.complete(value));
        }

        @Override
        public boolean completeExceptionally(Throwable thrown) {
            return withdrawn(super.completeExceptionally(thrown));
        }

        @Override
        public boolean cancel(boolean interrupts) {
            return withdrawn(super.cancel(interrupts));
        }

        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new CompletableFuture<>();
        }

        /** It takes too long. */
        void expire(Throwable late) {
            withdraw(late);
        }

        private boolean withdrawn(boolean byThis) {
            if (byThis) {
                withdraw(new CancellationException("instance " + number + " was taken away"));
            }
            return byThis;
        }

        private void end(Decisions<O> value) {
            super.complete(value);
        }

        private void fail(Throwable thrown) {
            super.completeExceptionally(thrown);
        }
    }

    /** Call this before the instance starts; pass null for anything not wanted. */
    void observe(Recorder<P> recording, CutWatch<P> watching) {
        recorder = recording;
        watch = watching;
        RunObserver<P> departures = new Departures();
        RunObserver<P> watched = watch == null ? departures : RunObserver.both(watch, departures);
        observer = recorder == null ? watched : RunObserver.both(recorder, watched);
    }

    private final class Departures implements RunObserver<P> {
        @Override
        public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {}

        @Override
        public void ended(Pid p, End reason) {
            oneLess();
        }
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public Object input(int process) {
        return inputs[process];
    }

    CompletableFuture<Decisions<O>> decisions() {
        return decisions;
    }

    @Override
    public void output(int process, int round, Object value) {
        results.output(process, round, value);
        hasResult();
    }

    @Override
    public void learned(int process, int from, Object value) {
        results.learned(process, from, value);
        hasResult();
    }

    private void hasResult() {
        if (onResult != null) {
            onResult.run();
        }
        told();
    }

    @Override
    public void failed(int process, ProcessFailure failure) {
        results.failed(process, failure);
        group.failed();
        told();
    }

    @Override
    public void failedLater(int process, ProcessFailure failure) {
        results.failed(process, failure);
        group.failed();
    }

    @Override
    public void absent(int process) {
        told();
    }

    private void told() {
        boolean all = MISSING.decrementAndGet(this) == 0;
        if (observer != null) {
            if (all) {
                group.over(number);
            }
            oneLess();
        } else if (all) {
            group.settled(number);
            complete();
        }
    }

    private void oneLess() {
        if (STAYING.decrementAndGet(this) == 0) {
            complete();
        }
    }

    private void complete() {
        group.finished(looked());
        Optional<Throwable> obstacle = obstacle();
        if (obstacle.isPresent()) {
            decisions.fail(obstacle.get());
        } else {
            Decisions<O> outcomes = new Decisions<>(number, results, Optional.empty());
            decisions.end(recorder == null ? outcomes : outcomes.recordedBy(recorder));
        }
    }

    private Optional<Throwable> obstacle() {
        if (watch != null && watch.thrown().isPresent()) {
            return Optional.of(watch.thrown().get());
        }
        if (withdrawn != null) {
            return Optional.of(withdrawn);
        }
        if (group.isStopped() && !results.hasFailure()) {
            String message = "the group was stopped while instance " + number + " was under way";
            return Optional.of(
                    recorder == null ? new CancellationException(message) : new UnfinishedRun(message, recorder));
        }
        return results.isEmpty() ? Optional.of(new NobodyLeftException(number)) : Optional.empty();
    }

    private Looked looked() {
        return watch == null ? Looked.NOTHING : watch.looked();
    }

    /** A claim was false. */
    void broken(BrokenRun run) {
        missing = OVER;
        if (STAYING.getAndSet(this, OVER) > 0) {
            group.finished(looked());
            group.abandon(number);
            decisions.fail(refutation(run));
        }
    }

    /** The run as an exception, or the exception from formatting it, so that the instance always ends. */
    private static Throwable refutation(BrokenRun run) {
        try {
            return new ClaimBrokenException(run);
        } catch (Throwable thrown) {
            return thrown;
        }
    }

    /** Aborts the instance at all processes for this reason; observations so far still count. */
    void withdraw(Throwable reason) {
        if (withdrawn == null && MISSING.getAndSet(this, OVER) > 0) {
            withdrawn = reason;
            group.abandon(number);
            if (observer == null) {
                complete();
            }
        }
    }

    @Override
    public RunObserver<? super P> observer() {
        return observer;
    }
}
