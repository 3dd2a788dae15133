package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import java.util.List;
import java.util.stream.Stream;

/**
 * The proofs and the runs that {@link ProofStages} has found so far. Each stage reads it and may improve it.
 *
 * @param <P> the processes
 */
public final class ProofAttempt<P extends RoundProcess<?, ?>> {
    private final SystemProofs<P> firstProofs;
    private final FirstExploration<P> exploration;
    private final SavedLemmas<P> lemmaFile;
    private SystemProofs<P> proofs;
    private List<String> notes = List.of();
    private boolean isSettled;

    ProofAttempt(SystemProofs<P> firstProofs, FirstExploration<P> exploration, SavedLemmas<P> lemmaFile) {
        this.firstProofs = firstProofs;
        this.exploration = exploration;
        this.lemmaFile = lemmaFile;
        this.proofs = firstProofs;
    }

    /** The proofs before inference. */
    public SystemProofs<P> firstProofs() {
        return firstProofs;
    }

    /** The proofs that the report is to have. */
    public SystemProofs<P> proofs() {
        return proofs;
    }

    void use(SystemProofs<P> better) {

        proofs = better;
    }

    /** Replaces the decisions. */
    void use(ObligationDecisions decisions) {
        proofs = new SystemProofs<>(proofs.problem(), decisions, proofs.openGoal(), proofs.notes());
    }

    FirstExploration<P> exploration() {
        return exploration;
    }

    /** The searches for runs, with what they have found. Waits for the first exploration. */
    public RunSearches<P> runs() {
        return exploration.await();
    }

    public SavedLemmas<P> lemmaFile() {
        return lemmaFile;
    }

    /** Whether proofs cover all claims, so that later stages have nothing to add. The cross-checks still follow. */
    boolean isSettled() {
        return isSettled;
    }

    void settle() {
        isSettled = true;
    }

    /** What was searched in vain, or why it need not be. */
    public List<String> notes() {
        return Stream.concat(notes.stream(), proofs.notes().stream()).toList();
    }

    void note(List<String> more) {
        notes = Stream.concat(notes.stream(), more.stream()).toList();
    }
}
