package dev.earshot.verifier.explore.search;

import org.jspecify.annotations.NullMarked;

/**
 * From how many states on a search is large. A small search is over before anything could pay for its start.
 *
 * @param abstracted from so many states on, it tries to forget fields and who has decided
 * @param sampled from so many states on, it samples the trial of timestamps
 * @param trialSuccessors the random runs of that trial end after so many successors
 * @param successors a search that would not end is bounded after so many successors, or as much other work
 */
@NullMarked
public record SearchScale(long abstracted, long sampled, long trialSuccessors, long successors) {
    /** What explorations use. */
    public static final SearchScale USUAL = new SearchScale(2_000, 1_000, 10_000, 4_000_000);

    /** Every reduction from the first round on, and every cross-check on every state: what the tests run. */
    public static final SearchScale THOROUGH = new SearchScale(0, Long.MAX_VALUE, Long.MAX_VALUE, USUAL.successors);
}
