package dev.earshot.runtime.member;

import dev.earshot.specs.RoundProcess;
import java.util.Objects;

/**
 * The limits and the environment of a member.
 *
 * @param mostLive the number of live instances at which lingering ones leave, oldest first
 * @param archived the number of past results that are kept for latecomers
 * @param noticeNanos the longest time from a result to the notice that the process is done
 * @param seed of all coin tosses
 * @param journal keeps its state
 * @param joining which instances it joins when it hears of them
 * @param alone whether nobody sees the whole group. Then instances may start in any order, and it tells those who speak
 *     of an instance that is over here. Otherwise each start uses up the numbers below it.
 * @param <P> the process
 * @deprecated use {@link MemberMachine#builder}
 */
@Deprecated(since = "0.2.0")
public record MemberSettings<P extends RoundProcess<?, ?>>(
        int mostLive,
        int archived,
        long noticeNanos,
        long seed,
        Journal<? super P> journal,
        Joining<P> joining,
        boolean alone) {
    /** A millisecond. */
    public static final long SOON = 1_000_000;

    /** Rejects nulls. */
    public MemberSettings {
        Objects.requireNonNull(journal, "journal");
        Objects.requireNonNull(joining, "joining");
    }

    /** Settings for a member that is not alone: no journal, and notices after {@link #SOON}. */
    public static <P extends RoundProcess<?, ?>> MemberSettings<P> of(int mostLive, int archived, long seed) {
        return new MemberSettings<>(mostLive, archived, SOON, seed, Journal.none(), Joining.whenTold(), false);
    }
}
