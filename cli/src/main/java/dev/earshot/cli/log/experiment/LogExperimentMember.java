package dev.earshot.cli.log.experiment;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.ports.HostPorts;
import dev.earshot.log.ports.HostSettings;
import dev.earshot.log.ports.StateMachinePort;
import dev.earshot.log.replica.Replica;
import dev.earshot.log.replica.ReplicaHost;
import dev.earshot.log.store.LogStore;
import dev.earshot.log.store.MemoryStore;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.PerLinkDelay;
import dev.earshot.runtime.model.ModelContext;
import java.io.InputStream;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A {@link ReplicaHost} in virtual time, with one log whose commands do nothing. Computing takes no time. */
final class LogExperimentMember implements HostPorts, StateMachinePort {
    private static final long SNAPSHOT_BYTES = 64 << 20;
    private static final long ENDLESS_PATIENCE = Long.MAX_VALUE / 4;

    final Replica replica;
    private final LogExperimentRun run;
    private final String name;
    private final ReplicaHost host;
    private final Faults.Sender links;
    private final SplittableRandom random;
    private long nextStep = Long.MAX_VALUE;
    private boolean hasCrashed;

    LogExperimentMember(LogExperimentRun run, int number, Faults.Sender links, SplittableRandom random) {
        this.run = run;
        this.name = name(number);
        this.links = links;
        this.random = random;
        SortedMap<String, String> founders = new TreeMap<>();
        for (int p = 0; p < run.conditions.n(); p++) {
            founders.put(name(p), name(p));
        }
        long disk = random.nextLong() | 1;
        LogStore store = run.conditions
                .sync()
                .map(time -> PerLinkDelay.ofJournal(time, links.site()))
                .<LogStore>map(time -> new VirtualTimeStore(disk, done -> sync(time, done)))
                .orElseGet(() -> new MemoryStore(disk));
        HostSettings settings = new HostSettings(run.conditions.timeout(), ENDLESS_PATIENCE, 0, SNAPSHOT_BYTES);
        host = new ReplicaHost(name, founders, settings, run.protocol, store, this, run.agreement);
        replica = host.open("experiment", this);
        stepAt(now());
    }

    /** The order of the names is that of the numbers. */
    private static String name(int number) {
        return String.format(Locale.ROOT, "p%02d", number);
    }

    static int number(String name) {
        return Integer.parseInt(name, 1, name.length(), 10);
    }

    /** Whether it runs, and takes itself for a leader with a quorum. */
    boolean leads() {
        ConfiguredMember leader = replica.leader();
        return !hasCrashed && leader != null && leader.name().equals(name);
    }

    boolean hasCrashed() {
        return hasCrashed;
    }

    void crash() {
        hasCrashed = true;
    }

    /** Takes an input. The step comes after all inputs of this instant. */
    void take(Runnable input) {
        if (!hasCrashed) {
            input.run();
            stepAt(now());
        }
    }

    private void stepAt(long time) {
        if (time < nextStep) {
            nextStep = time;
            run.time.after(time - now(), () -> {
                if (nextStep == time && !hasCrashed) {
                    nextStep = Long.MAX_VALUE;
                    host.step();
                    run.watchLeader();
                    stepAt(Math.max(host.deadline(), now()));
                }
            });
        }
    }

    private void sync(Delay time, Runnable done) {
        run.syncs++;
        ModelContext.of(links.site()).at(now());
        run.time.after(time.nanos(random), () -> take(done));
    }

    @Override
    public void send(String to, LogFrame frame) {
        run.messages++;
        long delay = links.fate(number(to), -1, now());
        if (delay != Faults.Sender.LOST) {
            LogExperimentMember other = run.members.get(number(to));
            run.time.after(delay, () -> other.take(() -> other.host.receive(name, frame)));
        }
    }

    @Override
    public long now() {
        return run.time.now();
    }

    @Override
    public long millis() {
        return 1 + now() / 1_000_000;
    }

    @Override
    public long random() {
        return random.nextLong();
    }

    @Override
    public void background(Runnable work, Runnable then) {
        run.time.after(0, () -> take(work));
        run.time.after(0, () -> take(then));
    }

    @Override
    public void locate(String member, String address) {}

    @Override
    public void notice(String line) {}

    @Override
    public void advance(long millis) {}

    @Override
    public byte[] apply(byte[] command) {
        return command;
    }

    @Override
    public long digest() {
        return 0;
    }

    @Override
    public Capture snapshot() {
        return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
}
