package dev.earshot.runtime.sim;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.core.UnwritableValueException;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Journals;
import dev.earshot.runtime.faults.PerLinkDelay;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.journal.JournalCodecs;
import dev.earshot.runtime.journal.JournalFile;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.member.Journal;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/** The journal of one simulated process: that of a deployed member, on a disk in memory whose syncs take time. */
@NullMarked
final class SimulatedJournal<P extends RoundProcess<?, ?>> implements Journal<P> {
    private static final int RESULTS = 1 << 12;
    private static final int FILE_BYTES = 1 << 20;
    /** Longer than any run, and short enough to be added to a time. */
    private static final long LONGEST_SYNC = 1L << 60;

    /** The disk never meets other code, so the algorithm's own identity, which takes long to compute, adds nothing. */
    private static final Identity OWNER = Identity.ofText("'simulation' (n=1, , fingerprint 0000000000000000)");

    /** By class of processes, and by class of values. */
    private static final ClassValue<Map<Class<?>, JournalCodecs>> CODECS = new ClassValue<>() {
        @Override
        protected Map<Class<?>, JournalCodecs> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private final MemoryDisk disk = new MemoryDisk();
    private final ProcessContext<P> context;
    private final Journals model;
    private final Delay syncTime;
    private final RandomGenerator random;
    private final JournalCodecs codecs;
    private final List<Runnable> afterSync = new ArrayList<>();
    private JournalFile<P> file;
    private Journal<P> group;
    private boolean syncing;
    private long syncs;

    SimulatedJournal(ProcessContext<P> context, Journals model, RandomGenerator random) {
        this.context = context;
        this.model = model;
        this.syncTime = PerLinkDelay.ofJournal(model.sync(), context.site());
        this.random = random;
        this.codecs = CODECS.get(context.protocol().type())
                .computeIfAbsent(model.values(), values -> JournalCodecs.of(context.protocol(), values));
        this.file = opened();
        this.group = file.of(0);
    }

    private JournalFile<P> opened() {
        JournalFile<P> opened = new JournalFile<>(disk, OWNER, context, codecs, RESULTS, FILE_BYTES);
        context.checkStates(this::requireWritable);
        return opened;
    }

    /** Values of another class are a mistake in the whole simulation, which {@link #keep} refuses. */
    private void requireWritable(P process) {
        try {
            codecs.requireWritable(context.protocol().fields(), process);
        } catch (UnwritableValueException e) {
            if (!(e.getCause() instanceof ClassCastException)) {
                throw e;
            }
        }
    }

    @Override
    public void state(long instance, int round, P process) {
        group.state(instance, round, process);
    }

    @Override
    public void result(long instance, int round, Object value) {
        group.result(instance, round, value);
    }

    @Override
    public void ended(long instance) {
        group.ended(instance);
    }

    /** Runs the action once all changes so far are durable, and never if a crash loses them. */
    void afterSync(Runnable action) {
        afterSync.add(action);
    }

    /** Begins a sync, and returns how many nanoseconds it takes; 0 if the journal needs none. */
    long beginSync() {
        syncing = file.nextPosition() != file.position();
        return syncing ? Math.max(0, Math.min(LONGEST_SYNC, syncTime.nanos(random))) : 0;
    }

    @Override
    public void keep() {
        try {
            syncs += file.keep() ? 1 : 0;
        } catch (ClassCastException e) {
            throw new RefusedException(
                    "the journal is for values of " + model.values().getName() + ", and a state of "
                            + context.protocol().name() + " has others; name their class in Faults.journals");
        }
        syncing = false;
        afterSync.forEach(Runnable::run);
        afterSync.clear();
    }

    /** The process crashes. A sync that is under way reaches the disk with probability one half. */
    void crash() {
        if (syncing && random.nextBoolean()) {
            keep();
        }
        syncing = false;
        afterSync.clear();
    }

    /**
     * Reads the disk anew.
     *
     * @param resumes whether a live instance is to go on; the others end
     */
    Recovered recover(LongPredicate resumes) {
        file = opened();
        group = file.of(0);
        file.recovered(0).live().keySet().stream()
                .filter(number -> !resumes.test(number))
                .forEach(group::ended);
        return file.recovered(0);
    }

    /** How many syncs have reached the disk. */
    long syncs() {
        return syncs;
    }
}
