package dev.earshot.runtime.policy;

/**
 * The timeouts of one process as they are now. Not thread-safe. Methods that are called per round or per message do not
 * allocate.
 *
 * <p>The runtime asks only about rounds that happen, so it does not know the cap of a user's policy. On a slow network a new
 * instance therefore starts with at most the longest timeout given so far, unless flow control raises it. The promise of
 * progress holds for the timeout that the policy gives after many have expired.
 */
public interface Timeouts {
    /**
     * How long the round is to stay open.
     *
     * @param kind the place of the round in its phase, counted from 0
     * @param expired how many timers have run out in this instance so far
     */
    long nanos(int kind, int expired);

    /**
     * How long this round is to stay open, where that depends on how far the instance is.
     *
     * @param round the number of the round, counted from 0 through all phases. Opening rounds count as the first places
     *     of a phase, whose numbers later phases skip, so {@code round / roundsPerPhase} is always the phase
     */
    default long inRound(int round, int kind, int expired) {
        return nanos(kind, expired);
    }

    /**
     * How long such a round had to stay open: until the algorithm had heard enough or the others moved on, or, if it
     * had closed before, until a late message of that round came.
     */
    default void observed(int kind, long nanos) {}

    /**
     * A message of such a round came from another process this long after the round had begun here. Called for the
     * first message of each sender and round. Not called if it arrived before the round began, more than three rounds
     * late, or after a message from a later round of its sender.
     *
     * @param nanos {@code nanos >= 0}
     */
    default void heard(int kind, int from, long nanos) {}

    /** The timer of such a round ran out. */
    default void ranOut(int kind) {}
}
