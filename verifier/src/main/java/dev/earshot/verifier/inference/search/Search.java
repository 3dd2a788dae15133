package dev.earshot.verifier.inference.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Prover;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/** The whole search for the invariants that a protocol lacks. Its result is not trusted. */
public final class Search {
    /** A search ends after so many counterexamples to induction. */
    public static final int COUNTEREXAMPLES = 2_000;

    /**
     * What was found.
     *
     * @param statements Java for the body of {@code specify(Spec spec)}, one invariant each
     * @param candidates how many formulas the templates gave
     * @param states how many states of executed runs these were tried on
     * @param counterexamples how many counterexamples to induction chose among them
     */
    public record Found(List<String> statements, int candidates, int states, int counterexamples) {}

    private Search() {}

    /**
     * Invariants that carry as many claims as any can; none if a sampled run breaks a claim.
     *
     * @param instances the protocol with the parameters that are allowed among so many processes
     * @param reserved names that the statements must not have, besides those that the system states
     */
    public static <P extends RoundProcess<?, ?>> Found run(
            Protocol<P> protocol,
            IntFunction<List<Protocol<P>>> instances,
            Session session,
            Prover prover,
            Set<String> reserved,
            Workers workers,
            Workers.Told progress) {
        Budget unlimited = new Budget(Long.MAX_VALUE);
        List<Integer> groups = session.groups().allowed();
        Examples examples = new Examples(protocol, instances, session.system(), groups, Examples.MANY, unlimited);
        if (examples.isRefuted()) {
            return new Found(List.of(), 0, examples.size(), 0);
        }
        List<Candidate> candidates = Templates.of(protocol, session.system());
        InductionCheck induction = new InductionCheck(session.system(), prover, groups, unlimited);
        Strengthening search = new Strengthening(session, induction, examples, candidates, progress, unlimited);
        Set<String> taken = new HashSet<>(session.system().stated());
        taken.addAll(reserved);
        List<String> statements = Statements.of(protocol, taken, search.run(workers));
        return new Found(statements, candidates.size(), examples.size(), search.counterexamples());
    }
}
