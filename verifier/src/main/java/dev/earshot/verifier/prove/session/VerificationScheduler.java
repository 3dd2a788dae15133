package dev.earshot.verifier.prove.session;

import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.verdict.attempts.Attempt;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of one verification, and cancels them. The obligations come first; all other tasks use the threads
 * that these leave idle. It decides when a task runs, and has no influence on a result.
 */
@NullMarked
public final class VerificationScheduler implements AutoCloseable {
    private final Workers workers;
    private final Workers.Told told;
    private final AttemptTrace attempts;
    private final List<Prover> provers = new ArrayList<>();
    private final List<VerificationScheduler> trials = new CopyOnWriteArrayList<>();
    private final AtomicBoolean cancelled = new AtomicBoolean();
    private final EffortMeter meter = new EffortMeter();
    private final VerificationBudget budget = new VerificationBudget();
    private final OverruledProofs overruled = new OverruledProofs();
    private final AtomicInteger known = new AtomicInteger();
    private final AtomicInteger done = new AtomicInteger();

    /** Proves the laws of quorums for all other provers; made with the first of them. */
    private @Nullable Prover forLaws;

    /** Creates this many threads. */
    public VerificationScheduler(int threads, Workers.Told told) {
        this(threads, told, AttemptTrace.none());
    }

    /** The same, for a verification whose attempts are traced. */
    @SuppressWarnings("exports")
    public VerificationScheduler(int threads, Workers.Told told, AttemptTrace attempts) {
        this.attempts = attempts.cancelledBy(cancelled::get);
        this.workers = new Workers(threads, told);
        this.told = told;
    }

    /** The threads, for tasks that come first. */
    public Workers workers() {
        return workers;
    }

    /** The trace of the verification, which all its provers add to. */
    @SuppressWarnings("exports")
    public AttemptTrace attempts() {
        return attempts;
    }

    /** The proofs that counterexamples have overruled, in any system or part of the verification. */
    public OverruledProofs overruled() {
        return overruled;
    }

    /** A task that reports its name when it is done. It has not been queued. */
    public <R> FutureTask<R> task(String name, Supplier<R> work) {
        known.incrementAndGet();
        return new FutureTask<>(() -> {
            R result = work.get();
            told.at(done.incrementAndGet(), known.get(), name);
            return result;
        });
    }

    /** Queues a task that comes first. */
    public <R> Future<R> first(String name, Supplier<R> work) {
        FutureTask<R> task = task(name, work);
        workers.queue(task, Workers.Rank.FIRST);
        return task;
    }

    /** Queues a task for an idle thread. */
    public <R> Future<R> later(String name, Supplier<R> work) {
        FutureTask<R> task = task(name, work);
        queue(task);
        return task;
    }

    /** Queues an existing task for an idle thread. The task may have run already. */
    public void queue(FutureTask<?> task) {
        workers.queue(task, Workers.Rank.LATER);
    }

    /** The first item that passes a costly test. The tests run side by side, and none begins after an earlier one has passed. */
    public <T> Optional<T> findFirst(List<T> items, Function<T, String> name, Predicate<T> test) {
        AtomicInteger found = new AtomicInteger(items.size());
        List<Future<Integer>> tasks = IntStream.range(0, items.size())
                .mapToObj(i -> first(
                        name.apply(items.get(i)),
                        () -> i < found.get() && test.test(items.get(i)) ? found.accumulateAndGet(i, Math::min) : i))
                .toList();
        tasks.forEach(Workers::result);
        return items.stream().skip(found.get()).findFirst();
    }

    /** A prover that is cancelled with the verification, and whose effort the {@link #meter} counts. */
    public Prover prover(Settings settings) {
        return cancelledWithAll(sharingLaws(settings, meter::spend, attempts));
    }

    /** The same for a task that runs beside the stages of the pipeline, and so is traced with a stage of its own. */
    @SuppressWarnings("exports")
    public Prover prover(Settings settings, Attempt.Stage stage) {
        return cancelledWithAll(sharingLaws(settings, meter::spend, attempts.at(stage)));
    }

