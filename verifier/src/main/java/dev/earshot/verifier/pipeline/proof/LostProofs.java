package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.ProofMemory;
import dev.earshot.verifier.prove.smt.Outcome;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * More hypotheses can distract the prover. So an obligation that is open with lemmas is proved without them, and the
 * memory of proofs then serves the one with them.
 */
public final class LostProofs {
    private final ProofProblem<?> stated;
    private final Set<String> open;

    /**
     * @param stated has no lemmas
     * @param withLemmas the decisions in a problem that has some
     */
    public LostProofs(ProofProblem<?> stated, ObligationDecisions withLemmas) {
        this.stated = stated;
        this.open =
                withLemmas.failed().keySet().stream().map(ProofObligation::name).collect(Collectors.toSet());
    }

    /**
     * Repeats the proofs that the open obligations had without lemmas, makes the long attempts that have waited for
     * inference, and tells whether the memory has gained a proof.
     */
    public boolean restoreFrom(ObligationDecisions before) {
        boolean hasGained = false;
        for (Map.Entry<ProofObligation, ObligationDecision> each :
                before.byObligation().entrySet()) {
            ObligationDecision earlier = each.getValue();
            if ((earlier.isProved() || earlier.resists())
                    && open.contains(earlier.report().name())) {
                hasGained |= gains(earlier.composed()
                        .map(ComposedObligation::sequent)
                        .or(earlier::shown)
                        .orElseGet(() -> each.getKey().alternatives().get(0)));
            }
        }
        return hasGained;
    }

    /** Whether there are open obligations, and each is now proved without lemmas. It stops at the first that is not. */
    public boolean restoreAll() {
        return !open.isEmpty()
                && open.stream().sorted().allMatch(name -> forms(name).anyMatch(this::gains));
    }

    /** The stated obligation of its round alone, and then with the earlier rounds of its phase. */
    private Stream<Sequent> forms(String name) {
        return stated.obligations().stream()
                .filter(it -> it.name().equals(name) && it.alternatives().size() == 1)
                .flatMap(it -> Stream.concat(
                        it.alternatives().stream(),
                        stated.session().composed().of(it).map(ComposedObligation::sequent).stream()));
    }

    private boolean gains(Sequent sequent) {
        ProofMemory memory = stated.session().memory();
        return memory.recalled(sequent).isEmpty()
                && memory.atLength(
                                stated.prover(),
                                sequent,
                                stated.session().groups().least())
                        instanceof Outcome.Proved;
    }
}
