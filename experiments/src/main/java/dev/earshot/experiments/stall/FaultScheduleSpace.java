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
 * <p>Processes with a quirk are a minority, and the algorithm would tolerate their crashes too.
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

    /** The rates of clocks, in per cent. */
    private static final List<Long> RATES = List.of(10L, 50L, 200L, 1_000L, 10_000L);

    /** The lengths of timeouts, and of the times for which a restarting process is up and down, in steps. */
    private static final List<Long> TIMEOUTS = List.of(4L, 10L, 40L, 2_000L);

    private static final List<Long> UP = List.of(80L, 200L, 800L);
    private static final List<Long> DOWN = List.of(20L, 200L, 1_000L);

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
    private final List<Quirk.Kind> quirks;
    private final boolean isLoaded;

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
        this.step = leastDelay(bound);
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
        this.quirks = List.of();
        this.isLoaded = false;
    }

    private FaultScheduleSpace(FaultScheduleSpace like, List<Quirk.Kind> quirks, boolean isLoaded) {
        this.protocol = like.protocol;
        this.inputs = like.inputs;
        // the instances of a load have the inputs of an experiment
        this.values = isLoaded ? List.of() : like.values;
        this.kinds = like.kinds;
        this.hasJournals = like.hasJournals;
        this.synchronous = like.synchronous;
        this.perfect = like.perfect;
        this.liars = like.liars;
        this.step = like.step;
        this.bound = like.bound;
        this.n = like.n;
        this.quirks = quirks;
        this.isLoaded = isLoaded;
    }

    /**
     * These schedules, and those with such quirks.
     *
     * @param isLoaded whether they are run under a load; the longest outages would then leave too large a backlog
     * @throws IllegalArgumentException if the algorithm is synchronous
     */
    public FaultScheduleSpace widened(Set<Quirk.Kind> more, boolean isLoaded) {
        if (synchronous) {
            throw new IllegalArgumentException(protocol.name()
                    + " is synchronous, so unequal clocks and timeouts, restarts and queues break its assumption; leave"
                    + " --vary out");
        }
        return new FaultScheduleSpace(this, more.stream().sorted().toList(), isLoaded);
    }

    /** The delay of a link that is not slow, in nanoseconds. */
    static long leastDelay(Duration bound) {
        return bound.toNanos() / STEPS / 1_000 * 1_000;
    }

    /** A random schedule. Half of them have no outage. */
    FaultSchedule fresh(RandomGenerator random) {
        FaultSchedule it = new FaultSchedule(step, Collections.nCopies(n * n, step), 0, List.of(), inputs, List.of());
        for (Pid from : PidSet.all(n)) {
            for (Pid to : PidSet.all(n)) {
                it = it.withDelays(PidSet.of(from), PidSet.of(to), delay(it, random));
            }
            it = withOtherInput(it, from.index(), random);
        }
        for (int left = random.nextBoolean() ? 0 : random.nextInt(4 * MOST_OUTAGES); left > 0; left--) {
            it = near(it, random);
        }
        return quirks.isEmpty() ? it : withQuirk(it, random);
    }

    /** The schedule with one random change. */
    FaultSchedule near(FaultSchedule it, RandomGenerator random) {
        if (!quirks.isEmpty() && random.nextInt(6) == 0) {
            return withQuirk(it, random);
        }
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
        return new FaultSchedule(step, delays, sync, it.outages(), it.inputs(), it.quirks());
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
        int lengths = isLoaded ? LENGTHS.length - 1 : LENGTHS.length;
        // outages that end together leave the group in the most varied states
        boolean joins = it.stableAt() > 0 && random.nextBoolean();
        long until = joins ? it.stableAt() : MILLISECOND * (1 + random.nextLong(LENGTHS[random.nextInt(lengths)]));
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
        return kind != Kind.CRASH || isTolerated(with) ? with : it;
    }

    private FaultSchedule withQuirk(FaultSchedule it, RandomGenerator random) {
        Quirk.Kind kind = among(quirks, random);
        Pid process = Pid.of(random.nextInt(n));
        Quirk quirk = switch (kind) {
            case CLOCK -> new Quirk(kind, process, among(RATES, random), 0);
            case TIMEOUT -> new Quirk(kind, process, step * among(TIMEOUTS, random), 0);
            case RESTARTS -> new Quirk(kind, process, span(UP, random), span(DOWN, random));
        };
        return isTolerated(it.with(quirk)) ? it.with(quirk) : it;
    }

    private long span(List<Long> steps, RandomGenerator random) {
        return Math.max(MILLISECOND, step * among(steps, random));
    }

    private boolean isTolerated(FaultSchedule it) {
        PidSet faulty = PidSet.all(n).minus(it.steady()).or(liars);
        return (it.quirks().isEmpty() || 2 * faulty.size() < n) && perfect.tolerates(inputs, faulty);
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
        it.quirky().forEach(p -> all.add(it.withoutQuirkOf(p)));
        all.add(it.withSync(0));
        all.add(it.withInputs(inputs));
        all.add(it.withDelays(everybody, everybody, step));
        // a run under load costs as much as hundreds of others, so only the large steps are tried
        if (!isLoaded) {
            addSmallSteps(it, all);
        }
        return all.stream().filter(other -> !isSame(other, it)).distinct().toList();
    }

    private void addSmallSteps(FaultSchedule it, List<FaultSchedule> all) {
        PidSet everybody = PidSet.all(n);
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
    }

    private static boolean isSame(FaultSchedule one, FaultSchedule other) {
        return one.delays().equals(other.delays())
                && one.quirks().equals(other.quirks())
                && one.sync() == other.sync()
                && one.inputs().equals(other.inputs())
                && Set.copyOf(one.outages()).equals(Set.copyOf(other.outages()));
    }
}
