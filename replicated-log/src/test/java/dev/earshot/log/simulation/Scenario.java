package dev.earshot.log.simulation;

import dev.earshot.log.data.Limits;
import dev.earshot.log.replica.Settings;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * What a seed has picked for its run.
 *
 * @param founders how many machines found the logs
 * @param spares how many more can be added
 * @param duration how long faults go on
 * @param latency the usual time of a frame
 * @param syncTime the usual time of a sync
 * @param padding commands carry up to this many idle bytes
 * @param ballast snapshots carry this many idle bytes
 */
record Scenario(
        Plot plot,
        Algorithm algorithm,
        int founders,
        int spares,
        int logs,
        boolean durable,
        Set<Fault> faults,
        Settings settings,
        long duration,
        long latency,
        long syncTime,
        int padding,
        int ballast) {
    static final long MILLI = 1_000_000;
    static final long TIMEOUT = 1000 * MILLI;

    /** The course of a run. All but the first have one fault in an otherwise sound group, and check a bound. */
    enum Plot {
        SWARM,
        LEADER_CRASH,
        ONE_PAUSED_MEMBER,
        ONE_STALLED_DISK,
        ONE_ONE_WAY_PARTITION
    }

    static Scenario of(SplittableRandom random) {
        Plot plot = random.nextInt(16) > 0 ? Plot.SWARM : Plot.values()[random.nextInt(1, 5)];
        Algorithm algorithm = random.nextInt(8) > 0 ? Algorithm.SLOT_PAXOS : Algorithm.values()[random.nextInt(1, 3)];
        int founders =
                random.nextInt(200) == 0 ? 7 : (int) pick(random, 1, 1, 2, 2, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 5);
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        if (plot == Plot.SWARM) {
            int odds = random.nextInt(2, 7);
            for (Fault fault : Fault.values()) {
                if (random.nextInt(fault == Fault.SESSION_FLOOD ? 800 : odds) == 0) {
                    faults.add(fault);
                }
            }
        } else {
            founders = Math.max(founders, algorithm.isQuorum(2, 3) ? 3 : 4);
        }
        boolean large = random.nextInt(1000) == 0;
        return new Scenario(
                plot,
                algorithm,
                founders,
                faults.contains(Fault.MEMBERSHIP) || faults.contains(Fault.SECOND_FOUNDING)
                        ? (int) pick(random, 1, 1, 2)
                        : 0,
                random.nextInt(16) > 0 ? 1 : random.nextInt(2, 4),
                random.nextInt(4) > 0,
                faults,
                new Settings(
                        TIMEOUT,
                        pick(random, 2, 5, 8) * TIMEOUT,
                        pick(random, 1, 1, 30) / 100.0,
                        large ? 1 << 20 : pick(random, 100, 600, 2000, 1 << 20)),
                (random.nextInt(200) == 0 ? random.nextInt(10, 30) : pick(random, 1, 1, 2, 2, 3)) * TIMEOUT,
                pick(random, MILLI / 10, MILLI, plot == Plot.SWARM ? 30 * MILLI : 5 * MILLI),
                pick(random, MILLI / 10, 2 * MILLI, plot == Plot.SWARM ? 40 * MILLI : 5 * MILLI),
                large ? Limits.COMMAND - 100 : (int) pick(random, 0, 0, 0, 0, 0, 0, 100, 3000),
                random.nextInt(300) == 0 ? 2 * Limits.PIECE : 0);
    }

    boolean has(Fault fault) {
        return faults.contains(fault);
    }

    private static long pick(SplittableRandom random, long... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
