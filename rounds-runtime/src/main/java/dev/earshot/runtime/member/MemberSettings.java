package dev.earshot.runtime.member;

import dev.earshot.specs.RoundProcess;
import java.util.Objects;

/**
 * How a member keeps house.
 *
 * @param mostLive when so many instances are live, those that are done and linger leave, oldest first
 * @param archived the results of so many instances that are over are kept for those that come too late
 * @param noticeNanos at most so long after its result the others are told that it is done, unless the instance is over by then
 * @param seed of all coin tosses
 * @param journal what it does not forget
 * @param joining which instances it joins when it hears of them
 * @param alone whether nobody sees the whole group. Then instances may start in any order, and it tells those who speak of an instance
 *     that is over here. Otherwise each start uses up the numbers below it.
 * @param <P> the process
 */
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

    /** Checks that both are there. */
    public MemberSettings {
        Objects.requireNonNull(journal, "journal");
        Objects.requireNonNull(joining, "joining");
    }

    /** Without a journal, telling the others soon, in a group that somebody sees. */
    public static <P extends RoundProcess<?, ?>> MemberSettings<P> of(int mostLive, int archived, long seed) {
        return new MemberSettings<>(mostLive, archived, SOON, seed, Journal.none(), Joining.whenTold(), false);
    }
}
