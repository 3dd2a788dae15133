package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.RoundLayout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Numbers the points of a run at which a lemma may hold. The start of each round has its place in the phase. Larger
 * numbers are for the ends of the good rounds of which the author claims nothing.
 */
final class ProgramPoints {
    /** The end of a good round, which is counted from 0. */
    record Gap(String termination, int link) {}

    private final int rounds;
    private final RoundLayout places;
    private final List<Gap> gaps = new ArrayList<>();

    ProgramPoints(RoundSystem system) {
        this.rounds = system.rounds().size();
        this.places = system.places();
        for (GoodRoundChain chain : system.terminations()) {
            if (system.settled().stream()
                    .anyMatch(it ->
                            it.terminations().contains(chain) || it.goals().containsKey(chain))) {
                continue;
            }
            IntStream.range(0, chain.links().size() - 1)
                    .filter(i ->
                            chain.links().get(i).reached().at().get(0).formula().equals(Literal.TRUE))
                    .forEach(i -> gaps.add(new Gap(chain.name(), i)));
        }
    }

    /** The point before the good round with this index. */
    int before(String termination, int link) {
        int gap = gaps.indexOf(new Gap(termination, link - 1));
        return gap < 0 ? places.inPhases(link) : rounds + gap;
    }

    boolean isGap(int point) {
        return point >= rounds;
    }

    Gap gap(int point) {
        return gaps.get(point - rounds);
    }

    boolean hasGaps(String termination) {
        return gaps.stream().anyMatch(gap -> gap.termination().equals(termination));
    }
}
