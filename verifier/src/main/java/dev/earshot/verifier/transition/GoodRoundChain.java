package dev.earshot.verifier.transition;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.formula.Term;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Termination as a chain of good rounds. {@link GoodRounds} is its released view, and describes the components.
 *
 * @hidden
 */
@Internal
@NullMarked
public record GoodRoundChain(String name, CodePlace where, Optional<GuidedClaim> start, List<Link> links) {
    /** One good round. */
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

    static GoodRoundChain of(GoodRounds view) {
        return new GoodRoundChain(
                view.name(),
                view.where(),
                view.start().map(GuidedClaim::of),
                view.links().stream()
                        .map(it -> new Link(GuidedClaim.models(it.conditions()), GuidedClaim.of(it.reached())))
                        .toList());
    }

    GoodRounds view() {
        return new GoodRounds(
                name,
                where,
                start.map(GuidedClaim::view),
                links.stream()
                        .map(it -> new GoodRounds.Link(
                                GuidedClaim.views(it.conditions()), it.reached().view()))
                        .toList());
    }
}
