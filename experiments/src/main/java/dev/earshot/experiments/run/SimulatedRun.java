package dev.earshot.experiments.run;

import dev.earshot.experiments.DrawnFaults;
import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.RunDesign;
import dev.earshot.experiments.processes.Traffic;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.model.MessageMeter;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.CutWalker;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One run in virtual time: a simulation, and the load on it. The same setting and seed give the same run.
 *
 * @param <P> the processes
 */
public final class SimulatedRun<P extends RoundProcess<?, ?>> {
    /** Sees what a run does, to draw it. */
    public interface Watcher<P extends RoundProcess<?, ?>> extends Simulation.Sight {
        /** Who observes the instance; null for nobody. */
        RunObserver<P> observer(long instance);
    }

    /** So many windows in a row without time passing mean that a duration would never end. */
    private static final int MAX_AT_ONCE = 1000;

    private final Protocol<P> protocol;
    private final Parameters parameters;
    private final boolean goesQuiet;
    private final List<Object> domain;
    private final SplittableRandom random;
    /** Chooses the monitored instances. It is apart from all that the run draws, which is thus the same for any share. */
    private final SplittableRandom monitoring;

    private double monitored;
    private final Watcher<P> watcher;
    private final Simulation<P> simulation;
    private final CutWalker<P> walker;
    private final LeaderSuccession leaders;
    /** In the order of their proposals. */
    private final Set<MeasuredInstance<P>> open = new LinkedHashSet<>();
    /** Those of them that the last event has ended. */
    private final List<MeasuredInstance<P>> ended = new ArrayList<>();
    /** When the oldest of them was proposed. */
    private long oldestProposal;

    /** The instances that have ended for the load, and in which some process still has no result. */
    private final Set<MeasuredInstance<P>> trailing = new LinkedHashSet<>();
    /** Those of them that the last event has finished. */
    private final List<MeasuredInstance<P>> finished = new ArrayList<>();

    private final RunTotals totals;
    private final long change;
    private BrokenRun broken;
    private final MessageMeter meter;
    /** When the next instance is due, in an open loop. */
    private long arrival;

    private long lastProposal;

    /**
     * A run that has not begun.
     *
     * @param watcher sees what it does; null for nobody
     */
    public SimulatedRun(Protocol<P> protocol, Parameters parameters, long seed, Watcher<P> watcher) {
        this.protocol = protocol;
        this.parameters = parameters;
        this.domain = ProposedInputs.domain(protocol, parameters.n());
        this.goesQuiet = parameters.rules().has(RuntimeRule.QUIET);
        this.totals = new RunTotals(parameters, this::now);
        this.watcher = watcher;
        this.leaders = new LeaderSuccession(
                protocol,
                parameters.firstCoordinator(),
                parameters.n(),
                parameters.design().mostInstances(parameters.instances()));
        this.walker = new CutWalker<>(protocol, parameters.checked());
        this.random = new SplittableRandom(seed);
        this.monitoring = new SplittableRandom(Long.reverse(seed) + 1);
        this.monitored = parameters.design().monitored();
        DrawnFaults drawn = parameters.draw(seed);
        this.change = drawn.change();
        this.meter = new MessageMeter(totals.measures);
        this.simulation = parameters.simulation(protocol, drawn, random, Optional.of(meter));
        if (watcher != null) {
            simulation.show(watcher);
        }
    }

    /** Runs it until it has finished, or an instance has waited for the whole limit. */
    public Measurements run() {
        return run(() -> false);
    }

    /** The same, unless it is to stop earlier; that is asked after each event. */
    public Measurements run(BooleanSupplier stop) {
        simulation.at(0, this::proposeMore);
        if (parameters.load().rate() == 0) {
            parameters.load().steps().keySet().forEach(time -> simulation.at(time, this::proposeMore));
        }
        while (!isOver() && !stop.getAsBoolean() && simulation.advance(deadline())) {
            for (int i = 0; closed() && parameters.load().rate() == 0 && proposeMore(); i++) {
                if (i == MAX_AT_ONCE) {
                    requireCountedInstances();
                }
                simulation.settle();
            }
        }
        trailing.forEach(this::close);
        totals.endsAt(deadline());
        open.forEach(this::close);
        return totals.measured(Traffic.of(meter, simulation.counts()));
    }

