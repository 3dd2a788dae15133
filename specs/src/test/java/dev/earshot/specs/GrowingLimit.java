package dev.earshot.specs;

import java.util.function.Predicate;

/** For tests in which a limit in real time must expire, but only after the work has begun. No fixed limit suits all machines. */
public final class GrowingLimit {
    private static final long MOST_MILLIS = 120_000;

    /** Work under a limit. */
    public interface Attempt<T> {
        T within(long millis) throws Exception;
    }

    private GrowingLimit() {}

    /** The first outcome whose work had begun in time. The limit starts at 50 ms, and grows fourfold. */
    public static <T> T until(Predicate<T> hadBegun, Attempt<T> attempt) throws Exception {
        T outcome = attempt.within(50);
        for (long millis = 200; !hadBegun.test(outcome); millis *= 4) {
            if (millis > MOST_MILLIS) {
                throw new AssertionError("the work never begins before its limit: " + outcome);
            }
            outcome = attempt.within(millis);
        }
        return outcome;
    }
}
