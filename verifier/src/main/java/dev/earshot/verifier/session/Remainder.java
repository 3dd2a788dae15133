package dev.earshot.verifier.session;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.obligation.ComposedObligation;
import dev.earshot.verifier.obligation.ComposedObligations;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover.Patience;
import dev.earshot.verifier.smt.SmallGroups;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundSystem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the claims that can be proved without the failing invariants. It drops further invariants until the remaining
 * ones are inductive. No run breaks a claim that is proved from these, so no counterexample search is needed for it.
 *
 * @hidden
 */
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
            List<ProofObligation> obligations = new ArrayList<>(Obligations.of(fewer));
            if (obligations.stream()
                    .anyMatch(each -> each.isFoundation() && each.alternatives().size() != 1)) {
                return Set.of();
            }
            Map<ProofObligation, SmallGroups> small = session.screened(workers, obligations);
            composeRefuted(new ComposedObligations(fewer), obligations, small);
            gone = claims(obligations, each -> small.get(each).refuted().isPresent());
            if (gone.isEmpty()) {
                Map<ProofObligation, Outcome.Proved> proved = proved(obligations, small);
                gone = claims(obligations, each -> !proved.containsKey(each));
                if (gone.isEmpty()) {
                    proved.forEach((obligation, outcome) ->
                            session.remember(obligation.alternatives().get(0), outcome));
                    return claims(obligations, proved.keySet());
                }
            }
        }
        return Set.of();
    }

    /** Replaces each obligation that is false of its own round by its composed form, and searches that. */
    private void composeRefuted(
            ComposedObligations composed, List<ProofObligation> obligations, Map<ProofObligation, SmallGroups> small) {
        obligations.replaceAll(
                each -> small.containsKey(each) && small.get(each).refuted().isPresent()
                        ? composed.of(each).map(ComposedObligation::composed).orElse(each)
                        : each);
        small.putAll(session.screened(
                workers,
                obligations.stream().filter(each -> !small.containsKey(each)).toList()));
    }

    /** Whether the session has a proof of the sequent from an earlier call of {@link #claims}. */
    public boolean hasProved(Sequent sequent) {
        return session.remembered(sequent).isPresent();
    }

    /** The claims that every other rests on and of which some obligation is as told. */
    private static Set<String> claims(List<ProofObligation> obligations, Predicate<ProofObligation> fails) {
        return obligations.stream()
                .filter(each -> each.isFoundation() && fails.test(each))
                .map(ProofObligation::claim)
                .collect(Collectors.toSet());
    }

    private Map<ProofObligation, Outcome.Proved> proved(
            List<ProofObligation> obligations, Map<ProofObligation, SmallGroups> small) {
        List<ProofObligation> open = obligations.stream()
                .filter(each ->
                        small.containsKey(each) && small.get(each).refuted().isEmpty())
                .toList();
        List<Outcome> outcomes = workers.all(
                open,
                each -> "without what fails: " + each.name(),
                each -> session.prove(small.get(each), Patience.LITTLE));
        Map<ProofObligation, Outcome.Proved> proved = new LinkedHashMap<>();
        for (int i = 0; i < open.size(); i++) {
            if (outcomes.get(i) instanceof Outcome.Proved outcome) {
                proved.put(open.get(i), outcome);
            }
        }
        return proved;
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