    /** The same, which also tells what it spends. */
    @SuppressWarnings("exports")
    public Prover prover(Settings settings, Attempt.Stage stage, LongConsumer spent) {
        return cancelledWithAll(sharingLaws(settings, spent.andThen(meter::spend), attempts.at(stage)));
    }

    /** The same, which is also cancelled once it has spent so many units in all. It is for one thread. */
    @SuppressWarnings("exports")
    public Prover prover(Settings settings, Attempt.Stage stage, long units) {
        return limited(settings, stage, units, meter::spend);
    }

    /** One for cross-checks. The meter does not count it, since they run whenever a thread is idle. */
    public Prover proverForChecks(Settings settings) {
        return cancelledWithAll(sharingLaws(settings, units -> {}, attempts.at(Attempt.Stage.CROSS_CHECKS)));
    }

    /** One for advice, which is also cancelled once it has spent so many units in all. The meter does not count them. */
    public Prover prover(Settings settings, long units) {
        return limited(settings, Attempt.Stage.ADVICE, units, spent -> {});
    }

    private Prover limited(Settings settings, Attempt.Stage stage, long units, LongConsumer counted) {
        EffortMeter own = new EffortMeter();
        Prover prover = sharingLaws(settings, counted.andThen(own::spend), attempts.at(stage));
        own.whenReached(units, () -> {
            prover.cancel();
            return true;
        });
        return cancelledWithAll(prover);
    }

    /**
     * A scheduler for a verification within this one, which the caller closes. It is cancelled with this one, and once its
     * meter shows so many units. It has one thread, so that it always gets equally far. The laws of quorums are those of this one.
     */
    public VerificationScheduler limitedTo(long units) {
        VerificationScheduler trial = new VerificationScheduler(1, (finished, total, task) -> {});
        trial.meter.whenReached(units, () -> {
            trial.cancel();
            return true;
        });
        synchronized (provers) {
            trial.forLaws = forLaws;
        }
        trials.add(trial);
        if (isCancelled()) {
            trial.cancel();
        }
        return trial;
    }

    /** The effort of the proofs, of inference, and of the solver's searches for runs. */
    public EffortMeter meter() {
        return meter;
    }

    /** What is left for the searches of the verification. */
    public VerificationBudget budget() {
        return budget;
    }

    /** Whether the budget has ended the proof of a law of quorums, so that a goal may have failed for want of it. */
    public boolean lacksLaws() {
        synchronized (provers) {
            return forLaws != null && forLaws.isCancelled();
        }
    }

    private void spendOnLaws(long units) {
        meter.spend(units);
        budget.draw(units);
        synchronized (provers) {
            if (forLaws != null && budget.isSpent()) {
                forLaws.cancel();
            }
        }
    }

    private Prover sharingLaws(Settings settings, LongConsumer spent, AttemptTrace trace) {
        synchronized (provers) {
            if (forLaws == null) {
                forLaws = cancelledWithAll(new Prover(Settings.USUAL, this::spendOnLaws, attempts));
            }
            return new Prover(settings, spent, trace, Optional.of(forLaws));
        }
    }

    private Prover cancelledWithAll(Prover prover) {
        synchronized (provers) {
            provers.add(prover);
        }
        if (isCancelled()) {
            prover.cancel();
        }
        return prover;
    }

    /** How many checks of its provers timed out before using up their effort. */
    public int stoppedByClock() {
        synchronized (provers) {
            return provers.stream().mapToInt(Prover::stoppedByClock).sum();
        }
    }

    /** Makes running and later tasks end soon; callable from any thread. */
    public void cancel() {
        cancelled.set(true);
        trials.forEach(VerificationScheduler::cancel);
        synchronized (provers) {
            provers.forEach(Prover::cancel);
        }
    }

    /** Whether results may be incomplete. */
    public boolean isCancelled() {
        return cancelled.get();
    }

    @Override
    public void close() {
        cancel();
        workers.close();
    }
}
