package dev.earshot.verifier.explore;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.question.Goal;
import dev.earshot.verifier.explore.question.UnreachabilitySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Restates the goal of a continuation as a claim, so that a run which breaks the claim reaches the goal.
 *
 * @param protocol has that claim
 * @param violations the names under which it breaks; a termination has one for each good round
 * @param reaches whether the claim is the negation of the goal, and none of the user's
 */
@NullMarked
record GoalAsClaim<P extends RoundProcess<?, ?>>(
        Protocol<P> protocol, String claim, List<String> violations, boolean reaches) {
    private static final String ALL_DECIDE = "(all decide)";

    /** @throws IllegalArgumentException if the protocol has no such claim */
    static <P extends RoundProcess<?, ?>> GoalAsClaim<P> of(Protocol<P> protocol, Goal goal) {
        Spec<P> spec = protocol.spec();
        if (!(goal instanceof Goal.Break broken)) {
            UnreachabilitySpec<P> never = goal instanceof Goal.Reach reach
                    ? UnreachabilitySpec.of(spec, reach.claim())
                    : new UnreachabilitySpec<>(spec, ALL_DECIDE, Consensus.allDecided());
            return new GoalAsClaim<>(protocol.withClaims(never), never.name(), List.of(never.name()), true);
        }
        List<String> names = new ArrayList<>();
        spec.claims().stream()
                .filter(claim -> claim.kind() != Claim.Kind.REACHABLE)
                .forEach(claim -> names.add(claim.name()));
        for (GoodPhases<P> phases : spec.terminations()) {
            if (phases.name().equals(broken.claim())) {
                return new GoalAsClaim<>(
                        protocol,
                        phases.name(),
                        phases.links().stream().map(phases::nameOf).toList(),
                        false);
            }
            names.add(phases.name());
        }
        names.add(Violation.DEFINEDNESS);
        if (!names.contains(broken.claim())) {
            throw new IllegalArgumentException("there is no claim \"" + broken.claim() + "\" to break; there is "
                    + names.stream().map(it -> '"' + it + '"').collect(Collectors.joining(", ")));
        }
        return new GoalAsClaim<>(protocol, broken.claim(), List.of(broken.claim()), false);
    }

    boolean isTermination() {
        return !violations.contains(claim);
    }

    /** The schedule executed up to where it breaks the claim, if it does. */
    Optional<Trace> brokenBy(Schedule schedule) {
        return violations.stream()
                .map(name -> Trace.execute(protocol, schedule, name))
                .filter(trace -> trace.violation()
                        .filter(violation -> violations.contains(violation.claim()))
                        .isPresent())
                .findFirst();
    }
}
