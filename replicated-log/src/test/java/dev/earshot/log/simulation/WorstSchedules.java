package dev.earshot.log.simulation;

import java.util.SplittableRandom;

/** Climbs towards the {@link Schedule} that comes closest to the bounds on latency and expiry. */
public final class WorstSchedules {
    /** A climb takes this many schedules, of which the first third are random. */
    private static final int CLIMB = 45;

    private WorstSchedules() {}

    /** {@code FIRST COUNT} runs the climbs with these seeds. The exit code is 1 after a violation. */
    public static void main(String[] arguments) {
        long first = Long.parseLong(arguments[0]);
        int exit = 0;
        for (long seed = first; seed < first + Long.parseLong(arguments[1]); seed++) {
            try {
                System.out.println("climb " + seed + " reaches " + Math.round(100 * climb(seed)) + " % of a bound");
            } catch (Violation violation) {
                System.out.println("climb " + seed + ": " + violation.getMessage());
                exit = 1;
            }
        }
        System.exit(exit);
    }

    /** Returns the largest share of a bound, or throws the first {@link Violation}. */
    static double climb(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Schedule worst = Schedule.CALM;
        double most = 0;
        for (int i = 0; i < CLIMB; i++) {
            Schedule next = 3 * i < CLIMB
                    ? Schedule.of(random.nextInt(1 << 30))
                    : worst.near(random).near(random);
            double share = new SlowRun(next, null).run();
            if (share >= most) {
                most = share;
                worst = next;
            }
        }
        return most;
    }
}
