package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.MILLISECOND;
import static dev.earshot.protocols.simulation.VirtualEventQueue.SECOND;

import java.util.ArrayList;
import java.util.List;

/** Mixes proposals with the faults of the scenario. The network draws the faults of single frames itself. */
final class Nemesis {
    private static final List<Fault> OF_FRAMES =
            List.of(Fault.LOSS, Fault.DUPLICATION, Fault.REORDERING, Fault.LONG_DELAY);

    private final World world;
    private final SeededRandom dice;
    private final List<Fault> faults;
    private int stepsLeft;
    private int overloadsLeft;
    /** The next step comes no earlier. */
    private long notBefore;

    private boolean over;

    Nemesis(World world) {
        this.world = world;
        this.dice = world.dice.fork();
        this.faults = new ArrayList<>(world.scenario.faults());
        this.stepsLeft = world.scenario.steps();
        this.overloadsLeft = world.scenario.isLong() ? 3 : 1;
        faults.removeAll(OF_FRAMES);
    }

    void begin() {
        for (Host host : world.hosts) {
            world.agenda.after(dice.between(0, 2 * MILLISECOND), () -> world.operator.start(host));
        }
        // mostly after the first admission
        world.agenda.after(
                dice.oneIn(5) ? MILLISECOND : 20 * world.scenario.latency() + 10 * world.scenario.syncNanos(),
                this::step);
    }

    boolean isOver() {
        return over;
    }

    private void step() {
        if (stepsLeft-- == 0) {
            over = true;
            return;
        }
        boolean proposes = faults.isEmpty() || dice.percent(45);
        if (proposes) {
            world.clients.act();
        } else {
            strike();
        }
        // an instance takes a few delays, and the next fault is to hit it midway
        long hop = world.scenario.latency() + world.scenario.syncNanos();
        long gap = proposes && !dice.oneIn(4) ? dice.spread(hop / 2, 16 * hop) : dice.spread(hop, SECOND);
        world.agenda.at(Math.max(notBefore, world.agenda.now() + gap), this::step);
    }

    /** Some faults are not possible in each state, so it tries a few. */
    private void strike() {
        for (int tries = 0; tries < 4 && !faults.isEmpty(); tries++) {
            if (inject(dice.among(faults), dice.among(world.hosts))) {
                return;
            }
        }
    }

    private boolean inject(Fault fault, Host host) {
        Operator operator = world.operator;
        return switch (fault) {
            case CRASH -> counted(fault, operator.crash(host));
            case CRASH_LOOP -> counted(fault, crashLoop(host));
            case BLACKOUT -> counted(fault, blackout());
            case POWER_CUT, FAILED_SYNC, FULL_DISK -> breakDisk(fault, host);
            case LOST_JOURNAL -> counted(fault, operator.loseJournal(host));
            case DAMAGED_JOURNAL -> counted(fault, operator.damageJournal(host));
            case RESTORED_BACKUP -> counted(fault, operator.restoreBackup(host));
            case RETIRED_JOURNAL ->
                counted(fault, world.hosts.stream().anyMatch(operator::bringBackLostJournal))
                        || counted(Fault.LOST_JOURNAL, operator.loseJournal(host));
            case PARTITION, ONE_WAY_PARTITION ->
                counted(fault, partition(fault == Fault.PARTITION, dice.spread(10 * MILLISECOND, 4 * SECOND)));
            case LONG_PARTITION -> counted(fault, longPartition());
            case PAUSE -> counted(fault, pause(host, dice.spread(MILLISECOND, 4 * SECOND)));
            case FREEZE -> counted(fault, freeze());
            case OVERLOAD -> counted(fault, overload());
            case HUGE_NUMBER -> {
                world.clients.mistype();
                yield counted(fault, true);
            }
            case LOSS, DUPLICATION, REORDERING, LONG_DELAY -> throw new IllegalArgumentException(fault.name());
        };
    }

    private boolean counted(Fault fault, boolean happened) {
        if (happened) {
            world.coverage.count(fault);
        }
        return happened;
    }

    private boolean crashLoop(Host host) {
        if (!world.scenario.journals()) {
            return false;
        }
        faults.remove(Fault.CRASH_LOOP);
        long gap = dice.spread(world.scenario.syncNanos(), 4 * (world.scenario.latency() + world.scenario.syncNanos()));
        int restarts = (int) dice.between(8, 12);
        for (int i = 0; i < restarts; i++) {
            world.agenda.after(i * gap, () -> world.operator.restart(host));
        }
        notBefore = world.agenda.now() + restarts * gap;
        return true;
    }

    private boolean blackout() {
        if (!world.scenario.journals()) {
            return false;
        }
        world.hosts.forEach(world.operator::crash);
        return true;
    }

    /** The disk counts the fault when a write meets it. */
    private boolean breakDisk(Fault fault, Host host) {
        if (!world.scenario.journals()) {
            return false;
        }
        world.transcript.say(() -> "the disk of p" + host.index + " is about to fail: " + Coverage.name(fault));
        if (fault == Fault.FULL_DISK) {
            host.disk.fillUntil(world.agenda.now() + dice.spread(20 * MILLISECOND, SECOND / 2));
        } else {
            host.disk.arm(fault, dice.among(0, 0, 0, 1, 1, 2, 3, 5));
        }
        return true;
    }

    private boolean partition(boolean bothWays, long length) {
        if (world.n == 1) {
            return false;
        }
        long until = world.agenda.now() + length;
        int side = (int) dice.between(1, (1 << world.n) - 2);
        // a partial one leaves some links, so that a member can bridge the sides
        int chance = dice.oneIn(4) ? 60 : 100;
        for (int p = 0; p < world.n; p++) {
            for (int q = 0; q < world.n; q++) {
                if (((side >> p) & 1) == 1 && ((side >> q) & 1) == 0 && dice.percent(chance)) {
                    cut(p, q, until, bothWays);
                }
            }
        }
        return true;
    }

    private boolean longPartition() {
        long length = dice.spread(10 * SECOND, 120 * SECOND);
        faults.remove(Fault.LONG_PARTITION);
        if (!partition(dice.oneIn(2), length)) {
            return false;
        }
        world.clients.act();
        notBefore = world.agenda.now() + length - SECOND;
        return true;
    }

    private void cut(int from, int to, long until, boolean bothWays) {
        world.transcript.say(() ->
                "p" + from + (bothWays ? " <-> p" : " -> p") + to + " is cut until " + Transcript.duration(until));
        world.network.cut(from, to, until);
        if (bothWays) {
            world.network.cut(to, from, until);
        }
    }

    private boolean pause(Host host, long length) {
        if (host.isUp()) {
            world.transcript.say(() -> "p" + host.index + " pauses for " + Transcript.duration(length));
            host.pauseUntil(world.agenda.now() + length);
        }
        return host.isUp();
    }

    private boolean freeze() {
        if (!world.hosts.stream().allMatch(Host::isUp)) {
            return false;
        }
        long length = dice.spread(10 * SECOND, 4 * 3600 * SECOND);
        world.hosts.forEach(host -> pause(host, length + dice.between(0, 100 * MILLISECOND)));
        notBefore = world.agenda.now() + length;
        return true;
    }

    private boolean overload() {
        if (overloadsLeft == 0 || world.scenario.mostInstances() == Scenario.AMPLE) {
            return false;
        }
        overloadsLeft--;
        world.clients.overload();
        return true;
    }
}
