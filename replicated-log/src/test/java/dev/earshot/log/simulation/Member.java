package dev.earshot.log.simulation;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.ports.HostPorts;
import dev.earshot.log.replica.Replica;
import dev.earshot.log.replica.ReplicaHost;
import dev.earshot.log.slot.SlotObserver;
import dev.earshot.log.store.LogStore;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.specs.PidSet;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** One life of a {@link ReplicaHost} on a {@link Machine}: its thread, its ports, and what it tells of its slots. */
final class Member implements HostPorts, SlotObserver {
    private static final long MOST_STEPS_A_TIMEOUT = 20_000;
    private static final long BURST = 20_000;

    final Machine machine;
    private final World world;
    private final @Nullable SlotObserver observer;
    private final long origin;
    private final long born;
    private final Map<String, Replica> replicas = new HashMap<>();
    private final Map<String, KeyValues> states = new HashMap<>();
    private final Set<String> closed = new HashSet<>();
    private final Set<String> located = new HashSet<>();
    private final List<Runnable> diskWork = new ArrayList<>();
    private final List<Runnable> whilePaused = new ArrayList<>();
    private @Nullable LogStore store;
    private ReplicaHost host;
    private boolean opening;
    private boolean alive = true;
    private long pausedUntil;
    private long suspendedAt = Long.MAX_VALUE;
    private long timeSuspended;
    private long timer = Long.MAX_VALUE;
    private boolean willStep;
    private long steps;
    private long diskIdleAt;
    private int sendsToLive = -1;

    Member(World world, Machine machine) {
        this.world = world;
        this.machine = machine;
        this.observer = world.observers == null ? null : world.observers.apply(machine.name);
        this.origin = world.random.nextLong() >> 2;
        this.born = world.time.now();
    }

    void open(SortedMap<String, String> founders) {
        Scenario scenario = world.scenario;
        located.addAll(founders.keySet());
        run(() -> {
            opening = true;
            store = machine.openStore(this);
            host = new ReplicaHost(name(), founders, scenario.settings(), world.protocol(name()), store, this, this);
        });
        if (scenario.has(Fault.LATE_OPEN) && world.oneIn(3)) {
            world.count(Event.LOG_OPENED_LATE);
            world.time.after(world.between(Scenario.MILLI, Scenario.TIMEOUT), this::openLogs);
        } else {
            openLogs();
        }
    }

    private void openLogs() {
        run(() -> {
            world.ledgers.forEach(this::open);
            opening = false;
        });
    }

    void close(LogOracle ledger) {
        run(() -> {
            world.trace(name(), () -> "closes " + ledger);
            world.count(Event.LOG_CLOSED);
            closed.add(ledger.log);
            replica(ledger).close();
        });
    }

    private void open(LogOracle ledger) {
        states.put(ledger.log, new KeyValues(world, ledger, this));
        replicas.put(ledger.log, host.open(ledger.log, state(ledger)));
    }

    String name() {
        return machine.name;
    }

    boolean isOpening() {
        return opening;
    }

    boolean isAlive() {
        return alive;
    }

    Replica replica(LogOracle ledger) {
        return replicas.get(ledger.log);
    }

    KeyValues state(LogOracle ledger) {
        return states.get(ledger.log);
    }

    void arriving(String from) {
        run(() -> host.arriving(from));
    }

    void receive(String from, LogFrame frame) {
        if (world.time.now() >= suspendedAt) {
            return;
        }
        run(() -> {
            if (!frame.packets().isEmpty()) {
                world.trace(name(), () -> "<- " + from + " " + PacketFormatter.of(frame.packets()));
            }
            located.add(from);
            host.receive(from, frame);
        });
    }

