package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Term;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Termination as a chain of good rounds, the first of them the first of a phase.
 *
 * @param start what restricts the states in which the chain starts, if anything
 * @param links at least one; link i is about round {@code i mod k} of the phase, k being the rounds of a phase, in the
 *     phase {@code i / k} after the first
 */
@NullMarked
public record GoodRoundChain(String name, CodePlace where, Optional<GuidedClaim> start, List<Link> links) {
    /**
     * One good round.
     *
     * @param conditions what the heard-of sets satisfy, besides the assumptions; of kind CONDITION
     * @param reached what holds at the end of the round, stated at the start of the next; of kind REACHED
     */
    public record Link(List<GuidedClaim> conditions, GuidedClaim reached) {
        /** Copies the list. */
        public Link {
            conditions = List.copyOf(conditions);
        }
    }

    /** Copies the list. */
    public GoodRoundChain {
        links = List.copyOf(links);
    }

    GoodRoundChain map(UnaryOperator<Term> change) {
        return new GoodRoundChain(
                name,
                where,
                start.map(claim -> claim.map(change)),
                links.stream()
                        .map(link -> new Link(
                                link.conditions().stream()
                                        .map(claim -> claim.map(change))
                                        .toList(),
                                link.reached().map(change)))
                        .toList());
    }
}
