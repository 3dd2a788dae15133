package dev.earshot.experiments.stall;

import dev.earshot.experiments.stall.Outage.Kind;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Draws, varies and simplifies the fault schedules that a search may try. In each, a message and the two syncs that
 * come before the next one take at most the bound, and the algorithm tolerates the crashes.
 *
 * <p>A synchronous algorithm needs a timely network from the start. It gets only crashes, and starts that are late by
 * no more than the bound.
 */
public final class FaultScheduleSpace {
    /** The most processes: the delays of more would not fit into one option. */
    public static final int MOST_PROCESSES = 16;

    /** Delays are multiples of the bound divided by this. */
    private static final int STEPS = 40;

    /** The longest outages, in milliseconds. The last outlasts the rounds that a waiting algorithm can repeat. */
    private static final long[] LENGTHS = {50, 300, 2_000, 10_000, 200_000};

    private static final int MOST_OUTAGES = 8;
    private static final long MILLISECOND = 1_000_000;

    private final Protocol<?> protocol;
    private final List<Object> inputs;
    private final List<Object> values;
    private final List<Kind> kinds;
    private final boolean hasJournals;
    private final boolean synchronous;
    private final PerfectRoundsCheck<?> perfect;
    private final PidSet liars;
    private final long step;
    private final long bound;
    private final int n;

    /**
     * The schedules of a group.
     *
     * @param inputs those of the simplest schedule
     * @param values the inputs that a process may get instead; none if they are fixed
     * @param kinds the outages that may happen; with restarts come slow syncs
     * @param liars the processes that lie, and so count as faulty
     * @throws IllegalArgumentException if the group is too large, or the bound too short
     */
    public FaultScheduleSpace(
            Protocol<?> protocol,
            List<Object> inputs,
            List<Object> values,
            Duration bound,
            Set<Kind> kinds,
            PidSet liars) {
        this.protocol = protocol;
        this.inputs = inputs;
        this.values = values;
        this.n = inputs.size();
        this.step = bound.toNanos() / STEPS / 1_000 * 1_000;
        this.bound = bound.toNanos();
        if (n > MOST_PROCESSES) {
            throw new IllegalArgumentException("the search is for at most " + MOST_PROCESSES + " processes; lower --n");
        } else if (step == 0) {
            throw new IllegalArgumentException("the longest delay is at least " + STEPS + "us; raise --delay");
        }
        this.synchronous = protocol.spec().synchrony() == Spec.Synchrony.SYNCHRONOUS;
        Set<Kind> possible = synchronous ? EnumSet.of(Kind.PAUSE, Kind.CRASH) : EnumSet.allOf(Kind.class);
        this.kinds = possible.stream().filter(kinds::contains).toList();
        this.hasJournals = kinds.contains(Kind.RESTART);
        this.perfect = new PerfectRoundsCheck<>(protocol, true);
        this.liars = liars;
    }

    /** A random schedule. Half of them have no outage. */
    FaultSchedule fresh(RandomGenerator random) {
        FaultSchedule it = new FaultSchedule(step, Collections.nCopies(n * n, step), 0, List.of(), inputs);
        for (Pid from : PidSet.all(n)) {
            for (Pid to : PidSet.all(n)) {
                it = it.withDelays(PidSet.of(from), PidSet.of(to), delay(it, random));
            }
            it = withOtherInput(it, from.index(), random);
        }
        for (int left = random.nextBoolean() ? 0 : random.nextInt(4 * MOST_OUTAGES); left > 0; left--) {
            it = near(it, random);
        }
        return it;
    }

    /** The schedule with one random change. */
    FaultSchedule near(FaultSchedule it, RandomGenerator random) {
        return switch (random.nextInt(10)) {
            case 0, 1 -> it.withDelays(one(random), one(random), delay(it, random));
            case 2 -> it.withDelays(some(random), some(random), delay(it, random));
            case 3 -> withOtherInput(it, random.nextInt(n), random);
            case 4 -> hasJournals ? withOtherSync(it, random) : it;
            case 5 -> it.outages().isEmpty() ? it : it.without(among(it.outages(), random));
            default -> kinds.isEmpty() || it.outages().size() >= MOST_OUTAGES ? it : withOutage(it, random);
        };
    }

