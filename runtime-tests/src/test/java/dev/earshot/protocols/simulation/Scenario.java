package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.MICROSECOND;
import static dev.earshot.protocols.simulation.VirtualEventQueue.MILLISECOND;

import dev.earshot.runtime.node.NodeSettings;
import dev.earshot.runtime.policy.Closing;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.TimeoutPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * The group and the faults of one seed. Limits are far below those of a deployment, so that short runs reach them.
 *
 * @param values Integer, or String for values that span blocks of the disk
 * @param journals whether members have journals
 * @param firstStart whether the operator passes --first-start also to a process that has lost its journal
 * @param upgrading whether members begin with the rules 0.8, and move to the default at some start
 * @param latency of the network without faults, in nanoseconds; a frame takes up to twice as long
 * @param steps how many proposals and faults come before the calm
 */
record Scenario(
        Algorithm algorithm,
        int n,
        int groups,
        Class<?> values,
        RoundPolicy policy,
        int mostInstances,
        int intakeBytes,
        int fileBytes,
        boolean journals,
        boolean firstStart,
        boolean joining,
        boolean upgrading,
        long latency,
        long syncNanos,
        int steps,
        List<Fault> faults) {
    /** How many results each group retains: the least that a member allows. */
    static final int RESULTS = 64;

    /** A value of most-instances that a run does not overload, since that would take too long. */
    static final int AMPLE = 32;

    private static final int MOST_STEPS_OF_A_SHORT_RUN = 16;
    private static final List<Fault> FAULTS = List.of(Fault.values());
    private static final List<Algorithm> ALGORITHMS = List.of(Algorithm.values());

    static Scenario draw(SeededRandom dice) {
        Algorithm algorithm = dice.oneIn(3) ? Algorithm.LAST_VOTING : dice.among(ALGORITHMS);
        boolean large = algorithm != Algorithm.BEN_OR && dice.oneIn(12);
        boolean upgrading = dice.oneIn(10);
        return new Scenario(
                algorithm,
                dice.among(1, 2, 2, 2, 2, 3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 5),
                dice.among(1, 1, 1, 2, 3),
                large ? String.class : Integer.class,
                policy(dice),
                dice.oneIn(100) ? RESULTS : dice.among(1, 2, 3, 4, AMPLE),
                !large && dice.oneIn(8) ? 8192 : NodeSettings.INTAKE,
                dice.among(16, 24, 48) << 10,
                !dice.oneIn(16),
                dice.oneIn(4),
                dice.oneIn(4),
                upgrading,
                dice.spread(50 * MICROSECOND, 3 * MILLISECOND),
                dice.spread(50 * MICROSECOND, 3 * MILLISECOND),
                (int) (dice.oneIn(100) ? dice.between(60, 200) : dice.between(6, MOST_STEPS_OF_A_SHORT_RUN)),
                faults(dice));
    }

    /** The seeds with such a scenario, ascending. */
    static LongStream seeds(Predicate<Scenario> wanted) {
        return LongStream.iterate(0, seed -> seed + 1).filter(seed -> wanted.test(draw(new SeededRandom(seed))));
    }

    private static List<Fault> faults(SeededRandom dice) {
        List<Fault> faults = new ArrayList<>();
        int chance = dice.among(20, 40, 80);
        while (faults.size() < 2) {
            faults.clear();
            for (Fault fault : FAULTS) {
                if (dice.percent(fault == Fault.LONG_PARTITION ? 2 : fault == Fault.CRASH_LOOP ? 8 : chance)) {
                    faults.add(fault);
                }
            }
        }
        return List.copyOf(faults);
    }

    private static RoundPolicy policy(SeededRandom dice) {
        Duration first = Duration.ofMillis(dice.among(20, 100, 200));
        Duration cap = Duration.ofSeconds(dice.among(1, 2));
        TimeoutPolicy timeouts = switch (dice.below(12)) {
            case 0 -> TimeoutPolicy.fixed(Duration.ofMillis(300));
            case 1 -> TimeoutPolicy.linear(first, Duration.ofMillis(200), cap);
            case 2 -> TimeoutPolicy.backoff(first, 2, cap, 0.5);
            case 3 -> TimeoutPolicy.adaptive(first, cap);
            case 4 -> TimeoutPolicy.jacobson(4, first, cap);
            case 5 -> TimeoutPolicy.chen(10, first, cap);
            default -> TimeoutPolicy.backoff(first, 2, cap);
        };
        return RoundPolicy.of(timeouts).withClosing(dice.oneIn(6) ? Closing.ALL : Closing.ENOUGH);
    }

    Scenario storing(Class<?> type, int bytesOfFile) {
        return new Scenario(
                algorithm,
                n,
                groups,
                type,
                policy,
                mostInstances,
                intakeBytes,
                bytesOfFile,
                journals,
                firstStart,
                joining,
                upgrading,
                latency,
                syncNanos,
                steps,
                faults);
    }

    boolean isLong() {
        return steps > MOST_STEPS_OF_A_SHORT_RUN;
    }
}