    /** Runs an input on the host's thread, as soon as that is not paused. Further inputs may come before the step. */
    void run(Runnable input) {
        if (!alive) {
            return;
        }
        if (world.time.now() < pausedUntil) {
            whilePaused.add(() -> run(input));
            return;
        }
        guarded(input);
        if (!willStep && !world.time.isDueWithin(BURST)) {
            step();
        } else if (!willStep) {
            willStep = true;
            world.time.after(world.random.nextLong(BURST), () -> {
                willStep = false;
                step();
            });
        }
    }

    void wake() {
        world.time.after(0, () -> run(() -> {}));
    }

    void pause(long duration) {
        world.trace(name(), () -> "pauses for " + duration / Scenario.MILLI + " ms");
        world.count(Event.PAUSE);
        pausedUntil = world.time.now() + duration;
        world.time.after(duration, () -> {
            if (world.time.now() >= pausedUntil) {
                resume();
            }
        });
    }

    /** A pause in which the monotonic clock stands still, and frames are lost. */
    void suspend(long duration) {
        world.trace(name(), () -> "is suspended");
        world.count(Event.SUSPEND);
        suspendedAt = Math.min(suspendedAt, world.time.now());
        pause(duration);
    }

    /** What has piled up comes a little later, so a timer or a client may be first. */
    void resume() {
        pausedUntil = 0;
        timeSuspended += Math.max(0, world.time.now() - suspendedAt);
        suspendedAt = Long.MAX_VALUE;
        long delay = 0;
        for (Runnable each : whilePaused) {
            delay += world.random.nextInt(10_000);
            world.time.after(delay, each);
        }
        whilePaused.clear();
        wake();
    }

    /** The machine crashes when so many more frames with packets have left, if that may be. */
    void crashAfterSends(int count) {
        sendsToLive = count;
    }

    /** Whether all that it had applied at this time is durable. The host syncs at its next tick. */
    boolean hasSyncedSince(long time) {
        return alive && diskIdleAt > time + world.scenario.settings().retry() + Scenario.MILLI;
    }

    /** Ends in order, as after SIGTERM. */
    void shutDown() {
        run(() -> {
            world.trace(name(), () -> "shuts down");
            world.count(Event.SHUTDOWN);
            host.stop("the member is closed");
            host.step();
            alive = false;
            store.close();
            machine.exited();
        });
    }

    /** Its work on the disk gets as far as the volume lets it, before the volume is cut off. */
    void die(Runnable cutOff) {
        alive = false;
        try {
            for (Runnable work : List.copyOf(diskWork)) {
                world.count(Event.CRASH_IN_DISK_WORK);
                work.run();
            }
        } finally {
            cutOff.run();
        }
        try {
            if (store != null) {
                store.close();
            }
        } catch (UncheckedIOException expected) {
            // closing only disarms a store whose volume is cut off
        }
    }

    private boolean defers(Runnable action) {
        if (alive && world.time.now() < pausedUntil) {
            whilePaused.add(action);
            return true;
        }
        return !alive;
    }

    private void stepAt(long time) {
        if (time < timer) {
            timer = time;
            world.time.after(time - world.time.now(), () -> {
                if (timer == time) {
                    timer = Long.MAX_VALUE;
                    step();
                }
            });
        }
    }

    private void step() {
        if (alive && world.time.now() >= pausedUntil) {
            guarded(this::stepHost);
        }
    }

    private void stepHost() {
        long now = world.time.now();
        if (++steps > MOST_STEPS_A_TIMEOUT * (1 + (now - born) / Scenario.TIMEOUT)) {
            world.violate(Check.PROGRESS, this + " spins", null);
        }
        host.step();
        if (sendsToLive == 0) {
            world.count(Event.CRASH_AFTER_SEND);
            machine.crash();
            machine.startLater();
            return;
        }
        for (Replica replica : host.replicas()) {
            if (machine.disk() == 0 && String.valueOf(replica.stopped()).contains("the snapshot is damaged")) {
                machine.diskFailed();
                return;
            }
            if (replica.stopped() != null && !closed.contains(replica.name())) {
                world.violate(Check.NO_FAILURE, "at " + this + ", " + replica.stopped(), null);
            }
        }
        diskIdleAt = diskWork.isEmpty() ? now : diskIdleAt;
        long wait = Math.min(host.deadline() - now(), 100 * Scenario.TIMEOUT);
        // rounding keeps the same deadline at the same time, which saves timers
        stepAt(((now + (long) (Math.max(0, wait) / (1 + machine.drift))) | 0xfff) + 2);
    }

