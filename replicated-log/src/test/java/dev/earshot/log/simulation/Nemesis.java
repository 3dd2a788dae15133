package dev.earshot.log.simulation;

import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.replica.Replica;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Strikes with the faults of the scenario at random times, and heals them in the end. */
final class Nemesis {
    /** These act throughout, or at the start. */
    private static final Set<Fault> STANDING = EnumSet.of(
            Fault.LOSS,
            Fault.DUPLICATION,
            Fault.REORDERING,
            Fault.LONG_DELAY,
            Fault.DRIFT,
            Fault.LATE_OPEN,
            Fault.ROUGH_FOUNDING,
            Fault.SECOND_FOUNDING);

    /** Moments at which a fault is likely to do harm. */
    private static final List<Event> CUES = List.of(
            Event.COMMAND_ANSWERED,
            Event.SLOT_DECIDED,
            Event.SLOT_RESUMED,
            Event.LATER_PHASE,
            Event.TAKEOVER,
            Event.CHANGE_COMMITTED,
            Event.SEAT_TAKEN,
            Event.SNAPSHOT_TAKEN,
            Event.SNAPSHOT_INSTALLED,
            Event.LEASE_READ);

    private final World world;
    private final Workload workload;
    private final List<Fault> strikes;
    private int partitions;
    private long end;
    private int ambushes;

    Nemesis(World world, Workload workload) {
        this.world = world;
        this.workload = workload;
        this.strikes = world.scenario.faults().stream()
                .filter(fault -> !STANDING.contains(fault))
                .toList();
    }

    void begin(long duration) {
        end = world.time.now() + duration;
        world.links.beginNoise();
        if (strikes.isEmpty()) {
            return;
        }
        for (long at = 0; at < duration; at += Scenario.TIMEOUT / 4) {
            world.time.after(at, () -> world.operators.forEach(Operator::settle));
        }
        List<Event> cues = List.of(world.anyOf(CUES), world.anyOf(CUES));
        ambushes = world.random.nextInt(world.scenario.brief() ? 2 : 4);
        world.listener = event -> {
            if (ambushes > 0 && cues.contains(event) && world.oneIn(2)) {
                ambushes--;
                world.time.after(
                        world.random.nextLong(2 * world.scenario.latency()), () -> strike(target(), duration()));
            }
        };
        if (world.scenario.has(Fault.ROUGH_FOUNDING)) {
            strikeSoon(target(), duration());
        }
        for (long i = world.scenario.brief() ? 1 : world.random.nextInt(1, 3) * duration / Scenario.TIMEOUT;
                i > 0;
                i--) {
            world.time.after(
                    world.random.nextLong(world.scenario.brief() ? duration / 3 : duration), this::strikeUnderLoad);
        }
    }

    void heal() {
        world.trace("", () -> "healing");
        world.links.endNoise();
        world.links.mend();
        for (Machine machine : world.machines) {
            machine.heal();
            if (!world.oneIn(4) && isSuperfluous(machine)) {
                machine.retire();
            }
        }
    }

    /** A fault matters most while something is under way, such as the answer to another fault. */
    private void strikeUnderLoad() {
        Machine target = target();
        long duration = duration();
        if (world.oneIn(2)) {
            workload.watch(target, Math.min(duration, end - world.time.now()));
        } else {
            workload.burst();
        }
        strikeSoon(target, duration);
    }

    private void strikeSoon(Machine target, long duration) {
        world.time.after(
                world.between(world.scenario.latency() / 4, Scenario.TIMEOUT / 8), () -> strike(target, duration));
    }

    private void strike(Machine target, long duration) {
        if (world.time.now() < end) {
            strike(world.anyOf(strikes), target, duration);
            if (world.oneIn(4)) {
                strikeSoon(target(), duration());
            }
        }
    }

