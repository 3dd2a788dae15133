package dev.earshot.experiments.run;

import dev.earshot.experiments.DrawnFaults;
import dev.earshot.experiments.MeasuredWindow;
import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.WaitLimit;
import dev.earshot.experiments.outcome.InstanceEnd;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.processes.ProcessGroup;
import dev.earshot.experiments.processes.Traffic;
import dev.earshot.runtime.akka.ClaimBrokenException;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.akka.GroupBuilder;
import dev.earshot.runtime.akka.NobodyLeftException;
import dev.earshot.runtime.akka.ProcessStatus;
import dev.earshot.runtime.core.Counters;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.model.MessageMeter;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.RoundTally;
import dev.earshot.runtime.monitor.RunFacts;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.monitor.UnfinishedRun;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * One run on Akka, in real time, in this JVM or in one for each process, with the same delays and losses as a simulated
 * one. The latency is seen from outside: until the stage of the proposal is complete, or until the result
 * that ends the instance earlier. If instances arrive at a rate,
 * latency starts when an instance is due, even if this JVM stalls and proposes it later. Otherwise instances that
 * arrive at a bad moment would not count (G. Tene, "How not to measure latency", 2013, calls that coordinated
 * omission).
 */
public final class RealRun {
    /** How long the processes of a watched run may take to end what they do when they are told to stop. */
    public static final Duration PATIENCE = Duration.ofSeconds(5);

    /**
     * How a watched run has ended.
     *
     * @param nanos from when its faults began until it proposed and awaited no more
     * @param down the processes that had crashed then
     * @param isStuck whether code of a round did not terminate
     */
    public record Watched(long nanos, MeasuredWindow window, List<Pid> down, boolean isStuck) {}

    /** An instance, counted from 1, and when it was due. */
    private record Due(long number, long at) {}

    /** What the threads of the group report of an instance. */
    private sealed interface Event {
        Due due();
    }

    /** An instance has the results that end it, and other processes go on. */
    private record EndedEarly(Due due) implements Event {}

    /** An instance that all processes are done with; the decisions are null if a claim was false. */
    private record Finished(Due due, long at, Decisions<Object> decisions, Throwable thrown) implements Event {}

    /** Starts instances, and calls back for each result. */
    private interface Proposals {
        CompletionStage<Decisions<Object>> propose(List<Object> inputs, Runnable onResult);
    }

    /** New JVMs run this many instances before anything is measured. */
    private static final int WARM_UP = 300;

    /** Or this many, if somebody waits to see the run. */
    private static final int WATCHED_WARM_UP = 3;

    /** So often a run asks whether it is to end. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long REHEARSAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Parameters parameters;
    private final LongSupplier clock;
    private final Optional<RunWatcher> watcher;
    private final WaitLimit limit;
    private final SplittableRandom random;
    private final RunTotals totals;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    /** When open instances ended early, if that was before the limit. */
    private final Map<Due, Long> earlyEnds = new ConcurrentHashMap<>();

    private final List<Due> open = new ArrayList<>();
    /** The open instances whose records are in the totals. */
    private final Set<Due> countedOpen = new HashSet<>();

    private final Faults faults;
    private final long coins;
    private final DrawnFaults drawn;
    private final long change;
    private BrokenRun broken;
    private List<Pid> down = List.of();
    private List<Pid> crashed = List.of();
    private boolean isStuck;
    private long length;
    private final MessageMeter meter;
    private volatile long start;
    /** When the next instance is due, where they arrive with a rate. */
    private long arrival;

    private int proposed;
    private long lastProposal;
    /** What ends from this time on is too late. */
    private volatile long givenUpAt = Long.MAX_VALUE;

    RealRun(Parameters parameters, long seed) {
        this(parameters, seed, System::nanoTime);
    }

    /** @param clock the time in nanoseconds, from any origin; called by several threads */
    RealRun(Parameters parameters, long seed, LongSupplier clock) {
        this(parameters, seed, clock, Optional.empty());
    }

