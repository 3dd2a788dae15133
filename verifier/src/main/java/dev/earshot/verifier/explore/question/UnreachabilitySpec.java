package dev.earshot.verifier.explore.question;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.api.Internal;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A specification with an algorithm's assumptions and a single claim: that some condition is never true. A
 * counterexample to that claim reaches the condition.
 *
 * @param name that of the claim
 * @hidden
 */
@Internal
@NullMarked
public record UnreachabilitySpec<P extends RoundProcess<?, ?>>(Spec<P> stated, String name, StateClaim<P> target)
        implements Specification<P> {
    /**
     * The opposite of a reachability claim, under its name.
     *
     * @throws IllegalArgumentException if there is no such claim
     */
    public static <P extends RoundProcess<?, ?>> UnreachabilitySpec<P> of(Spec<P> stated, String name) {
        for (Claim<P> claim : stated.claims()) {
            if (claim instanceof Claim.OfState<P> state
                    && claim.kind() == Claim.Kind.REACHABLE
                    && claim.name().equals(name)) {
                return new UnreachabilitySpec<>(stated, name, state.claim());
            }
        }
        throw new IllegalArgumentException("there is no reachability claim \"" + name + "\"; there is "
                + stated.claims().stream()
                        .filter(claim -> claim.kind() == Claim.Kind.REACHABLE)
                        .map(claim -> '"' + claim.name() + '"')
                        .reduce((a, b) -> a + ", " + b)
                        .orElse("none"));
    }

    @Override
    public void specify(Spec<P> spec) {
        Set<String> claimed = new HashSet<>();
        stated.claims().forEach(it -> claimed.add(it.name()));
        stated.terminations().forEach(it -> claimed.add(it.name()));
        stated.enforced().ifPresent(it -> claimed.add(it.name()));
        spec.include(stated, it -> !claimed.contains(it));
        StateClaim<P> reached = target;
        spec.property(name, g -> !reached.holds(g));
    }
}
