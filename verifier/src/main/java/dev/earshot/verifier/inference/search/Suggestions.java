package dev.earshot.verifier.inference.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.SmallGroups;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** A short search for the invariants that a verification lacks, for its report. */
public final class Suggestions {
    /** The usual budget, in units of effort: about that of a verification that succeeds. */
    public static final long EFFORT = 16_000_000;

    private Suggestions() {}

    /**
     * Statements to paste into {@code specify}. With them no obligation has a counterexample in the three smallest
     * groups, and their own obligations and the open ones were proved for all n. Otherwise, or if the budget does not
     * suffice, there are none. Overflow is not looked at.
     *
     * @param instances the protocol with the parameters that are allowed among so many processes
     * @param open the names of the obligations that have a counterexample to induction
     * @param effort the budget; the last question to the solver may exceed it
     */
    public static <P extends RoundProcess<?, ?>> List<String> statements(
            Protocol<P> protocol,
            IntFunction<List<Protocol<P>>> instances,
            Session session,
            Prover prover,
            Set<String> open,
            long effort) {
        Budget budget = new Budget(effort);
        TransitionSystem system = session.system();
        List<Integer> groups = session.groups().allowed();
        try {
            List<Candidate> candidates = Templates.of(protocol, system);
            budget.spend(candidates.size() * Budget.CANDIDATE);
            Examples examples = new Examples(protocol, instances, system, groups, Examples.FEW, budget);
            if (examples.isRefuted()) {
                return List.of();
            }
            InductionCheck induction = new InductionCheck(system, prover, groups, budget);
            induction.ignore(
                    each -> each.kind() == Obligation.Kind.IN_RANGE || each.kind() == Obligation.Kind.POSSIBLE);
            List<Candidate> chosen = new Strengthening(
                            session, induction, examples, candidates, (done, total, task) -> {}, budget)
                    .forAllClaims();
            return !chosen.isEmpty() && areProved(session, prover, chosen, open, budget)
                    ? Statements.of(protocol, system.stated(), chosen)
                    : List.of();
        } catch (Budget.Spent e) {
            return List.of();
        }
    }

    private static boolean areProved(
            Session session, Prover prover, List<Candidate> chosen, Set<String> open, Budget budget) {
        Set<String> names = chosen.stream().map(each -> each.formula.java()).collect(Collectors.toSet());
        for (Obligation obligation : Obligations.of(
                session.system().with(chosen.stream().map(Candidate::stated).toList()))) {
            boolean isAsked = names.contains(obligation.claim()) || open.contains(obligation.name());
            if (isAsked && obligation.alternatives().size() == 1 && obligation.kind() != Obligation.Kind.IN_RANGE) {
                SmallGroups small = prover.searched(
                                obligation.alternatives(), session.groups().least())
                        .get(0);
                Outcome outcome = prover.prove(small, Prover.Patience.LITTLE);
                if (!(outcome instanceof Outcome.Proved)) {
                    return false;
                }
                budget.spend(outcome.effort());
            }
        }
        return true;
    }
}
