package dev.earshot.experiments.stall;

import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.stall.ScheduleOutcome.Kind;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * Climbs towards the schedule with the latest decision, and shrinks the worst one. Stalls lie where decisions are late,
 * and random schedules alone seldom meet them.
 *
 * @param trial runs a schedule, with the same fate each time
 * @param stop whether to end now, with what was found
 */
public record WorstScheduleSearch(
        FaultScheduleSpace schedules, Function<FaultSchedule, ScheduleOutcome> trial, BooleanSupplier stop) {
    /** A climb takes this many schedules. */
    private static final int CLIMB = 200;

    /** It starts from the worst of this many random ones. */
    private static final int RANDOM = 60;

    /**
     * The worst schedule of a search.
     *
     * @param tried how many schedules were run to their end
     * @param blocked in how many of them the algorithm itself blocked
     * @param skipped how many more were given up
     * @param origins of the results in the schedules that were tried
     */
    public record Found(
            FaultSchedule worst, ScheduleOutcome fate, int tried, int blocked, int skipped, ResultOrigins origins) {}

    /**
     * Tries so many schedules, or fewer if one stalls or is worse. It ends too when it has skipped as many.
     *
     * @param progress is told how many were tried
     */
    public Found run(long seed, int count, IntConsumer progress) {
        SplittableRandom random = new SplittableRandom(seed);
        FaultSchedule top = schedules.fresh(random);
        FaultSchedule worst = top;
        ScheduleOutcome topFate = ScheduleOutcome.of(Kind.SKIPPED);
        ScheduleOutcome worstFate = topFate;
        int tried = 0;
        int blocked = 0;
        int skipped = 0;
        ResultOrigins origins = ResultOrigins.NONE;
        while (Math.max(tried, skipped) < count
                && worstFate.kind().compareTo(Kind.STALLED) < 0
                && !stop.getAsBoolean()) {
            int place = (tried + skipped) % CLIMB;
            FaultSchedule next = place < RANDOM ? schedules.fresh(random) : neighbour(top, random);
            ScheduleOutcome fate = trial.apply(next);
            // from a schedule in which the algorithm blocks, the climb would find only more of them
            if (place == 0 || (fate.kind() == Kind.DECIDED && fate.compareTo(topFate) >= 0)) {
                top = next;
                topFate = fate.kind() == Kind.DECIDED ? fate : ScheduleOutcome.of(Kind.SKIPPED);
            }
            if (fate.compareTo(worstFate) > 0) {
                worst = next;
                worstFate = fate;
            }
            tried += fate.kind() == Kind.SKIPPED ? 0 : 1;
            skipped += fate.kind() == Kind.SKIPPED ? 1 : 0;
            blocked += fate.kind() == Kind.BLOCKED ? 1 : 0;
            origins = origins.plus(fate.origins());
            progress.accept(tried);
        }
        return shrunk(new Found(worst, worstFate, tried, blocked, skipped, origins));
    }

    private FaultSchedule neighbour(FaultSchedule from, SplittableRandom random) {
        FaultSchedule next = from;
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            next = schedules.near(next, random);
        }
        // a change may be impossible, and the same schedule should not count twice
        return next.equals(from) ? schedules.fresh(random) : next;
    }

    /** Goes on from the place of the last success, and ends when no simpler schedule is as bad. */
    private Found shrunk(Found found) {
        Found best = found;
        List<FaultSchedule> simpler = schedules.simpler(best.worst());
        int place = 0;
        for (int failures = 0; failures < simpler.size() && best.tried() > 0 && !stop.getAsBoolean(); ) {
            place %= simpler.size();
            ScheduleOutcome fate = trial.apply(simpler.get(place));
            if (fate.compareTo(best.fate()) >= 0) {
                best = new Found(
                        simpler.get(place), fate, found.tried(), found.blocked(), found.skipped(), found.origins());
                simpler = schedules.simpler(best.worst());
                failures = 0;
            } else {
                failures++;
                place++;
            }
        }
        return best;
    }
}
