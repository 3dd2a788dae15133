package dev.earshot.log.simulation;

import dev.earshot.log.history.Operation;
import dev.earshot.log.ports.ReplicaStatus;
import dev.earshot.log.slot.SlotObserver;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One run of a group in virtual time. The same seed and code give the same run. */
public final class Simulation {
    private static final long TIMEOUT = Scenario.TIMEOUT;

    /** Multiples of this number end with a {@link SlowRun}, and the seeds halfway between with an {@link OperatorRun}. */
    private static final int SLOW = 256;

    private final World world;
    private final Scenario scenario;
    private final Workload workload;
    private final Nemesis nemesis;

    /**
     * Prepares the run of a seed.
     *
     * @param observers is asked with a member's name at each of its starts
     * @param trace takes a line for each thing that happens, but for heartbeats
     */
    public Simulation(long seed, @Nullable Function<String, SlotObserver> observers, @Nullable Consumer<String> trace) {
        world = new World(seed, observers, trace);
        scenario = world.scenario;
        workload = new Workload(world);
        nemesis = new Nemesis(world, workload);
    }

    /** Prepares the run of a seed, without observers or a trace. */
    public Simulation(long seed) {
        this(seed, null, null);
    }

    /** What decides its slots. */
    public Algorithm algorithm() {
        return scenario.algorithm();
    }

    /** Whether it is one of the small runs that most seeds give. */
    public boolean isBrief() {
        return scenario.brief();
    }

    /** How often the event has happened. */
    public long count(Event event) {
        return world.counts[event.ordinal()];
    }

    /** What the clients of the first log have seen. */
    public List<Operation> history() {
        return world.ledgers.get(0).history.operations();
    }

    /**
     * Runs it, once.
     *
     * @throws Violation if a check fails
     */
    public void run() {
        try {
            play();
        } catch (RuntimeException e) {
            throw new Violation(world.seed, Check.NO_FAILURE, e.toString(), e);
        }
    }

    private void play() {
        world.trace("", () -> "seed " + world.seed + ": " + scenario);
        start();
        switch (scenario.plot()) {
            case SWARM -> swarm();
            case LEADER_CRASH -> crashLeader();
            case ONE_PAUSED_MEMBER, ONE_STALLED_DISK, ONE_ONE_WAY_PARTITION -> disturbOne();
        }
        nemesis.heal();
        ConvergenceCheck recovery = new ConvergenceCheck(world, workload);
        Machine spared = world.oneIn(2) ? world.anyOf(world.operators).leader() : world.anyOf(world.machines);
        if (world.oneIn(scenario.brief() ? 12 : 4) && nemesis.canSpareDiskOf(spared)) {
            recovery.runWithout(spared);
        }
        recovery.run();
        if (scenario.plot() == Scenario.Plot.LEADER_CRASH || scenario.plot() == Scenario.Plot.ONE_PAUSED_MEMBER) {
            new JumpingClocks(world, workload).run();
        }
        ResourceLimitFaults.strike(world, workload);
        StorageAccidents.strike(world, workload);
        if (world.seed % SLOW == 0 && world.observers == null) {
            new SlowRun(Schedule.of(world.seed), world.trace).run();
        }
        if (world.seed % SLOW == SLOW / 2 && world.observers == null) {
            OperatorRun run = new OperatorRun(world.seed, world.trace);
            if (world.seed / SLOW % 2 == 0) {
                run.run();
            } else {
                run.runWithDisaster();
            }
        }
    }

