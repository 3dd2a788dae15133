package dev.earshot.verifier.prove.session;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.fingerprint.Fingerprint;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Proofs that the prover has found, for later sequents with the same goal and at least the same hypotheses. Only the
 * prover's own answers enter it, so whoever chooses the sequents need not be trusted. Formulas are the same if they differ
 * at most in their bound variables. Any number of threads may use one instance.
 */
@NullMarked
public final class ProofMemory {
    private record Known(Set<ByteBuffer> hypotheses, Outcome.Proved proof) {}

    private final Fingerprint fingerprints = new Fingerprint();
    private final Map<ByteBuffer, List<Known>> byGoal = new HashMap<>();

    /** No proofs yet. */
    public ProofMemory() {}

    /** Tries the short ones of these strategies. */
    @SuppressWarnings("exports")
    public Outcome briefly(Prover prover, Sequent sequent, List<ProofStrategy> strategies) {
        return noted(sequent, ProofSearch.Goal.briefly(prover, sequent, strategies));
    }

    /**
     * Searches small groups, and tries all strategies but the hardest.
     *
     * @param least the smallest group that the hypotheses allow
     */
    public Outcome atLength(Prover prover, Sequent sequent, int least) {
        return noted(
                sequent, prover.prove(prover.searched(List.of(sequent), least).get(0), Prover.Patience.LITTLE));
    }

    /** Whether no proof has been found. */
    public synchronized boolean isEmpty() {
        return byGoal.isEmpty();
    }

    /** The first proof of the sequent's goal that needs no other hypotheses than it has. */
    public synchronized Optional<Outcome.Proved> recalled(Sequent sequent) {
        Set<ByteBuffer> given = hypotheses(sequent);
        return byGoal.getOrDefault(fingerprint(sequent.goal().formula()), List.of()).stream()
                .filter(each -> given.containsAll(each.hypotheses()))
                .map(Known::proof)
                .findFirst();
    }

    private synchronized Outcome noted(Sequent sequent, Outcome outcome) {
        if (outcome instanceof Outcome.Proved proof) {
            byGoal.computeIfAbsent(fingerprint(sequent.goal().formula()), any -> new ArrayList<>())
                    .add(new Known(hypotheses(sequent), proof));
        }
        return outcome;
    }

    private Set<ByteBuffer> hypotheses(Sequent sequent) {
        return sequent.hypotheses().stream()
                .map(each -> fingerprint(each.formula()))
                .collect(Collectors.toSet());
    }

    private ByteBuffer fingerprint(Term formula) {
        return ByteBuffer.wrap(fingerprints.of(formula));
    }
}