    private RealRun(Parameters parameters, long seed, LongSupplier clock, Optional<RunWatcher> watcher) {
        this.parameters = parameters;
        this.watcher = watcher;
        this.limit = watcher.map(it -> parameters.limit().with(it::allowed)).orElse(parameters.limit());
        this.totals = new RunTotals(parameters, this::now);
        this.clock = clock;
        this.random = new SplittableRandom(seed);
        this.meter = new MessageMeter(totals.measures);
        this.faults = Faults.seeded(random.nextLong())
                .aligned(parameters.design().paired())
                .metered(meter);
        this.coins = random.nextLong();
        this.drawn = parameters.draw(seed);
        this.change = drawn.change();
    }

    /**
     * Makes the run that a study of the setting makes with this seed, for a watcher.
     *
     * @throws dev.earshot.runtime.core.RefusedException if the algorithm cannot be run like this
     */
    public static Watched watch(Setting setting, long seed, LongSupplier clock, RunWatcher watcher)
            throws InterruptedException {
        RealRun run = new RealRun(setting.parameters(), seed, clock, Optional.of(watcher));
        MeasuredWindow window = run.of(setting, seed).window();
        return new Watched(run.length, window, setting.isOnProcesses() ? run.down : run.crashed, run.isStuck);
    }

    /** Runs the setting for a second at most, to have code loaded and compiled. */
    public static void rehearse(Parameters parameters, long seed) throws InterruptedException {
        RealRun run = new RealRun(parameters.brief(), seed);
        run.givenUpAt = REHEARSAL_NANOS;
        run.run();
    }

    Optional<BrokenRun> broken() {
        return Optional.ofNullable(broken);
    }

    void rowsTo(Consumer<String> taker) {
        totals.rowsTo(taker);
    }

    List<Pid> down() {
        return down;
    }

    private int mostOpen() {
        Parameters.Load load = parameters.load();
        boolean isBounded = load.steps().isEmpty() && parameters.design().end() == InstanceEnd.ALL;
        int instances = parameters.design().mostInstances(parameters.instances());
        return Math.max(GroupBuilder.MOST_INSTANCES, isBounded ? Math.min(load.window(), instances) : instances);
    }

    /** On the engine of the setting. */
    Measurements of(Setting setting, long seed) throws InterruptedException {
        return setting.isOnProcesses() ? onProcesses(setting, seed) : run();
    }

    Measurements run() throws InterruptedException {
        List<ProcessStatus> status;
        FaultyGroup faulty = new FaultyGroup(parameters, drawn, faults, coins, mostOpen());
        Group<Object, Object> group = faulty.group();
        try {
            start = clock.getAsLong();
            faulty.begin();
            propose(group::proposeWatching, group::hasFailed, this::close);
            // a watcher needs no counts, and a process that is stuck gives none
            status = watcher.isPresent()
                    ? List.of()
                    : group.status().toCompletableFuture().join();
        } finally {
            isStuck =
                    !faulty.stopsWithin(watcher.map(it -> it.allowed(PATIENCE)).orElse(TimeoutPolicy.LONGEST));
        }
        crashed = faulty.crashed().stream().toList();
        watcher.ifPresent(it -> it.addLooked(group.looked()));
        // where the code of a process threw and others waited for it, that is told when they have stopped
        for (Event event = events.poll(); event != null; event = events.poll()) {
            if (event instanceof Finished end) {
                close(end);
            }
        }

        return measured(status.stream()
                .map(ProcessStatus::counts)
                .reduce(Counters.Counts::plus)
                .map(counts -> Traffic.of(meter, counts))
                .orElse(Traffic.NONE));
    }

    /**
     * With a JVM for each process. Instances are judged when all have been killed, since their records are read then.
     */
    private Measurements onProcesses(Setting setting, long seed) throws InterruptedException {
        List<List<Object>> warmUp = Collections.nCopies(
                watcher.isPresent() ? WATCHED_WARM_UP : WARM_UP, inputs(new SplittableRandom(seed)));
        try (ProcessGroup group = ProcessGroup.start(setting, seed, mostOpen(), warmUp)) {
            group.begin();
            start = clock.getAsLong();
            Map<Long, Finished> ended = new HashMap<>();
            propose(group::proposeWatching, group::hasFailed, end -> {
                if (end.decisions() != null) {
                    ended.put(end.decisions().instance(), end);
                }
            });
            down = group.down();
            Iterator<Due> dues = List.copyOf(open).iterator();
            Traffic traffic = group.examine(it -> {
                watcher.ifPresent(shown -> {
                    it.record().filter(record -> it.decisions().isEmpty()).ifPresent(shown::unfinished);
                    shown.addLooked(it.looked());
                });
                Due due = dues.next();
                long at = it.decisions()
                        .map(Decisions::instance)
                        .map(ended::get)
                        .map(Finished::at)
                        .orElse(Long.MAX_VALUE);
                it.broken()
                        .ifPresentOrElse(
                                run -> close(new Finished(due, at, null, new ClaimBrokenException(run))),
                                () -> it.decisions()
                                        .ifPresent(decisions -> close(new Finished(due, at, decisions, null))));
            });
            isStuck = group.isStuck();
            return measured(traffic);
        }
    }