    private void start() {
        List<String> names =
                world.machines.stream().map(machine -> machine.name).toList();
        List<String> rivals = names.subList(world.random.nextInt(scenario.founders()), names.size());
        boolean rough = scenario.has(Fault.ROUGH_FOUNDING);
        for (Machine machine : world.machines) {
            boolean founds = machine.number < scenario.founders();
            machine.group = founds ? names.subList(0, scenario.founders()) : rivals;
            machine.inService = founds || scenario.has(Fault.SECOND_FOUNDING);
            machine.drift = scenario.has(Fault.DRIFT) && world.oneIn(2)
                    ? scenario.settings().drift()
                    : 0;
            world.time.after(rough && world.oneIn(4) ? world.between(1, TIMEOUT) : 0, machine::start);
        }
        if (scenario.has(Fault.SECOND_FOUNDING)) {
            world.count(Event.SECOND_FOUNDING_TRIED);
            if (rough && scenario.founders() > 2 && world.oneIn(2)) {
                nemesis.temptFounders();
            }
            nemesis.partition(Fault.PARTITION, world.anyOf(world.machines), world.between(Scenario.MILLI, 2 * TIMEOUT));
        }
        if (!rough) {
            boolean founded = world.runUntil(this::isFounded, 5 * TIMEOUT);
            world.check(founded, Check.PROGRESS, () -> "the logs are not founded");
        }
        if (scenario.algorithm() != Algorithm.SLOT_PAXOS) {
            world.count(Event.OTHER_PROTOCOL);
        }
        if (!scenario.durable()) {
            world.count(Event.MEMORY_STORE);
        }
    }

    private boolean isFounded() {
        return world.operators.stream().allMatch(operator -> operator.view().leader() != null);
    }

    private void swarm() {
        workload.begin(scenario.duration());
        nemesis.begin(scenario.duration());
        world.run(scenario.duration());
    }

    private void warmUp() {
        workload.begin(TIMEOUT);
        world.run(world.about(TIMEOUT));
        workload.burst();
        world.run(world.between(Scenario.MILLI / 20, TIMEOUT / 8));
    }

    private void crashLeader() {
        warmUp();
        Operator operator = world.anyOf(world.operators);
        Machine leader = operator.leader();
        leader.crash();
        expectAnswers(List.of(leader), operator.ledger, 2 * TIMEOUT, Check.FAILOVER);
        world.count(Event.FAILOVER_TIMED);
    }

    private void disturbOne() {
        warmUp();
        Machine target = world.oneIn(2) ? world.anyOf(world.operators).leader() : world.anyOf(world.machines);
        List<ReplicaStatus> before =
                world.operators.stream().map(Operator::view).toList();
        long duration = 3 * TIMEOUT + world.random.nextLong(TIMEOUT);
        workload.begin(duration);
        workload.watch(target, duration);
        List<Machine> involved = disturb(target, duration);
        world.run(2 * TIMEOUT);
        expectAnswers(involved, world.anyOf(world.ledgers), TIMEOUT, Check.PROGRESS);
        world.run(TIMEOUT);
        world.links.mend();
        world.run(3 * TIMEOUT / 2);
        for (int i = 0; i < before.size(); i++) {
            long changes = world.operators.get(i).view().epoch() - before.get(i).epoch();
            int most = involved.contains(world.machine(before.get(i).leader())) ? 1 : 0;
            world.check(changes <= most, Check.STABLE_LEADER, () -> "the leader has changed " + changes + " times");
        }
        world.count(Event.STABILITY_CHECKED);
    }

    /** Returns the machines that the fault involves. */
    private List<Machine> disturb(Machine target, long duration) {
        if (scenario.plot() == Scenario.Plot.ONE_PAUSED_MEMBER) {
            target.member().pause(duration);
        } else if (scenario.plot() == Scenario.Plot.ONE_STALLED_DISK) {
            target.stallDisk(duration);
        } else if (world.oneIn(2)) {
            nemesis.partition(Fault.ONE_WAY_PARTITION, target, duration);
        } else {
            Machine other = world.anotherThan(target);
            boolean outward = world.oneIn(2);
            world.links.cut(outward ? target : other, outward ? other : target);
            return List.of(target, other);
        }
        return List.of(target);
    }

    private void expectAnswers(List<Machine> except, LogOracle ledger, long limit, Check check) {
        Set<String> waiting = new TreeSet<>();
        for (Machine machine : world.machines) {
            if (!except.contains(machine)) {
                waiting.add(machine.name);
                workload.write(
                        machine.member(), ledger, ok -> waiting.removeIf(name -> ok && name.equals(machine.name)));
            }
        }
        world.check(
                world.runUntil(waiting::isEmpty, limit),
                check,
                () -> "without " + except + ", " + waiting + " have no answer within " + limit / Scenario.MILLI
                        + " ms");
    }
}