    private void guarded(Runnable action) {
        try {
            action.run();
        } catch (UncheckedIOException | RefusedException e) {
            world.trace(name(), () -> "fails: " + e.getMessage());
            if (!machine.mayFail()) {
                world.violate(Check.NO_FAILURE, this + " fails on a sound disk: " + e.getMessage(), e);
            }
            if (host != null) {
                host.stop(e.getMessage());
            }
            machine.diskFailed();
        } catch (RuntimeException | AssertionError e) {
            world.violate(Check.NO_FAILURE, this + " throws " + e, e);
        }
    }

    void syncLater(Runnable sync) {
        onDisk(world.about(world.scenario.syncTime()), sync, () -> {});
    }

    private void onDisk(long delay, Runnable work, Runnable then) {
        diskWork.add(work);
        world.time.after(delay, () -> finish(work, then));
    }

    private void finish(Runnable work, Runnable then) {
        if (defers(() -> finish(work, then))) {
            return;
        }
        if (world.time.now() < machine.stalledUntil) {
            long wait = Math.min(machine.stalledUntil - world.time.now(), Scenario.TIMEOUT / 4);
            world.time.after(wait, () -> finish(work, then));
            return;
        }
        diskWork.remove(work);
        guarded(work);
        then.run();
    }

    @Override
    public long now() {
        long age = Math.min(world.time.now(), suspendedAt) - born - timeSuspended;
        return origin + age + (long) (age * machine.drift);
    }

    @Override
    public long millis() {
        return machine.wallClock + world.time.now() / Scenario.MILLI;
    }

    @Override
    public long random() {
        return world.random.nextLong();
    }

    @Override
    public void send(String to, LogFrame frame) {
        if (sendsToLive != 0 && located.contains(to)) {
            world.links.send(machine, world.machine(to), frame);
            sendsToLive -= sendsToLive > 0 && !frame.packets().isEmpty() ? 1 : 0;
        }
    }

    @Override
    public void locate(String name, String address) {
        located.add(name);
    }

    @Override
    public void background(Runnable work, Runnable then) {
        onDisk(
                world.between(Scenario.MILLI / 10, 200 * Scenario.MILLI),
                work,
                () -> world.time.after(world.random.nextLong(Scenario.MILLI), () -> run(then)));
    }

    @Override
    public void notice(String line) {
        world.trace(name(), () -> "says: " + line);
    }

    @Override
    public void started(String log, long slot, int n, int process, Object input) {
        if (observer != null) {
            observer.started(log, slot, n, process, input);
        }
    }

    @Override
    public void resumed(String log, long slot, int process, int round) {
        world.count(Event.SLOT_RESUMED);
        world.trace(name(), () -> log + " resumes slot " + slot + " in round " + round);
        if (observer != null) {
            observer.resumed(log, slot, process, round);
        }
    }

    @Override
    public void closed(String log, long slot, int process, int round, PidSet heard, @Nullable Object[] state) {
        if (observer != null) {
            observer.closed(log, slot, process, round, heard, state);
        }
    }

    @Override
    public void committed(String log, long slot, LogBatch value, boolean own) {
        world.count(own ? Event.SLOT_DECIDED : Event.SLOT_LEARNED);
        world.trace(name(), () -> log + (own ? " decides " : " learns ") + slot + ": " + PacketFormatter.of(value));
        machine.hasCommitted = true;
        world.ledger(log).committed(this, slot, value);
        if (observer != null) {
            observer.committed(log, slot, value, own);
        }
    }

    @Override
    public String toString() {
        return name();
    }
}
