package dev.earshot.verifier;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.ToldResults;
import java.util.List;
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
    /** That of "values are inputs". All lambdas of one expression have one class. */
    private static final Class<?> LEMMA = classOfLemma();

    private ConsensusClaims() {}

    private static Class<?> classOfLemma() {
        Spec<RoundProcess<?, ?>> spec = new Spec<>(List.of());
        Consensus.claim(spec, p -> 0);
        return predicate(spec.claims().get(0)).getClass();
    }

    /** Whether it is one that an author can ask {@link Consensus} for, such as validity. */
    static boolean isOffered(Claim<?> claim) {
        Class<?> type = predicate(claim).getClass();
        return type.getNestHost() == Consensus.class && type != LEMMA;
    }

    /** The names of those that {@link Consensus#claim} adds only for the proof of the others. */
    public static Set<String> lemmas(Spec<?> spec) {
        return spec.claims().stream()
                .filter(claim -> LEMMA.isInstance(predicate(claim)))
                .map(Claim::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the claim of this name is {@link Consensus#allDecided}, as the goal of a good round. */
    public static <P> boolean isGoalOfAllDeciding(Spec<P> spec, String name) {
        Class<?> allDecided = Consensus.allDecided().getClass();
        return spec.terminations().stream()
                .anyMatch(phases -> phases.links().stream()
                        .anyMatch(link -> phases.nameOf(link).equals(name) && allDecided.isInstance(link.claim())));
    }

    /** All results are one output, so these two claims hold of told results if they hold of computed ones. */
    public static boolean justifiesTelling(Claim<?> claim) {
        return isAgreement(claim) || isIrrevocability(claim);
    }

    /** Whether it is {@link Consensus#agreement}. */
    public static boolean isAgreement(Claim<?> claim) {
        return Consensus.agreement().getClass().isInstance(ToldResults.code(claim));
    }

    /** Whether it is {@link Consensus#irrevocability}. */
    public static boolean isIrrevocability(Claim<?> claim) {
        return Consensus.irrevocability().getClass().isInstance(ToldResults.code(claim));
    }

    private static Object predicate(Claim<?> claim) {
        return claim instanceof Claim.OfState<?> state ? state.claim() : ((Claim.OfPair<?>) claim).claim();
    }
}
