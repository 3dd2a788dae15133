package dev.earshot.log.simulation;

import java.util.List;

/** Sets the wall clocks of a sound group wrong, first one at a time and then all, and checks the time in the log. */
final class JumpingClocks {
    private static final long TIMEOUT = Scenario.TIMEOUT;
    private static final long YEAR = 365 * 86_400_000L;
    /** The error that the manual allows, and a frame's time, in milliseconds. */
    private static final long ERROR = 300;

    private final World world;
    private final Workload workload;
    private final Operator operator;
    private final long right;

    JumpingClocks(World world, Workload workload) {
        this.world = world;
        this.workload = workload;
        operator = world.anyOf(world.operators);
        right = world.machines.get(0).wallClock;
    }

    void run() {
        setOneWrong();
        setAllWrong();
        world.count(Event.TIME_CHECKED);
    }

    private void setOneWrong() {
        Machine wrong = world.oneIn(3) ? world.anyOf(world.machines) : operator.leader();
        wrong.wallClock += world.between(100, YEAR) * (world.oneIn(3) ? -1 : 1);
        expectTime(wrong, right);
        Machine other = world.anotherThan(wrong);
        if (world.scenario.durable()) {
            switch (world.random.nextInt(4)) {
                case 0 -> restart(List.of(wrong));
                case 1 -> restart(world.machines);
                case 2 -> other.crash();
                default -> wrong.member().pause(world.between(TIMEOUT / 4, 8 * TIMEOUT));
            }
        }
        expectTime(wrong, right);
        world.run(3 * TIMEOUT);
        expectTime(wrong, right);
        wrong.wallClock = right;
        other.start();
        expectTime(wrong, right);
    }

    private void setAllWrong() {
        long ahead = world.between(3_600_000, YEAR);
        world.machines.forEach(machine -> machine.wallClock = right + ahead);
        world.run(3 * TIMEOUT);
        expectTime(world.anyOf(world.machines), right + ahead);
        world.machines.forEach(machine -> machine.wallClock = right);
        if (world.scenario.durable() && world.oneIn(2)) {
            restart(world.oneIn(2) ? world.machines : List.of(operator.leader()));
        }
        world.run(3 * TIMEOUT);
        expectTime(world.anyOf(world.machines), right + ahead);
    }

    private void restart(List<Machine> machines) {
        // by then each has stored the last decision
        world.run(TIMEOUT / 4);
        machines.forEach(Machine::crash);
        machines.forEach(Machine::start);
        world.run(TIMEOUT / 100);
    }

    /** A command gets a time that a clock with this origin shows between its call and its answer. */
    private void expectTime(Machine at, long origin) {
        boolean[] isAnswered = {false};
        long earliest = origin + world.time.now() / Scenario.MILLI - (origin == right ? ERROR : 3 * ERROR);
        for (int tries = 0; tries < 5 && !isAnswered[0]; tries++) {
            workload.write(at.member(), operator.ledger, ok -> isAnswered[0] |= ok);
            world.runUntil(() -> isAnswered[0], 3 * TIMEOUT);
        }
        long latest = origin + world.time.now() / Scenario.MILLI + ERROR;
        long time = operator.ledger.time;
        world.check(isAnswered[0], Check.PROGRESS, () -> "with a wrong clock, " + at + " has no answer");
        world.check(
                earliest <= time && time <= latest,
                Check.TIME,
                () -> "the time in the log is " + time + ", and not from " + earliest + " to " + latest);
        world.run(0);
    }
}
