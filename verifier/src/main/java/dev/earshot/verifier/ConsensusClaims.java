package dev.earshot.verifier;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Recognises the claims that a specification has from {@link Consensus}, by the classes of their predicates.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ConsensusClaims {
    private static final String LEMMA = "values are inputs";

    private ConsensusClaims() {}

    /** The names of all of them. */
    static Set<String> all(Spec<?> spec) {
        return spec.claims().stream()
                .filter(claim -> predicate(claim).getClass().getNestHost() == Consensus.class)
                .map(Claim::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The names of those that {@link Consensus#claim} adds only for the proof of the others. */
    public static Set<String> lemmas(Spec<?> spec) {
        return all(spec).contains(LEMMA) ? Set.of(LEMMA) : Set.of();
    }

    /** Whether the claim of this name is {@link Consensus#allDecided}, as the goal of a good round. */
    public static <P> boolean isGoalOfAllDeciding(Spec<P> spec, String name) {
        Class<?> allDecided = Consensus.allDecided().getClass();
        return spec.terminations().stream()
                .anyMatch(phases -> phases.links().stream()
                        .anyMatch(link -> phases.nameOf(link).equals(name) && allDecided.isInstance(link.claim())));
    }

    private static Object predicate(Claim<?> claim) {
        return claim instanceof Claim.OfState<?> state ? state.claim() : ((Claim.OfPair<?>) claim).claim();
    }
}