    private List<Object> inputs(SplittableRandom from) {
        return watcher.map(RunWatcher::inputs)
                .orElseGet(() -> ProposedInputs.of(parameters.protocol(), parameters.n(), parameters.inputs(), from));
    }

    private Measurements measured(Traffic traffic) {
        closeTrailing();
        open.forEach(due -> totals.undecided(due.number(), due.at(), Double.POSITIVE_INFINITY, change));
        omitted();
        return totals.measured(traffic);
    }

    /** Instances that ended early are decided, although some process never came by a result. */
    private void closeTrailing() {
        List<Due> trailing = open.stream().filter(earlyEnds::containsKey).toList();
        trailing.forEach(
                due -> totals.decided(due.number(), due.at(), Double.NaN, earlyEnds.get(due), Double.NaN, change));
        if (!countedOpen.containsAll(trailing)) {
            totals.results(ResultOrigins.UNCOUNTED_RUN);
        }
        open.removeAll(new HashSet<>(trailing));
    }

    /** Proposes what the load allows, until all instances have ended or one has waited for the whole limit. */
    private void propose(Proposals group, BooleanSupplier failed, Consumer<Finished> ends) throws InterruptedException {
        boolean hasRate = parameters.load().rate() > 0;
        int ended = 0;
        Set<Due> inWindow = new LinkedHashSet<>();
        while (true) {
            long now = now();
            boolean more = totals.hasMore(hasRate ? arrival : now);
            long nextProposal = hasRate ? arrival : now;
            long deadline = deadline(
                    !inWindow.isEmpty() ? inWindow.iterator().next().at() : more ? nextProposal : lastProposal);
            // if this thread has stalled, an instance may have ended in time without its knowing
            boolean isOver = (ended == proposed && !more) || (now >= deadline && events.isEmpty());
            if (isOver
                    || failed.getAsBoolean()
                    || (watcher.isPresent() && watcher.get().stopsAfter(ended))) {
                length = now;
                givenUpAt = deadline;
                totals.endsAt(deadline);
                return;
            }
            boolean room = more && inWindow.size() < parameters.load().at(now).window();
            if (room && now >= arrival && now < deadline) {
                inWindow.add(proposeOne(group, nextProposal));
                next();
                continue;
            }
            long until = Math.min(deadline, room ? arrival : parameters.load().nextStep(now));
            Event next = events.poll(Math.min(until - now, POLL_NANOS), TimeUnit.NANOSECONDS);
            if (next instanceof Finished end) {
                ended++;
                ends.accept(end);
            }
            if (next instanceof EndedEarly || (next instanceof Finished end && !isLate(end))) {
                inWindow.remove(next.due());
            }
        }
    }

    private long deadline(long proposedAt) {
        return Math.min(givenUpAt, limit.deadline(proposedAt));
    }

    private boolean isLate(Finished end) {
        return end.at() >= deadline(end.due().at());
    }

    private long now() {
        return clock.getAsLong() - start;
    }

    private void next() {
        proposed++;
        if (parameters.load().rate() > 0) {
            arrival = parameters.load().nextArrival(arrival, random);
        }
    }

    /** Those that were due before the limit and are not proposed any more are undecided, too. */
    private void omitted() {
        while (parameters.load().rate() > 0 && totals.hasMore(arrival) && arrival < givenUpAt) {
            totals.undecided(totals.propose(arrival), arrival, Double.POSITIVE_INFINITY, change);
            next();
        }
    }

    private Due proposeOne(Proposals group, long at) {
        lastProposal = at;
        Due due = new Due(totals.propose(at), at);
        List<Object> inputs = inputs(random);
        open.add(due);
        watcher.ifPresent(RunWatcher::begin);
        AtomicInteger results = new AtomicInteger();
        group.propose(inputs, () -> hasResult(due, results.incrementAndGet()))
                .whenComplete((decisions, thrown) -> events.add(new Finished(due, now(), decisions, thrown)));
        return due;
    }

