package dev.earshot.verifier.explore;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.engine.parts.RoundScopedClaim;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.search.GoodPhaseSearch;
import dev.earshot.verifier.explore.search.Searches;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** What a search has not covered although it ended. No claim with a gap is said to hold. */
@NullMarked
final class ExplorationGaps {
    private ExplorationGaps() {}

    /** The gaps of all claims together, and then those of single ones. */
    static <P extends RoundProcess<?, ?>> List<String> all(Searches.Done<P> done) {
        List<String> gaps = new ArrayList<>(common(done));
        for (Claim<P> claim : done.plan().setup().claims()) {
            if (isBeyondBound(done, claim)) {
                gaps.add('"' + claim.name() + "\" was not checked: it applies only from round "
                        + firstRound(done, claim) + "; raise --rounds");
            }
        }
        for (GoodPhaseSearch.Found<P> found : done.goodPhases()) {
            if (found.threw()) {
                gaps.add("code throws in the good rounds of \"" + found.name() + "\"; raise --rounds to see where");
            }
        }
        return gaps;
    }

    /** Whether the search ended before any round that the claim is limited to. */
    static boolean isBeyondBound(Searches.Done<?> done, Claim<?> claim) {
        return done.search().bounded()
                && firstRound(done, claim) > done.search().bound();
    }

    /** Counted from 1; 0 for a claim about all states. */
    private static int firstRound(Searches.Done<?> done, Claim<?> claim) {
        RoundScopedClaim placed = RoundScopedClaim.of(claim);
        if (placed != null) {
            return placed.firstAsked();
        }
        return claim.after().stream()
                .mapToInt(round -> done.plan().setup().protocol().rounds().indexOf(round) + 1)
                .min()
                .orElse(claim.kind() == Claim.Kind.STEP ? 1 : 0);
    }

    /** Why the search, though it ended, may not cover all requested runs. */
    static List<String> common(Searches.Done<?> done) {
        List<String> limits = new ArrayList<>();
        if (done.search().bounded() && done.plan().setup().options().rounds().isEmpty()) {
            String why = done.search().whyCut().orElse(done.plan().kept().why().get(Refinement.What.ROUND_NUMBER));
            int rounds = done.search().bound();
            limits.add("only " + rounds + " rounds were checked, because " + why + "; set the bound with --rounds");
        }
        if (done.plan().setup().altersLeaves()) {
            limits.add("no counterexample, but maps and trees in messages were altered only in their leaves,"
                    + " and other shapes were not tried");
        }
        if (done.plan().setup().altersNumbers()) {
            limits.add("no counterexample, but messages hold numbers or other objects, and only a few altered"
                    + " values were tried");
        }
        int stuck = done.search().findings().stuckDepth();
        if (stuck != Findings.NEVER) {
            limits.add("no counterexample, but "
                    + done.plan().setup().assumptions().stream()
                            .map(it -> '"' + it.name() + '"')
                            .collect(Collectors.joining(" and "))
                    + (done.plan().setup().assumptions().size() == 1 ? " allows" : " together allow")
                    + " no heard-of sets in a state that is met after " + stuck + (stuck == 1 ? " round" : " rounds")
                    + ", so runs end there and later rounds are not checked;"
                    + " weaken the assumption so that it can always be met");
        }
        done.plan().doubt().ifPresent(why -> limits.add("no counterexample, but " + SearchSpace.DOUBTED + why));
        return limits;
    }
}
