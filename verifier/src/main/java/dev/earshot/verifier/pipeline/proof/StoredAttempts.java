package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.Options;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Memo;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover.Patience;
import dev.earshot.verifier.store.KeptText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The proofs and the failed attempts that the store has, and the keys under which it has them. */
final class StoredAttempts {
    /**
     * That all attempts at a proof failed.
     *
     * @param text a hash of the sequent as printed: the outcome quotes its names, which no key has
     * @param wasGranted whether the budget allowed long attempts
     */
    record Unproved(Outcome.Unknown outcome, String text, boolean wasGranted) {}

    private final Session session;
    private final Options options;
    private final TaskResultCache results;
    private final ShortAttempts shortAttempts;
    private final Memo<Map.Entry<ProofObligation, Patience>, TaskResultCache.Entry<TaskResultCache.Proof>> entries;

    StoredAttempts(Session session, Options options, TaskResultCache results, ShortAttempts shortAttempts) {
        this.session = session;
        this.options = options;
        this.results = results;
        this.shortAttempts = shortAttempts;
        this.entries = new Memo<>(asked -> results.ofProof(asked.getKey(), options.proving(), asked.getValue()));
    }

    /** The form of the obligation whose proof is in the store. */
    Optional<ObligationForm> provedForm(ProofObligation obligation, Patience patience) {
        if (proof(obligation, patience).isPresent()) {
            return Optional.of(new ObligationForm(obligation));
        }
        return entries.of(Map.entry(obligation, patience)).isStored()
                ? ObligationForm.composed(obligation, session)
                        .filter(form -> proof(form.asked(), patience).isPresent())
                : Optional.empty();
    }

    Optional<TaskResultCache.Proof> proof(ProofObligation obligation, Patience patience) {
        return entries.of(Map.entry(obligation, patience))
                .find()
                .filter(proof -> proof.alternative() >= 0
                        && proof.alternative() < obligation.alternatives().size());
    }

    void keep(ProofObligation asked, Patience patience, TaskResultCache.Proof proof) {
        entries.of(Map.entry(asked, patience)).keep(proof);
    }

    /** The entry that says that all attempts at this form, and the short ones at the composed form, have failed. */
    Optional<TaskResultCache.Entry<Unproved>> failures(ObligationForm form, Patience patience) {
        ProofObligation asked = form.asked();
        return shortAttempts
                .small(form)
                .filter(it -> it.refuted().isEmpty())
                .map(any -> results.of(
                        Unproved.class,
                        asked.name(),
                        () -> List.of(
                                asked.alternatives(),
                                session.composed().sequent(form.single()),
                                options.proving(),
                                patience)));
    }

    static String text(ProofObligation obligation) {
        return KeptText.hash(obligation.alternatives().toString());
    }
}