    /** Called on a thread of the group. */
    private void hasResult(Due due, int result) {
        if (parameters.design().end().isEarlyAt(result, parameters.n())) {
            long at = now();
            if (at < deadline(due.at())) {
                earlyEnds.put(due, at);
                events.add(new EndedEarly(due));
            }
        }
    }

    private static Throwable cause(Throwable thrown) {
        return thrown instanceof CompletionException wrapped ? wrapped.getCause() : thrown;
    }

    private void failed(Throwable thrown) {
        if (thrown instanceof ProtocolException claim) {
            throw claim;
        }
        if (thrown instanceof ClaimBrokenException claim) {
            broken(claim.run());
        } else if (!(thrown instanceof NobodyLeftException)) {
            throw new IllegalStateException("an instance failed", thrown);
        }
    }

    private void broken(BrokenRun run) {
        broken = broken == null ? run : broken;
        totals.broken();
    }

    /** The first process whose code threw in the instance, as a run that is not defined. */
    private Optional<BrokenRun> undefined(Decisions<Object> decisions, RunRecord record) {
        for (int p = 0; p < parameters.n(); p++) {
            Pid pid = Pid.of(p);
            Optional<ProcessFailure> failure = decisions.of(pid).failure();
            failure.flatMap(ProcessFailure::refusal).ifPresent(refusal -> {
                throw refusal;
            });
            if (failure.isPresent()) {
                return Optional.of(BrokenRun.undefined(
                        parameters.protocol(), record.toSchedule(), pid, failure.get(), Optional.empty()));
            }
        }
        return Optional.empty();
    }

    /** What ended after the limit, or was stopped, stays open. */
    private void close(Finished end) {
        Throwable thrown = cause(end.thrown());
        watcher.ifPresent(it -> it.add(end.decisions(), thrown));
        if (thrown instanceof UnfinishedRun unfinished) {
            countedOpen.add(end.due());
            count(end.due(), ResultOrigins.of(unfinished), unfinished.record());
        }
        if (thrown instanceof CancellationException) {
            return;
        }
        Optional<RunRecord> recorded = Optional.ofNullable(end.decisions()).flatMap(Decisions::record);
        Optional<BrokenRun> undefined = recorded.flatMap(record -> undefined(end.decisions(), record));
        if (thrown == null && undefined.isEmpty() && isLate(end)) {
            countedOpen.add(end.due());
            count(end.due(), ResultOrigins.of(end.decisions()), recorded.orElseThrow());
            return;
        }
        open.remove(end.due());
        Long early = earlyEnds.remove(end.due());
        if (thrown != null || undefined.isPresent()) {
            undefined.ifPresentOrElse(this::broken, () -> failed(thrown));
            totals.undecided(end.due().number(), end.due().at(), Double.POSITIVE_INFINITY, change);
            return;
        }
        RunRecord record = recorded.orElseThrow();
        boolean some = end.decisions().outcomes().stream()
                .anyMatch(outcome -> outcome.value().isPresent());
        int rounds = end.decisions().outcomes().stream()
                        .mapToInt(Decisions.Outcome::round)
                        .max()
                        .orElse(-1)
                + 1;
        if (early != null) {
            // a real run does not know whose result that was
            totals.decided(end.due().number(), end.due().at(), Double.NaN, early, Double.NaN, change);
        } else if (some) {
            totals.decided(end.due().number(), end.due().at(), Double.NaN, end.at(), rounds, change);
        } else {
            totals.undecided(end.due().number(), end.due().at(), Double.POSITIVE_INFINITY, change);
        }
        totals.reportedBefore(open.isEmpty() ? end.due().at() : open.get(0).at());
        count(end.due(), ResultOrigins.of(end.decisions()), record);
    }

    private void count(Due due, ResultOrigins origins, RunRecord record) {
        totals.results(origins);
        // that repeats the instance in lock-step, for figures that a watcher does not show
        if (watcher.isEmpty()) {
            totals.looked(
                    due.number(), RoundCounts.of(record), new RoundTally(RunFacts.of(parameters.protocol(), record)));
        }
    }
}
