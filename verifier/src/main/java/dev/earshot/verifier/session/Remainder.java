package dev.earshot.verifier.session;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.obligation.ComposedObligations;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundSystem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the claims that can be proved without the failing invariants. It drops further invariants until the remaining
 * ones are inductive. No run breaks a claim that is proved from these, so no counterexample search is needed for it.
 * Its proofs get a short attempt, and no bounded check.
 *
 * @deprecated a verification leaves out false invariants itself, and cross-checks the proofs of the rest
 * @hidden
 */
@Deprecated(since = "0.8.0")
@Internal
public final class Remainder {
    private final Session session;
    private final Workers workers;

    /** Asks the session, on these threads. */
    public Remainder(Session session, Workers workers) {
        this.session = session;
        this.workers = workers;
    }

    /**
     * The names of the claims that are proved all the same.
     *
     * @param failing the names of the invariants that do not hold, or are not inductive
     */
    public Set<String> claims(Set<String> failing) {
        Set<String> left = session.model().claims().stream()
                .filter(GuidedClaim::isInvariant)
                .map(GuidedClaim::name)
                .collect(Collectors.toSet());
        Set<String> gone = failing;
        while (left.removeAll(gone)) {
            RoundSystem fewer = session.model().withInvariants(left);
            List<ProofObligation> obligations = Obligations.of(fewer);
            if (obligations.stream()
                    .anyMatch(each -> each.isFoundation() && each.alternatives().size() != 1)) {
                return Set.of();
            }
            Set<ProofObligation> proved = proved(obligations, new ComposedObligations(fewer));
            gone = claims(obligations, each -> !proved.contains(each));
            if (gone.isEmpty()) {
                return claims(obligations, proved);
            }
        }
        return Set.of();
    }

    /** The claims that every other rests on and of which some obligation is as told. */
    private static Set<String> claims(List<ProofObligation> obligations, Predicate<ProofObligation> fails) {
        return obligations.stream()
                .filter(each -> each.isFoundation() && fails.test(each))
                .map(ProofObligation::claim)
                .collect(Collectors.toSet());
    }

    private Set<ProofObligation> proved(List<ProofObligation> obligations, ComposedObligations composed) {
        return workers
                .all(
                        obligations,
                        each -> "without what fails: " + each.name(),
                        each -> Optional.of(each).filter(it -> isProved(it, composed)))
                .stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    private boolean isProved(ProofObligation obligation, ComposedObligations composed) {
        return obligation.alternatives().size() == 1
                && (session.provesShortly(obligation.alternatives().get(0))
                        || composed.of(obligation)
                                .filter(it -> session.provesShortly(it.sequent()))
                                .isPresent());
    }

    /** The claims of which all obligations are proved. */
    private static Set<String> claims(List<ProofObligation> obligations, Set<ProofObligation> proved) {
        Set<String> claims = obligations.stream().map(ProofObligation::claim).collect(Collectors.toSet());
        obligations.stream()
                .filter(each -> !proved.contains(each))
                .map(ProofObligation::claim)
                .forEach(claims::remove);
        return claims;
    }
}
