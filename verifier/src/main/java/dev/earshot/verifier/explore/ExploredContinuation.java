package dev.earshot.verifier.explore;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.Searches;
import dev.earshot.verifier.explore.state.SearchSpace;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What the breadth-first search from the end of a run shows.
 *
 * @param runs shortest continuations that differ in their last coordinators; one of them should meet the goal
 * @param impossible so many rounds do not suffice; {@link #EVER} if no number does
 * @param cut why nothing is known of the runs that are one round longer, unless that is beyond the bound on rounds
 */
@NullMarked
record ExploredContinuation(List<Schedule> runs, int impossible, long states, Optional<String> cut) {
    static final int EVER = Integer.MAX_VALUE;
    /** Among more processes, the heard-of sets of a single one exceed any usual budget. */
    static final int LARGEST_N = 20;

    static ExploredContinuation skipped(String why) {
        return new ExploredContinuation(List.of(), 0, 0, Optional.of(why));
    }

    /** @param setup has an origin, and at most the claim that is to be broken; without one, code is to throw */
    static <P extends RoundProcess<?, ?>> ExploredContinuation of(Setup<P> setup) {
        Schedule root = setup.origin().orElseThrow();
        if (root.start().orElseThrow().round() > ContinuationStart.LAST_CHOSEN) {
            return skipped("runs of more than " + ContinuationStart.LAST_CHOSEN + " rounds are only sampled");
        }
        if (!setup.everyChoice() && !root.takesTurns()) {
            return skipped("the search needs coordinators that take turns, and those of the run do not");
        }
        Searches<P> searches = new Searches<>(setup);
        Searches.Done<P> done = searches.run();
        long states = done.search().size();
        int claim = setup.claims().size() - 1;
        int depth =
                claim < 0 ? done.findings().undefinedDepth() : done.findings().depth(claim);
        Optional<String> doubt = setup.altersLeaves() || setup.altersNumbers()
                ? Optional.of("not every altered message can be tried")
                : done.plan().doubt().map(why -> SearchSpace.DOUBTED + why);
        if (depth != Findings.NEVER) {
            return new ExploredContinuation(
                    new Refutations<>(searches, done).schedules(claim, depth),
                    doubt.isPresent() ? 0 : depth - 1,
                    states,
                    Optional.of("a run with " + depth
                            + " more rounds was seen, but the budget did not suffice to build it"));
        }
        if (doubt.isPresent()) {
            return new ExploredContinuation(List.of(), 0, states, doubt);
        }
        boolean ended = done.stopped().isEmpty() && !done.search().bounded();
        return new ExploredContinuation(
                List.of(), ended ? EVER : Math.max(0, done.search().rounds()), states, done.stopped());
    }
}
