package dev.earshot.verifier.proof;

import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.obligation.ProofObligation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How the obligations stand while the tasks of a verification are at work. No proof and no final verdict depends on it. Any
 * number of threads may use it.
 */
public final class ProofsSoFar {
    /** How an obligation stands. */
    public enum Standing {
        /** The search for invariants has last turned to it. */
        PURSUED,
        /** A small group has a counterexample to it. */
        NOT_INDUCTIVE,
        /** Its attempts at a proof have failed. */
        UNPROVED,
        /** An attempt at its proof is under way. */
        ATTEMPTED,
        /** Nothing is known of it. */
        WAITING,
        /** It has a proof, perhaps with inferred lemmas. That is not cross-checked. */
        CLOSED;

        /** Whether there is reason to look for a step that breaks it. */
        public boolean mayBeFalse() {
            return this == PURSUED || this == NOT_INDUCTIVE;
        }
    }

    /** By the name of the obligation, which is the same with and without lemmas. */
    private final Map<String, Standing> standings = new ConcurrentHashMap<>();

    private final Set<String> attempted = ConcurrentHashMap.newKeySet();
    private volatile Optional<String> pursued = Optional.empty();
    private volatile InferredLemmas lemmas = InferredLemmas.NONE;
    private volatile boolean isRefuted;

    /** Nothing is known yet. */
    public ProofsSoFar() {}

    void begin(ProofObligation obligation) {
        attempted.add(obligation.name());
    }

    void end(ProofObligation obligation) {
        attempted.remove(obligation.name());
    }

    void notInductive(ProofObligation obligation) {
        standings.merge(obligation.name(), Standing.NOT_INDUCTIVE, (was, now) -> was == Standing.CLOSED ? was : now);
    }

    void decided(ProofObligation obligation, ObligationReport report) {
        if (report.verdict().isGood()) {
            close(obligation);
        } else if (report.verdict() instanceof Verdict.NotInductive) {
            notInductive(obligation);
        } else if (report.verdict() instanceof Verdict.Refuted) {
            refute();
        } else {
            standings.putIfAbsent(obligation.name(), Standing.UNPROVED);
        }
    }

    void refute() {
        isRefuted = true;
    }

    /** The search for invariants turns to the obligation. */
    public void pursue(ProofObligation obligation) {
        pursued = Optional.of(obligation.name());
    }

    /** The obligation has a proof. */
    public void close(ProofObligation obligation) {
        standings.put(obligation.name(), Standing.CLOSED);
    }

    /** The search for invariants has proved these, so far. */
    public void infer(InferredLemmas proved) {
        lemmas = proved;
    }

    /** What the search for invariants has proved. */
    public InferredLemmas lemmas() {
        return lemmas;
    }

    /** Whether a run breaks a claim. */
    public boolean isRefuted() {
        return isRefuted;
    }

    /** How the obligation stands. */
    public Standing of(ProofObligation obligation) {
        String name = obligation.name();
        Standing known = standings.getOrDefault(name, attempted.contains(name) ? Standing.ATTEMPTED : Standing.WAITING);
        return known != Standing.CLOSED && pursued.equals(Optional.of(name)) ? Standing.PURSUED : known;
    }

    /**
     * Those of the obligations that have resisted so far, in this order, but those that may be false before the others. The
     * pursued one gets no preference, since the search begins with goals that it soon closes.
     */
    public List<ProofObligation> open(List<ProofObligation> obligations) {
        // the standings may change while they are sorted
        return obligations.stream()
                .map(each -> Map.entry(each, of(each)))
                .filter(each -> each.getValue() != Standing.WAITING && each.getValue() != Standing.CLOSED)
                .sorted(Comparator.comparing(each -> !each.getValue().mayBeFalse()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