    /**
     * Tempts the founders that have missed the founding to found again, with one that has lost its disk. The links
     * change while the founders ask each other, and once more after the first commit.
     */
    void temptFounders() {
        Machine first = world.machines.get(0);
        long latency = world.scenario.latency();
        world.time.after(0, () -> world.ledgers.forEach(ledger -> workload.write(first.member(), ledger, ok -> {})));
        Machine late = world.anotherThan(first);
        Machine lost = world.anotherThan(late);
        if (world.oneIn(3)) {
            world.links.cut(lost, late);
        }
        world.time.after(world.random.nextLong(2 * latency), () -> world.links.cut(lost, late));
        world.time.after(
                world.random.nextLong(3 * latency), () -> world.machines.forEach(each -> world.links.cut(each, late)));
        if (world.runUntil(() -> canSpareDiskOf(lost), Scenario.TIMEOUT / 2)) {
            lost.replaceDisk();
            world.links.mend();
            for (Machine machine : world.machines) {
                if (!machine.equals(lost)) {
                    world.links.cut(machine, late);
                }
            }
            lost.start();
            world.run(world.random.nextLong(Scenario.TIMEOUT / 2));
        }
        world.links.mend();
    }

    private Machine target() {
        return world.oneIn(2) ? world.anyOf(world.operators).leader() : world.anyOf(world.machines);
    }

    private long duration() {
        return world.oneIn(3) ? world.between(Scenario.MILLI, Scenario.TIMEOUT) : world.about(2 * Scenario.TIMEOUT);
    }

    private void strike(Fault fault, Machine target, long duration) {
        Member member = target.member();
        switch (fault) {
            case PARTITION, ONE_WAY_PARTITION, PARTIAL_PARTITION -> partition(fault, target, duration);
            case CRASH -> crash(target);
            case CRASH_OF_ALL -> crashAll();
            case CRASH_AFTER_SEND -> {
                if (member != null && world.scenario.durable() && isStalling(target, duration)) {
                    crashInStall(target, member);
                } else if (member != null && world.scenario.durable()) {
                    member.crashAfterSends(world.random.nextInt(1, 6));
                    Member second = target().member();
                    if (second != null && world.oneIn(2)) {
                        second.crashAfterSends(world.random.nextInt(1, 6));
                    }
                    workload.write(member, world.anyOf(world.ledgers), ok -> {});
                }
            }
            case SHUTDOWN -> {
                if (member != null && world.scenario.durable()) {
                    member.shutDown();
                }
            }
            case CLOSED_LOG -> {
                if (member != null && world.scenario.durable()) {
                    member.close(world.anyOf(world.ledgers));
                    world.time.after(Math.min(duration, end - world.time.now()), member::shutDown);
                }
            }
            case PAUSE -> {
                // a wall clock that is set back could hide a suspend, which leases assume not to happen
                if (member != null && duration % 2 == 0 && !world.scenario.has(Fault.WALL_CLOCK_JUMP)) {
                    member.suspend(duration);
                } else if (member != null) {
                    member.pause(duration);
                }
            }
            case WALL_CLOCK_JUMP -> {
                world.count(Event.WALL_CLOCK_JUMP);
                target.wallClock += world.between(1, 100_000_000) * (world.oneIn(2) ? 1 : -1);
            }
            case FAILED_DISK -> target.failDisk();
            case STALLED_DISK -> target.stallDisk(duration);
            case BIT_FLIP, LOST_DISK -> loseDisk(fault, target, duration);
            case MEMBERSHIP -> changeMembers(world.oneIn(3) ? target : world.anyOf(world.machines));
            case HANDOVER ->
                world.anyOf(world.operators).change(MembershipChange.Kind.LEAD, world.anyOf(world.machines));
            case SESSION_FLOOD -> flood(member);
            default -> throw new IllegalArgumentException(fault + " does not strike");
        }
    }

    void partition(Fault fault, Machine target, long duration) {
        int side = world.oneIn(2) ? 1 << target.number : world.random.nextInt();
        boolean deaf = world.oneIn(2);
        for (Machine from : world.machines) {
            for (Machine to : world.machines) {
                boolean cut = switch (fault) {
                    case PARTITION -> (side >> from.number & 1) != (side >> to.number & 1);
                    case ONE_WAY_PARTITION -> target.equals(deaf ? to : from);
                    default -> world.oneIn(3);
                };
                if (cut && !from.equals(to)) {
                    world.links.cut(from, to);
                }
            }
        }
        int number = ++partitions;
        world.time.after(duration, () -> {
            if (number == partitions || world.oneIn(2)) {
                world.links.mend();
            }
        });
    }

    private void crash(Machine machine) {
        if (world.scenario.durable() || canSpareDiskOf(machine)) {
            machine.crash();
            machine.startLater();
        }
    }

