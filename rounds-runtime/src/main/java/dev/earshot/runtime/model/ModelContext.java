package dev.earshot.runtime.model;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.MeasureSink;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The engines' implementation of the {@link Context} that a user's model gets. Not thread-safe.
 *
 * @hidden
 */
@Internal
public final class ModelContext implements Context, MeasureSink {
    /** What a model other than the timeout policy is for. Each role has its own random numbers; add new ones at the end. */
    public enum Role {
        DELAY,
        LOSS,
        JOURNAL,
        SYNCHRONISER
    }

    /** What all sites of one process share. */
    private static final class OfProcess {
        long origin;
        long now;
        boolean waits;
        /** The number of the instance that the process has served last. */
        LongSupplier instance = () -> 0;
        /** The process for whose round the policy is being asked; null at other times. */
        @Nullable
        RoundProcess<?, ?> asking;
    }

    private static final MeasureRecipient NOBODY = new MeasureRecipient() {};

    private final Map<Object, Object> ofRun;
    private final long seed;
    private final Pid process;
    private final Pid receiver;
    private final int n;
    private final double rate;
    private final OfProcess shared;
    private final MeasureRecipient recipient;
    private @Nullable RandomGenerator random;

    /**
     * The site of a process whose clock runs at this rate.
     *
     * @param ofRun a thread-safe map that the sites of one run share
     */
    public ModelContext(Map<Object, Object> ofRun, long seed, Pid process, int n, double rate) {
        this(ofRun, mix(seed, process.index()), process, process, n, rate, new OfProcess(), recipient(ofRun));
    }

    private static MeasureRecipient recipient(Map<Object, Object> ofRun) {
        return ofRun.get(MessageMeter.class) instanceof MessageMeter meter ? meter.recipient() : NOBODY;
    }

    private ModelContext(
            Map<Object, Object> ofRun,
            long seed,
            Pid process,
            Pid receiver,
            int n,
            double rate,
            OfProcess shared,
            MeasureRecipient recipient) {
        this.ofRun = ofRun;
        this.seed = seed;
        this.process = process;
        this.receiver = receiver;
        this.n = n;
        this.rate = rate;
        this.shared = shared;
        this.recipient = recipient;
    }

    /** The site of a process that shares nothing with the others. */
    public static ModelContext alone(long seed, Pid process, int n) {
        return new ModelContext(new ConcurrentHashMap<>(), seed, process, n, 1);
    }

    /** The site behind a context. One that Earshot did not make gets a site with the seed 0. */
    public static ModelContext of(Context context) {
        return context instanceof ModelContext site ? site : alone(0, context.process(), context.n());
    }

    /** The context of another model of this process. */
    public ModelContext as(Role role) {
        return new ModelContext(ofRun, mix(seed, role.ordinal()), process, receiver, n, rate, shared, recipient);
    }

    /** The context of a link from this process. */
    public ModelContext towards(int to) {
        return new ModelContext(ofRun, mix(seed, ~to), process, Pid.of(to), n, 1, shared, recipient);
    }

    /** The same context for models whose measures are dropped. */
    public ModelContext unmeasured() {
        return new ModelContext(ofRun, seed, process, receiver, n, rate, shared, NOBODY);
    }

    /** Sets when the run began, for a driver whose clock does not start at 0. */
    public void startedAt(long origin) {
        shared.origin = origin;
        shared.now = origin;
    }

    /** Lets the run begin with the first event of the process. */
    public void startsAtFirstEvent() {
        shared.waits = true;
    }

    /** Sets the driver's time, for all sites of the process. */
    public void at(long now) {
        if (shared.waits) {
            shared.waits = false;
            shared.origin = now;
        }
        shared.now = now;
    }

    /** The meter of the run; null unless a study measures it. */
    public @Nullable MessageMeter meter() {
        return (MessageMeter) ofRun.get(MessageMeter.class);
    }

    /** Says where the process finds the number of the instance that it has served last. */
    public void serves(LongSupplier instance) {
        shared.instance = instance;
    }

    /** The policy is about to be asked for a timeout of this process; null once it has answered. */
    public void asksFor(@Nullable RoundProcess<?, ?> asking) {
        shared.asking = asking;
    }

    @Override
    public boolean coordinates() {
        RoundProcess<?, ?> asking = shared.asking;
        if (asking == null) {
            return Context.super.coordinates();
        }
        if (asking instanceof CoordinatedProcess<?, ?> coordinated) {
            return process.equals(coordinated.coord());
        }
        throw new IllegalStateException(asking.getClass().getSimpleName()
                + " names no coordinator; let it extend CoordinatedProcess, and override coord()");
    }

    /** A round of the process has got this timeout. */
    public void armed(long nanos, boolean hasResult) {
        recipient.armed(shared.instance.getAsLong(), nanos, hasResult);
    }

    @Override
    public void recordValue(String name, double value) {
        recipient.value(shared.instance.getAsLong(), name, value);
    }

    @Override
    public void recordEvent(String name, boolean happened) {
        recipient.event(shared.instance.getAsLong(), name, happened);
    }

    @Override
    public void refuse(String name, String reason) {
        recipient.refuse(name, reason);
    }

    /** The one object that the run has under this key. */
    public <T> T ofRun(Object key, Class<T> type, Supplier<T> first) {
        return type.cast(ofRun.computeIfAbsent(key, absent -> first.get()));
    }

    @Override
    public int n() {
        return n;
    }

    @Override
    public Pid process() {
        return process;
    }

    @Override
    public Pid receiver() {
        return receiver;
    }

    @Override
    public long now() {
        long elapsed = shared.now - shared.origin;
        return rate == 1 ? elapsed : (long) (elapsed * rate);
    }

    @Override
    public RandomGenerator random() {
        if (random == null) {
            random = new SplittableRandom(seed);
        }
        return random;
    }

    private static long mix(long seed, long value) {
        return new SplittableRandom(seed + (2 * value + 1) * 0xaf251af3b0f025b5L).nextLong();
    }
}
