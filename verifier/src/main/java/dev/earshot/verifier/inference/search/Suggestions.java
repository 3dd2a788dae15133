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
import java.util.HashSet;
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
     * Invariants whose own obligations were proved for all n.
     *
     * @param statements to paste into {@code specify}
     * @param closed the names of the open obligations that were proved with them
     */
    public record Found(List<String> statements, Set<String> closed) {
        /** No invariants. */
        public static final Found NONE = new Found(List.of(), Set.of());
    }

    /**
     * Invariants with which no obligation has a counterexample in the three smallest groups. There are none unless they
     * give a proof of an open obligation within the budget. Overflow is not looked at.
     *
     * @param instances the protocol with the parameters that are allowed among so many processes
     * @param open the names of the obligations that have a counterexample to induction
     * @param effort the budget; the last question to the solver may exceed it
     */
    public static <P extends RoundProcess<?, ?>> Found of(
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
                return Found.NONE;
            }
            InductionCheck induction = new InductionCheck(system, prover, groups, budget);
            induction.ignore(
                    each -> each.kind() == Obligation.Kind.IN_RANGE || each.kind() == Obligation.Kind.POSSIBLE);
            List<Candidate> chosen = new Strengthening(
                            session, induction, examples, candidates, (done, total, task) -> {}, budget)
                    .forAllClaims();
            Set<String> closed = chosen.isEmpty() ? Set.of() : closed(session, prover, chosen, open, budget);
            return closed.isEmpty() ? Found.NONE : new Found(Statements.of(protocol, system.stated(), chosen), closed);
        } catch (Budget.Spent e) {
            return Found.NONE;
        }
    }

    /** The open obligations that are proved with the invariants; none unless these are proved themselves. */
    private static Set<String> closed(
            Session session, Prover prover, List<Candidate> chosen, Set<String> open, Budget budget) {
        Set<String> closed = new HashSet<>();
        Set<String> names = chosen.stream().map(each -> each.formula.java()).collect(Collectors.toSet());
        for (Obligation obligation : Obligations.of(
                session.system().with(chosen.stream().map(Candidate::stated).toList()))) {
            boolean isAsked = names.contains(obligation.claim()) || open.contains(obligation.name());
            if (isAsked && obligation.alternatives().size() == 1 && obligation.kind() != Obligation.Kind.IN_RANGE) {
                SmallGroups small = prover.searched(
                                obligation.alternatives(), session.groups().least())
                        .get(0);
                Outcome outcome = prover.prove(small, Prover.Patience.LITTLE);
                if (outcome instanceof Outcome.Proved) {
                    closed.add(obligation.name());
                } else if (names.contains(obligation.claim())) {
                    return Set.of();
                }
                budget.spend(outcome.effort());
            }
        }
        closed.retainAll(open);
        return closed;
    }
}
