package dev.earshot.verifier.explore.search;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.SearchSpace;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What one group shows of a termination if its good rounds go on after any prefix. The budget of the options holds for
 * each of the searches.
 *
 * @param hasEveryState whether the prefixes that were searched lead to all reachable states
 * @param repetitions empty if it was not asked
 * @param stable empty if a run blocks already, or good rounds suffice that need one coordinator at most
 * @param stopped why the searches have ended before they had a result, if so
 */
@NullMarked
public record GoodRoundSearches(
        boolean hasEveryState,
        Optional<Repetitions> repetitions,
        Optional<StableRuns> stable,
        Optional<String> stopped) {
    /**
     * Searches the group of the options.
     *
     * @param neverSuffice whether another group has shown that no number of repetitions suffices
     * @param blocks whether another group has a run that blocks
     * @throws IllegalArgumentException if the protocol has no such termination, or the options break a constraint
     */
    public static <P extends RoundProcess<?, ?>> GoodRoundSearches of(
            Protocol<P> protocol,
            ExplorationOptions options,
            String termination,
            boolean neverSuffice,
            boolean blocks) {
        Setup<P> setup = setup(protocol, options, termination);
        GoodPhases<P> phases = setup.terminations().get(0).once();
        int stated = setup.terminations().get(0).timesStated().orElse(1);
        return new Searches<>(setup, Searches.facts(setup), true)
                .toleratingCounters()
                .walkedTowards(
                        phases,
                        plan -> plan.doubt().isPresent()
                                ? stoppedFor(SearchSpace.DOUBTED + plan.doubt().get())
                                : of(new Prefixes<>(plan, phases), stated, neverSuffice, blocks),
                        GoodRoundSearches::stoppedFor);
    }

    /** An executed run against the termination as it is stated, if one is found in the group of the options. */
    public static <P extends RoundProcess<?, ?>> Optional<Trace> refutation(
            Protocol<P> protocol, ExplorationOptions options, String termination) {
        Setup<P> setup = setup(protocol, options, termination);
        GoodPhases<P> phases = setup.terminations().get(0);
        return new Searches<>(setup, Searches.facts(setup), true)
                .toleratingCounters()
                .walkedTowards(
                        phases,
                        plan -> new GoodRoundFilter<>(new Prefixes<>(plan, phases)).againstStated(),
                        why -> Optional.empty());
    }

    private static <P extends RoundProcess<?, ?>> Setup<P> setup(
            Protocol<P> protocol, ExplorationOptions options, String termination) {
        Setup<P> setup = Setup.of(protocol, options.withClaims(termination));
        if (setup.terminations().isEmpty()) {
            throw new IllegalArgumentException("\"" + termination + "\" is not a termination claim");
        }
        return setup;
    }

    private static <P extends RoundProcess<?, ?>> GoodRoundSearches of(
            Prefixes<P> prefixes, int stated, boolean neverSuffice, boolean blocks) {
        Optional<Repetitions> repetitions =
                neverSuffice ? Optional.empty() : Optional.of(new RepetitionSearch<>(prefixes, stated).run());
        boolean suffice = repetitions.orElse(null) instanceof Repetitions.Enough enough
                && !mayNeedSeveralTurns(prefixes, enough.times());
        Optional<StableRuns> stable =
                suffice || blocks ? Optional.empty() : Optional.of(new StableNetworkSearch<>(prefixes, 1).run());
        return new GoodRoundSearches(prefixes.areAll(), repetitions, stable, Optional.empty());
    }

    /** Several good phases may need as many live coordinators in a row, which one crash can rule out for ever. */
    private static boolean mayNeedSeveralTurns(Prefixes<?> prefixes, int times) {
        SearchSpace<?> plan = prefixes.plan;
        return (times > 1 || prefixes.phases.links().size() > plan.rounds().perPhase())
                && (plan.kept().coordinator() || plan.kept().roundNumber());
    }

    private static GoodRoundSearches stoppedFor(String why) {
        return new GoodRoundSearches(false, Optional.empty(), Optional.empty(), Optional.of(why));
    }
}
