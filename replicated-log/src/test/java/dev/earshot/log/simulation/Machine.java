package dev.earshot.log.simulation;

import dev.earshot.log.message.LogFrame;
import dev.earshot.log.store.DiskStore;
import dev.earshot.log.store.LogStore;
import dev.earshot.log.store.MemoryStore;
import dev.earshot.log.store.SimulatedVolume;
import dev.earshot.runtime.identity.Identity;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A computer with its clocks and its disk, on which a {@link Member} runs from time to time. */
final class Machine {
    private static final long SEGMENT_BYTES = 16 << 10;
    static final Identity IDENTITY =
            Identity.of("log", 3, 1, Algorithm.SLOT_PAXOS.protocol().protocol(), String.class);

    final int number;
    final String name;
    /** How much faster than virtual time its monotonic clock runs. */
    double drift;

    long wallClock = 1_700_000_000_000L;
    long stalledUntil;

    /** The usual time of a sync if it has a {@link SlowDisk}, and otherwise 0. */
    long syncTime;
    /** The names in its group file. */
    List<String> group = List.of();
    /** Whether it is meant to run. */
    boolean inService;

    private final World world;
    private SimulatedVolume volume;
    private @Nullable Member member;
    /** Whether one of its members has ever committed a slot. */
    boolean hasCommitted;

    private long disk;
    private boolean failing;
    private boolean damaged;
    private boolean lostDisk;

    Machine(World world, int number) {
        this.world = world;
        this.number = number;

        this.name = "p" + number;
        this.volume = new SimulatedVolume(world.random.nextLong());
    }

    /** The member that runs, once it has opened its logs. */
    @Nullable
    Member member() {
        return member == null || member.isOpening() ? null : member;
    }

    void receive(Machine from, LogFrame frame) {
        if (member != null) {
            member.receive(from.name, frame);
        }
    }

    void arriving(Machine from) {
        if (member != null) {
            member.arriving(from.name);
        }
    }

    String address() {
        return name + ":7000";
    }

    /** The number of its store, or 0 if there is none that can be relied on. */
    long disk() {
        return damaged ? 0 : disk;
    }

    /** Whether its disk has been given a cause to throw. */
    boolean mayFail() {
        return failing || damaged;
    }

    boolean hasLostDisk() {
        return lostDisk;
    }

    /** Starts a member, unless one runs. */
    void start() {
        if (member != null || !inService) {
            return;
        }
        if (disk() == 0 || world.oneIn(2)) {
            updateGroup();
        }
        world.trace(name, () -> "starts with the group " + group);
        SortedMap<String, String> founders = new TreeMap<>();
        group.forEach(each -> founders.put(each, world.machine(each).address()));
        member = new Member(world, this);
        member.open(founders);
    }

    /** Lists itself and the present members, once all logs have some. */
    private void updateGroup() {
        Set<String> names = new TreeSet<>(Set.of(name));
        for (Operator operator : world.operators) {
            if (!operator.ledger.hasCommitted() || operator.seats().isEmpty()) {
                return;
            }
            operator.seats().forEach(seat -> names.add(seat.name()));
        }
        // members that have nothing and list only each other would found a second log
        if (names.stream().anyMatch(each -> world.machine(each).hasCommitted)) {
            group = List.copyOf(names);
        }
    }

    LogStore openStore(Member by) {
        LogStore store = world.scenario.durable()
                ? DiskStore.open(
                        volume,
                        name,
                        IDENTITY,
                        world.random::nextLong,
                        by::syncLater,
                        by::wake,
                        ResourceLimitFaults.isOfMemory(world.scenario) ? 8 * SEGMENT_BYTES : SEGMENT_BYTES)
                : new MemoryStore(world.random.nextLong() | 1);
        disk = store.disk();
        return syncTime == 0 ? store : SlowDisk.around(store, world, by);
    }

    /** Ends the member, perhaps in the middle of its work on the disk. Most crashes are losses of power. */
    void crash() {
        Runnable cutOff = world.oneIn(4) ? volume::kill : volume::crash;
        Member ending = member;
        member = null;
        if (ending == null) {
            cutOff.run();
        } else {
            world.trace(name, () -> "crashes");
            world.count(Event.CRASH);
            volume.failAfter(failing || world.time.now() < stalledUntil ? 0 : world.random.nextInt(5));
            ending.die(cutOff);
        }
        mendDisk();
        // damage to the last block before a crash passes for a torn write, and no store can tell
        if (damaged || !world.scenario.durable()) {
            insertBlankDisk();
        }
    }

    /** The member has ended in order. */
    void exited() {
        member = null;
        if (!world.scenario.durable()) {
            insertBlankDisk();
        }
        startLater();
    }

    /** Switches off a machine that no log needs. */
    void retire() {
        crash();
        inService = false;
    }

    void heal() {
        stalledUntil = 0;
        volume.heal();
        if (damaged) {
            replaceDisk();
        }
        if (member != null) {
            member.crashAfterSends(-1);
            member.resume();
        }
        start();
    }

    void stallDisk(long duration) {
        if (world.scenario.durable()) {
            world.trace(name, () -> "has a disk that stalls for " + duration / Scenario.MILLI + " ms");
            world.count(Event.DISK_STALLED);
            stalledUntil = world.time.now() + duration;
        }
    }

    /** Whether the store has deleted its first segment. */
    boolean hasTrimmed() {
        List<String> files = volume.list();
        return !files.isEmpty() && !files.contains("segment-0000000000000001");
    }

    void failDisk() {
        world.trace(name, () -> "has a disk that is about to fail");
        failing = true;
        switch (world.random.nextInt(3)) {
            case 0 -> volume.failAfter(world.random.nextInt(8));
            case 1 -> volume.failOnceAfter(world.random.nextInt(8));
            default -> volume.capacity(volume.used());
        }
    }

    private void mendDisk() {
        volume.heal();
        failing = false;
    }

    /** The member finds the damage when it serves a snapshot or starts again, if it matters. */
    void flipBit(long untilRestart) {
        if (member != null && !failing) {
            String file = volume.flipBit();
            world.trace(name, () -> "has a bit flipped in " + file);
            damaged = true;
            lostDisk = true;
            world.time.after(untilRestart, member::shutDown);
        }
    }

    SimulatedVolume volume() {
        return volume;
    }

    /** Gives a machine that has not run yet this disk. */
    void insertDisk(SimulatedVolume filled) {
        volume = filled;
    }

    /** Puts an older copy in the place of its disk. */
    void rollBack(SimulatedVolume old) {
        crash();
        world.trace(name, () -> "is rolled back");
        volume = old;
        damaged = true;
    }

    void replaceDisk() {
        damaged = true;
        crash();
    }

    private void insertBlankDisk() {
        world.trace(name, () -> "gets a blank disk");
        world.count(Event.DISK_LOST);
        volume = new SimulatedVolume(world.random.nextLong());
        disk = 0;
        damaged = false;
        lostDisk = true;
    }

    /** The member has given up because of its disk. It is started again later, as a supervisor would. */
    void diskFailed() {
        world.count(damaged ? Event.DAMAGE_FOUND : Event.DISK_FAILED);
        crash();
        startLater();
    }

    void startLater() {
        world.time.after(world.between(Scenario.MILLI, 3 * Scenario.TIMEOUT), this::start);
    }

    @Override
    public String toString() {
        return name;
    }
}