    /** That of the oldest open instance. Without one, the run waits for the next arrival, or for trailing processes. */
    private long deadline() {
        long since = open.isEmpty() ? (hasMore() ? Math.max(arrival, now()) : lastProposal) : oldestProposal;
        return parameters.limit().deadline(since);
    }

    /** Time stands still, so only a number of instances can end the run. */
    private void requireCountedInstances() {
        RunDesign design = parameters.design();
        if (design.duration() > 0 || (design.addsWarmUp() && now() < design.warmNanos())) {
            throw new RefusedException("instances take no time, so the "
                    + (design.duration() > 0 ? "duration" : "warm-up") + " never ends; give a delay or a rate");
        }
    }

    /** The time now, in virtual nanoseconds. */
    public long now() {
        return simulation.now();
    }

    /** The first claim that was false, and how that came about. */
    Optional<BrokenRun> broken() {
        return Optional.ofNullable(broken);
    }

    /** Monitors every instance, whatever the setting's share is. */
    void monitorAll() {
        monitored = 1;
    }

    /** Monitors no instance. That is for repeating a run that has been judged. */
    public void monitorNone() {
        monitored = 0;
    }

    void rowsTo(Consumer<String> taker) {
        totals.rowsTo(taker);
    }

    private boolean isOver() {
        return open.isEmpty() && trailing.isEmpty() && !hasMore();
    }

    private boolean hasMore() {
        return totals.hasMore(Math.max(arrival, now()));
    }

    /** Whether instances have come to their end. */
    private boolean closed() {
        if (!finished.isEmpty()) {
            finished.forEach(trailing::remove);
            finished.forEach(this::close);
            finished.clear();
        }
        if (ended.isEmpty()) {
            return false;
        }
        // the sums of stored runs were taken in this order
        ended.sort((one, other) -> Long.compare(other.number, one.number));
        for (MeasuredInstance<P> instance : ended) {
            open.remove(instance);
            if (instance.isOver()) {
                close(instance);
            } else {
                trailing.add(instance);
                instance.whenOver(() -> finished.add(instance));
            }
        }
        ended.clear();
        if (!open.isEmpty()) {
            oldestProposal = open.iterator().next().proposed;
        }
        totals.reportedBefore(earliestUnreported());
        return true;
    }

    /** No instance that the totals have yet to hear of ends before this time. Trailing ones are in the order of their ends. */
    private long earliestUnreported() {
        long ofOpen = open.isEmpty() ? now() : oldestProposal;
        return trailing.isEmpty()
                ? ofOpen
                : Math.min(ofOpen, trailing.iterator().next().endedAt());
    }

    private void close(MeasuredInstance<P> instance) {
        instance.failure().flatMap(ProcessFailure::refusal).ifPresent(refusal -> {
            throw refusal;
        });
        instance.addTo(totals, change);
        if (broken == null) {
            broken = instance.broken().orElse(null);
        }
    }

    /** Proposes what the load allows; returns whether it proposed anything. */
    private boolean proposeMore() {
        if (parameters.load().rate() > 0) {
            propose();
            arrival = parameters.load().nextArrival(now(), random);
            if (hasMore()) {
                simulation.at(arrival, this::proposeMore);
            }
            return true;
        }
        int before = open.size();
        while (hasMore() && open.size() < parameters.load().at(now()).window()) {
            propose();
        }
        return open.size() > before;
    }

    private void propose() {
        lastProposal = now();
        if (open.isEmpty()) {
            oldestProposal = now();
        }
        long number = totals.propose(now());
        List<Object> inputs = ProposedInputs.of(protocol, domain, parameters.n(), parameters.inputs(), random);
        Pid first = leaders.firstOf(number, inputs);
        MeasuredInstance<P> instance = new MeasuredInstance<>(
                number,
                parameters.design().end(),
                goesQuiet,
                inputs,
                simulation,
                watcher == null ? null : watcher.observer(number),
                monitoring.nextDouble() < monitored ? walker.watch(inputs, first) : null,
                parameters.goodRounds());
        instance.whenComputed(round -> leaders.decided(number, first, round));
        instance.whenEnded(() -> ended.add(instance));
        open.add(instance);
        simulation.start(number, inputs, first, instance);
    }
}