    /**
     * A member whose disk stalls reaches only one other, and crashes after a send. That one then falls silent, so the
     * rest go on without what it has heard. Whatever was sent must not rest on the writes that the crash loses.
     */
    private void crashInStall(Machine machine, Member member) {
        Machine witness = world.anotherThan(machine);
        for (Machine other : world.machines) {
            if (!other.equals(machine) && !other.equals(witness)) {
                world.links.cut(machine, other);
            }
        }
        long answered = 6 * world.scenario.latency() + 2 * world.scenario.syncTime();
        long sent = answered + Scenario.TIMEOUT / 50;
        long crashed = sent + Scenario.TIMEOUT / 4;
        Runnable silence = () -> world.machines.stream()
                .filter(other -> !other.equals(witness))
                .forEach(other -> world.links.cut(witness, other));
        machine.stallDisk(crashed);
        LogOracle ledger = world.anyOf(world.ledgers);
        workload.write(member, ledger, ok -> {});
        beforeHealing(answered, () -> {
            silence.run();
            // an announcement may wait for the next proposal
            workload.write(machine.member(), ledger, ok -> {});
        });
        beforeHealing(sent, () -> member.crashAfterSends(1));
        beforeHealing(crashed, () -> {
            world.links.mend();
            silence.run();
            machine.start();
        });
        beforeHealing(crashed + 3 * Scenario.TIMEOUT, world.links::mend);
    }

    /** Half of these crashes, and all those of a leader while there is time left for another to take over. */
    private boolean isStalling(Machine machine, long duration) {
        return duration % 2 == 0
                || (end - world.time.now() > 2 * Scenario.TIMEOUT
                        && machine.equals(world.operators.get(0).leader()));
    }

    private void beforeHealing(long delay, Runnable fault) {
        if (world.time.now() + delay < end) {
            world.time.after(delay, fault);
        }
    }

    private void crashAll() {
        if (world.scenario.durable()) {
            world.count(Event.CRASH_OF_ALL);
            world.machines.forEach(this::crash);
        }
    }

    private void loseDisk(Fault fault, Machine machine, long duration) {
        if (!canSpareDiskOf(machine)) {
            return;
        }
        if (fault == Fault.BIT_FLIP && world.scenario.durable()) {
            machine.flipBit(duration / 4);
        } else {
            machine.replaceDisk();
            machine.startLater();
        }
    }

    boolean canSpareDiskOf(Machine machine) {
        return world.operators.stream().allMatch(operator -> operator.canSpareDiskOf(machine));
    }

    private boolean isSuperfluous(Machine machine) {
        return world.operators.stream().noneMatch(operator -> operator.needs(machine));
    }

    private void changeMembers(Machine machine) {
        if (world.operators.stream().anyMatch(operator -> operator.seats().isEmpty())) {
            return;
        }
        boolean needed = !isSuperfluous(machine);
        if (!needed && machine.inService && world.oneIn(2)) {
            machine.retire();
            return;
        }
        MembershipChange.Kind kind = world.anyOf(
                needed
                        ? List.of(
                                MembershipChange.Kind.REMOVE,
                                MembershipChange.Kind.REMOVE,
                                MembershipChange.Kind.LEARNER,
                                MembershipChange.Kind.VOTER)
                        : List.of(
                                MembershipChange.Kind.VOTER,
                                MembershipChange.Kind.VOTER,
                                MembershipChange.Kind.LEARNER));
        if (!machine.inService) {
            machine.inService = true;
            world.time.after(world.oneIn(4) ? world.about(Scenario.TIMEOUT) : 0, machine::start);
        }
        world.operators.forEach(operator -> operator.change(kind, machine));
    }

    private void flood(@Nullable Member member) {
        if (member != null) {
            member.run(() -> {
                Replica replica = member.replica(world.anyOf(world.ledgers));
                long commit = Math.max(0, replica.position().slot());
                for (int i = 0; i < LogLimits.SESSIONS; i++) {
                    long session = world.random.nextLong();
                    replica.relay(
                            RequestChunk.of(session, commit, 1, 0, RequestChunk.Kind.BARRIER, new byte[1][0]),
                            answers -> {});
                }
            });
        }
    }
}
