package dev.earshot.log.simulation;

import dev.earshot.log.ports.HostSettings;
import dev.earshot.log.simulation.Schedule.Choice;
import dev.earshot.log.simulation.Schedule.Strike;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Steady reads and writes on slow disks and long links, through one strike. It checks latency and expiry. */
final class SlowRun {
    private static final long TIMEOUT = Scenario.TIMEOUT;

    private final Schedule schedule;
    private final World world;
    private final SteadyLoad load;

    /** The bounds on latency after a start or strike, and once the group has recovered. */
    private final long recovering;

    private final long steady;

    SlowRun(Schedule schedule, @Nullable Consumer<String> trace) {
        this.schedule = schedule;
        Algorithm algorithm = Algorithm.values()[(int) schedule.get(Choice.ALGORITHM)];
        int voters = (int) Math.max(schedule.get(Choice.VOTERS), algorithm.isQuorum(2, 3) ? 3 : 4);
        HostSettings settings = new HostSettings(TIMEOUT, 1000 * TIMEOUT, 0.01, 1 << 13);
        Scenario scenario = new Scenario(
                false,
                Scenario.Plot.SWARM,
                algorithm,
                voters,
                0,
                1,
                true,
                Set.of(),
                settings,
                0,
                Scenario.MILLI,
                Scenario.MILLI,
                0,
                0);
        world = new World(schedule.seed(), random -> scenario, null, trace);
        load = new SteadyLoad(world, world.machines, schedule);
        long step = schedule.nanos(Choice.ROUND_TRIP) + 3 * schedule.nanos(Choice.SYNC) / 2;
        int factor = algorithm == Algorithm.SLOT_PAXOS ? 1 : 4;
        recovering = factor * SteadyLoad.recovering(step);
        steady = factor * (TIMEOUT + 6 * step);
    }

    /**
     * Returns the larger share that latency or early expiry has taken of its bound.
     *
     * @throws Violation if a check fails
     */
    double run() {
        start();
        load.begin();
        load.serve(recovering);
        load.isIdle = true;
        world.run(schedule.nanos(Choice.IDLE));
        strike(Strike.values()[(int) schedule.get(Choice.STRIKE)]);
        load.isIdle = false;
        load.serve(recovering);
        require(world.runUntil(this::areAllSeated, 2 * recovering), Check.LATENCY, "a new disk gets no vote");
        load.disturbedAt = world.time.now();
        load.serve(steady);
        long error = Math.abs(schedule.get(Choice.CLOCK_ERROR));
        long tolerance = error == 0 ? 5 : 500;
        require(world.locks.early <= tolerance, Check.EXPIRY, "a lock ends " + world.locks.early + " ms early");
        require(
                world.locks.prolonged <= error + 2000,
                Check.TIME,
                "a lock lasts " + world.locks.prolonged + " ms longer");
        return Math.max(load.worst, (double) world.locks.early / (double) tolerance);
    }

    private void start() {
        world.trace("", schedule::toString);
        world.machines.get((int) schedule.get(Choice.WRONG_CLOCK)).wallClock += schedule.get(Choice.CLOCK_ERROR);
        SplittableRandom shares = new SplittableRandom(schedule.get(Choice.UNEVEN));
        for (Machine machine : world.machines) {
            machine.group = world.machines.stream().map(it -> it.name).toList();
            machine.inService = true;
            machine.syncTime = share(Choice.SYNC, shares);
            for (Machine to : world.machines) {
                world.links.delays[machine.number][to.number] = share(Choice.ROUND_TRIP, shares) / 2;
            }
        }
        world.machines.forEach(Machine::start);
    }

    private long share(Choice choice, SplittableRandom shares) {
        boolean isWhole = schedule.get(Choice.UNEVEN) == 0 || shares.nextBoolean();
        return schedule.nanos(choice) >> (isWhole ? 0 : shares.nextInt(1, 7));
    }

    private void strike(Strike strike) {
        Machine leader = world.operators.get(0).leader();
        List<Machine> struck = new ArrayList<>(
                switch (strike) {
                    case NONE -> List.<Machine>of();
                    case PAUSE_ALL, SUSPEND_ALL, RESTART_ALL -> world.machines;
                    case PAUSE_LEADER, RESTART_LEADER, LOSE_LEADER -> List.of(leader);
                    case LOSE_DISK -> List.of(world.anotherThan(leader));
                });
        Collections.rotate(struck, (int) schedule.get(Choice.FIRST));
        for (int i = 0; i < struck.size(); i++) {
            Machine machine = struck.get(i);
            long begin = i * schedule.nanos(Choice.STAGGER);
            long length =
                    schedule.nanos(Choice.LENGTH) + (i == struck.size() - 1 ? schedule.nanos(Choice.STRAGGLER) : 0);
            world.time.after(begin, () -> strike(strike, machine, length));
            load.disturbedAt = world.time.now() + (strike == Strike.LOSE_LEADER ? 0 : begin + length);
        }
    }

    private void strike(Strike strike, Machine machine, long length) {
        switch (strike) {
            case PAUSE_ALL, PAUSE_LEADER -> machine.member().pause(length);
            case SUSPEND_ALL -> machine.member().suspend(length);
            case LOSE_LEADER -> machine.retire();
            case LOSE_DISK -> machine.replaceDisk();
            default -> machine.crash();
        }
        world.time.after(length, machine::start);
    }

    private boolean areAllSeated() {
        return world.operators.get(0).seats().stream()
                .allMatch(seat -> seat.disk() == world.machine(seat.name()).disk());
    }

    private void require(boolean holds, Check check, String otherwise) {
        if (!holds) {
            throw new Violation(world.seed, check, otherwise + " in " + schedule, null);
        }
    }
}