    /** The extremes stall most. */
    private long delay(FaultSchedule it, RandomGenerator random) {
        long longest = bound - 2 * it.sync();
        return random.nextInt(4) == 0
                ? step * random.nextLong(1, longest / step + 1)
                : random.nextBoolean() ? step : longest;
    }

    private FaultSchedule withOtherSync(FaultSchedule it, RandomGenerator random) {
        long sync = random.nextBoolean() ? 0 : step * random.nextInt(STEPS / 2);
        List<Long> delays = it.delays().stream()
                .map(delay -> Math.min(delay, bound - 2 * sync))
                .toList();
        return new FaultSchedule(step, delays, sync, it.outages(), it.inputs());
    }

    private FaultSchedule withOtherInput(FaultSchedule it, int p, RandomGenerator random) {
        if (values.isEmpty()) {
            return it;
        }
        List<Object> others = new ArrayList<>(it.inputs());
        others.set(p, among(values, random));
        return protocol.givenBrokenBy(others).isPresent() ? it : it.withInputs(others);
    }

    private FaultSchedule withOutage(FaultSchedule it, RandomGenerator random) {
        Kind kind = among(kinds, random);
        // outages that end together leave the group in the most varied states
        boolean joins = it.stableAt() > 0 && random.nextBoolean();
        long until =
                joins ? it.stableAt() : MILLISECOND * (1 + random.nextLong(LENGTHS[random.nextInt(LENGTHS.length)]));
        long from = start(until, random);
        if (synchronous) {
            until = step * random.nextInt(1, STEPS + 1);
            from = kind == Kind.CRASH ? step * random.nextInt(8 * STEPS) : 0;
        }
        Outage outage = kind == Kind.CUT
                ? new Outage(kind, some(random), some(random), from, until)
                : new Outage(kind, one(random), PidSet.empty(), from, until).during(from, until);
        FaultSchedule with = it.with(outage);
        if (kind == Kind.CUT && random.nextBoolean()) {
            with = with.with(outage.between(outage.receivers(), outage.processes()));
        }
        return kind != Kind.CRASH || perfect.tolerates(inputs, with.crashed().or(liars)) ? with : it;
    }

    /** Most instances are over within a few delays, so that is when most outages begin. */
    private long start(long until, RandomGenerator random) {
        long latest = random.nextInt(4) == 0 ? until : Math.min(until, 4 * bound);
        return random.nextInt(3) == 0 ? 0 : step * random.nextLong(Math.max(1, latest / step));
    }

    private PidSet one(RandomGenerator random) {
        return PidSet.of(Pid.of(random.nextInt(n)));
    }

    private PidSet some(RandomGenerator random) {
        PidSet set = one(random);
        int more = among(List.of(0, 0, n, 8 * n), random);
        for (int i = 0; i < more; i++) {
            set = set.or(one(random));
        }
        return set;
    }

    private static <T> T among(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The schedules that are one step simpler, the largest steps first. */
    List<FaultSchedule> simpler(FaultSchedule it) {
        List<FaultSchedule> all = new ArrayList<>();
        PidSet everybody = PidSet.all(n);
        it.outages().forEach(outage -> all.add(it.without(outage)));
        all.add(it.withSync(0));
        all.add(it.withInputs(inputs));
        all.add(it.withDelays(everybody, everybody, step));
        for (Pid from : everybody) {
            all.add(it.withDelays(PidSet.of(from), everybody, step));
        }
        for (Pid from : everybody) {
            for (Pid to : everybody) {
                all.add(it.withDelays(PidSet.of(from), PidSet.of(to), step));
            }
        }
        for (Outage outage : it.outages()) {
            FaultSchedule rest = it.without(outage);
            long half = (outage.from() + outage.until()) / 2 / MILLISECOND * MILLISECOND;
            all.add(rest.with(outage.during(0, outage.until())));
            all.add(rest.with(outage.during(outage.from(), half)));
            for (Pid p : everybody) {
                all.add(rest.with(outage.between(outage.processes().without(p), outage.receivers())));
                all.add(rest.with(
                        outage.between(outage.processes(), outage.receivers().without(p))));
            }
        }
        return all.stream().filter(other -> !isSame(other, it)).distinct().toList();
    }

    private static boolean isSame(FaultSchedule one, FaultSchedule other) {
        return one.delays().equals(other.delays())
                && one.sync() == other.sync()
                && one.inputs().equals(other.inputs())
                && Set.copyOf(one.outages()).equals(Set.copyOf(other.outages()));
    }
}
