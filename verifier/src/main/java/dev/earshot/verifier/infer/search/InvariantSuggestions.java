package dev.earshot.verifier.infer.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Prover;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/** A short search for the invariants that a verification lacks, for its report. */
public final class InvariantSuggestions {
    /** The usual budget, in units of effort: about that of a verification that succeeds. */
    public static final long EFFORT = 16_000_000;

    private InvariantSuggestions() {}

    /**
     * Invariants whose own obligations were proved for all n.
     *
     * @param statements to paste into {@code specify}
     * @param closed the names of the open obligations that were proved with them
     */
    public record ProvedSuggestions(List<String> statements, Set<String> closed) {
        /** No invariants. */
        public static final ProvedSuggestions NONE = new ProvedSuggestions(List.of(), Set.of());
    }

    /**
     * Invariants with which no obligation has a counterexample in the three smallest groups. There are none unless they
     * give a proof of an open obligation within the budget. Overflow is not looked at.
     *
     * @param instances the protocol with the parameters that are allowed among so many processes
     * @param open the names of the obligations that have a counterexample to induction
     * @param effort the budget; the last question to the solver may exceed it
     */
    public static <P extends RoundProcess<?, ?>> ProvedSuggestions of(
            Protocol<P> protocol,
            IntFunction<List<Protocol<P>>> instances,
            Session session,
            Prover prover,
            Set<String> open,
            long effort) {
        InvariantSearch.InferenceResult found =
                InvariantSearch.run(protocol, instances, session, prover, Set.of(), effort, (done, total, task) -> {});
        Set<String> closed = new HashSet<>(found.closed());
        closed.retainAll(open);
        return closed.isEmpty() ? ProvedSuggestions.NONE : new ProvedSuggestions(found.statements(), closed);
    }
}
