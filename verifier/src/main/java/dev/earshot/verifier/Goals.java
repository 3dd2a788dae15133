package dev.earshot.verifier;

import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Says which safety claims are the goals of an algorithm, as opposed to those that may only serve their proof.
 *
 * <p>The goals are the properties, the steps that are no lemmas, and the invariants that {@code Consensus} offers, such
 * as validity. An invariant of the author's own may be meant as a goal too. So a command can use this set to choose
 * what it shows, and must still check the other claims.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class Goals {
    private Goals() {}

    /** The names of the goals, in the order stated. */
    public static Set<String> of(Spec<?> spec) {
        return spec.claims().stream()
                .filter(claim -> isGoal(spec, claim))
                .map(Claim::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static boolean isGoal(Spec<?> spec, Claim<?> claim) {
        return switch (claim.kind()) {
            case PROPERTY -> true;
            case STEP -> !spec.isLemma(claim.name());
            case INVARIANT -> ConsensusClaims.isOffered(claim);
            case REACHABLE -> false;
        };
    }
}
