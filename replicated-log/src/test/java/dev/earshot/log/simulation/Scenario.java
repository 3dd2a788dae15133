package dev.earshot.log.simulation;

import dev.earshot.log.data.LogLimits;
import dev.earshot.log.ports.HostSettings;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * What a seed has picked for its run.
 *
 * @param brief whether the run has a small group, few calls and few strikes
 * @param founders how many machines found the logs
 * @param spares how many more can be added
 * @param duration how long faults go on
 * @param latency the usual time of a frame
 * @param syncTime the usual time of a sync
 * @param padding commands carry up to this many idle bytes
 * @param ballast snapshots carry this many idle bytes
 */
record Scenario(
        boolean brief,
        Plot plot,
        Algorithm algorithm,
        int founders,
        int spares,
        int logs,
        boolean durable,
        Set<Fault> faults,
        HostSettings settings,
        long duration,
        long latency,
        long syncTime,
        int padding,
        int ballast) {
    static final long MILLI = 1_000_000;
    static final long TIMEOUT = 1000 * MILLI;

    /** Multiples of this number are full runs, and the other seeds are brief ones. */
    static final int FULL = 8;

    /** The course of a run. All but the first have one fault in an otherwise sound group, and check a bound. */
    enum Plot {
        SWARM,
        LEADER_CRASH,
        ONE_PAUSED_MEMBER,
        ONE_STALLED_DISK,
        ONE_ONE_WAY_PARTITION
    }

    static Scenario of(long seed, SplittableRandom random) {
        boolean brief = seed % FULL != 0;
        Plot plot = brief || random.nextInt(6) > 0 ? Plot.SWARM : Plot.values()[random.nextInt(1, 5)];
        Algorithm algorithm =
                random.nextInt(brief ? 16 : 6) > 0 ? Algorithm.SLOT_PAXOS : Algorithm.values()[random.nextInt(1, 4)];
        int founders = (int) (brief ? pick(random, 1, 2, 3, 3, 3, 3) : pick(random, 1, 2, 3, 3, 3, 3, 3, 3, 4, 5, 5));
        if (plot != Plot.SWARM) {
            founders = Math.max(founders, algorithm.isQuorum(2, 3) ? 3 : 4);
        }
        Set<Fault> faults = plot == Plot.SWARM ? faults(random, brief) : Set.of();
        boolean hasSpares = faults.contains(Fault.MEMBERSHIP) || faults.contains(Fault.SECOND_FOUNDING);
        boolean large = !brief && random.nextInt(300) == 0;
        return new Scenario(
                brief,
                plot,
                algorithm,
                !brief && random.nextInt(80) == 0 ? 7 : founders,
                hasSpares ? random.nextInt(1, brief ? 2 : 3) : 0,
                brief || random.nextInt(6) > 0 ? 1 : random.nextInt(2, 4),
                random.nextInt(brief ? 3 : 6) > 0,
                faults,
                new HostSettings(
                        TIMEOUT,
                        pick(random, 2, 5, 8) * TIMEOUT,
                        pick(random, 1, 1, 30) / 100.0,
                        large ? 1 << 20 : pick(random, 100, 600, 2000, 1 << 20),
                        seed % 3 == 0 && !faults.contains(Fault.SESSION_FLOOD) && !large
                                ? ResourceLimitFaults.MEMORY
                                : 1L << 40),
                brief
                        ? random.nextLong(TIMEOUT / 4, 2 * TIMEOUT)
                        : (random.nextInt(80) == 0 ? random.nextInt(10, 30) : random.nextInt(2, 5)) * TIMEOUT,
                pick(random, MILLI / 10, MILLI, plot == Plot.SWARM ? 30 * MILLI : 5 * MILLI),
                pick(random, MILLI / 10, 2 * MILLI, plot == Plot.SWARM ? 40 * MILLI : 5 * MILLI),
                large ? LogLimits.COMMAND - 100 : brief ? 0 : (int) pick(random, 0, 0, 100, 3000),
                !brief && random.nextInt(150) == 0 ? 2 * LogLimits.PIECE : 0);
    }

    private static Set<Fault> faults(SplittableRandom random, boolean brief) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        int odds = random.nextInt(brief ? 4 : 2, 7);
        for (Fault fault : Fault.values()) {
            if (fault == Fault.SESSION_FLOOD ? !brief && random.nextInt(300) == 0 : random.nextInt(odds) == 0) {
                faults.add(fault);
            }
        }
        return faults;
    }

    boolean has(Fault fault) {
        return faults.contains(fault);
    }

    private static long pick(SplittableRandom random, long... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
