package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.Options;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.pipeline.proof.CounterexampleVerdicts.Shown;
import dev.earshot.verifier.pipeline.proof.ObligationDecision.InSmallGroups;
import dev.earshot.verifier.pipeline.proof.ShortAttempts.ShortProof;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Memo;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Prover.Patience;
import dev.earshot.verifier.prove.smt.SmallGroups;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Searches the proof of one obligation, and judges and stores what comes of it.
 *
 * <p>An obligation is first tried in its own round. If a group refutes that, the composed form takes its place. If its own
 * round only resists the short attempts at a proof, the composed form gets short attempts before the long ones.
 */
final class SingleObligationProver {
    private final Session session;
    private final Prover prover;
    private final int nCheck;

    private final ShortAttempts shortAttempts;
    private final StoredAttempts store;
    private final ObligationVerdicts verdicts;
    private final CounterexampleVerdicts counterexamples;

    SingleObligationProver(
            Session session,
            Prover prover,
            Options options,
            ShortAttempts shortAttempts,
            StoredAttempts store,
            ObligationVerdicts verdicts,
            CounterexampleVerdicts counterexamples) {
        this.session = session;
        this.prover = prover;
        this.nCheck = options.proving().nCheck();

        this.shortAttempts = shortAttempts;

        this.store = store;
        this.verdicts = verdicts;
        this.counterexamples = counterexamples;
    }

    /** Tries the obligation's own round, and then, where that has not settled it, its composed form. */
    ObligationDecision prove(ProofObligation obligation, Patience patience, LongAttemptBudget budget, long start) {
        Optional<ShortProof> known = shortAttempts
                .inferred(obligation)
                .or(() -> shortAttempts.stored(obligation))
                .filter(it -> shortAttempts
                        .small(it.form())
                        .flatMap(SmallGroups::refuted)
                        .isEmpty());
        if (known.isPresent()) {
            ShortProof proof = known.get();
            Attempt attempt = new Attempt(
                    proof.outcome().orElse(null),
                    0,
                    proof.effort(),
                    proof.outcome().isEmpty());
            return decision(proof.form(), attempt, patience, budget, budget.requests(), start);
        }
        if (shortAttempts.composed(obligation).isPresent()) {
            return proveComposed(obligation, patience, budget, start);
        }
        ObligationForm own = new ObligationForm(obligation);
        Memo<ObligationForm, Outcome> briefly = new Memo<>(this::briefly);
        BooleanSupplier isComposedEasily = () -> ObligationForm.composed(obligation, session)
                .filter(form -> briefly.of(form) instanceof Outcome.Proved)
                .isPresent();
        int requests = budget.requests();
        Attempt attempt = attempt(own, patience, budget, () -> !isComposedEasily.getAsBoolean());
        // the attempt has searched larger groups
        if (shortAttempts.composed(obligation).isPresent()) {
            return proveComposed(obligation, patience, budget, start);
        }
        if (attempt.outcome() instanceof Outcome.Unknown && !attempt.isRecalled() && isComposedEasily.getAsBoolean()) {
            ObligationForm form = ObligationForm.composed(obligation, session).orElseThrow();
            Outcome outcome = briefly.of(form);
            Attempt composed = new Attempt(outcome, 0, outcome.effort(), false);
            return decision(form, composed, patience, budget, requests, start);
        }
        return decision(own, attempt, patience, budget, requests, start);
    }

    /** The decision by a stored proof of this form, unless the budget would not have allowed that proof. */
    Optional<ObligationDecision> fromStore(
            ObligationForm form, Patience patience, LongAttemptBudget budget, long start) {
        ProofObligation obligation = form.single();
        return store.proof(form.asked(), patience)
                .filter(proof -> !proof.isLong() || grants(budget, form))
                .map(proof -> new ObligationDecision(
                        verdicts.report(obligation, verdicts.proved(), proof.effort(), start, true),
                        Optional.of(obligation.alternatives().get(proof.alternative())),
                        Optional.empty(),
                        false,
                        proof.hasGap() ? InSmallGroups.HOLDS_WHERE_SEARCHED : InSmallGroups.HOLDS,
                        form.composed()));
    }

    private ObligationDecision proveComposed(
            ProofObligation obligation, Patience patience, LongAttemptBudget budget, long start) {
        ObligationForm form = ObligationForm.composed(obligation, session).orElseThrow();
        int requests = budget.requests();
        return decision(form, attempt(form, patience, budget, () -> true), patience, budget, requests, start);
    }

    /** The short attempts at a proof. A counterexample in a small group overrules their proof. */
    private Outcome briefly(ObligationForm form) {
        Outcome outcome = ProofSearch.Goal.briefly(prover, form.sequent());
        return outcome instanceof Outcome.Proved
                ? shortAttempts.againstProofOf(form).map(Outcome.class::cast).orElse(outcome)
                : outcome;
    }

    /**
     * What the prover says of one form.
     *
     * @param outcome null if the proof is from the store, or the last alternative was proved only of groups that may not exist
     * @param alternative the one that was proved; -1 if none was
     * @param isRecalled whether it is from the store
     */
    private record Attempt(@Nullable Outcome outcome, int alternative, long effort, boolean isRecalled) {}

    /** @param needsLong is asked before the long attempts */
    private Attempt attempt(
            ObligationForm form, Patience patience, LongAttemptBudget budget, BooleanSupplier needsLong) {
        ProofObligation asked = form.asked();
        Optional<SmallGroups> small = shortAttempts.small(form);
        Optional<StoredAttempts.Unproved> before = store.failures(form, patience)
                .flatMap(TaskResultCache.Entry::find)
                .filter(it -> it.text().equals(StoredAttempts.text(asked)) && it.wasGranted() == grants(budget, form));
        if (before.isPresent()) {
            return new Attempt(
                    before.get().outcome(), -1, before.get().outcome().effort(), true);
        }
        Outcome outcome = null;
        long effort = 0;
        for (Sequent sequent : asked.alternatives()) {
            if (small.isEmpty()) {
                outcome = session.prove(sequent);

            } else {
                outcome = shortAttempts.prove(form, patience, () -> needsLong.getAsBoolean() && grants(budget, form));
            }
            effort += outcome.effort();
            if (outcome instanceof Outcome.Proved && isOfNoGroup(asked, sequent)) {
                outcome = null;
            } else if (outcome instanceof Outcome.Proved) {
                return new Attempt(outcome, asked.alternatives().indexOf(sequent), effort, false);
            }
        }
        return new Attempt(outcome, -1, effort, false);
    }

    /**
     * Judges an attempt, and stores it.
     *
     * @param requests how often the budget had been asked before the attempt
     */
    private ObligationDecision decision(
            ObligationForm form,
            Attempt attempt,
            Patience patience,
            LongAttemptBudget budget,
            int requests,
            long start) {
        ProofObligation asked = form.asked();
        Outcome outcome = attempt.outcome();
        Verdict verdict;
        if (outcome instanceof Outcome.Refuted refuted && asked.kind() != ProofObligation.Kind.POSSIBLE) {
            Shown shown = counterexamples.of(form.single(), form.composed(), refuted);
            verdict = shown.verdict();
            outcome = shown.model();
        } else {
            verdict = attempt.alternative() >= 0 ? verdicts.provedIfPossible(asked) : verdicts.unproved(asked, outcome);
        }
        InSmallGroups bounded = inSmallGroups(shortAttempts.small(form));
        boolean hasGap = bounded == InSmallGroups.HOLDS_WHERE_SEARCHED;
        if (session.isCancelled()) {
            verdict = verdict.isGood()
                    ? ObligationVerdicts.unknown("cancelled, perhaps before the premises were known to be possible")
                    : verdict;
        } else if (verdict.isGood()) {
            store.keep(
                    asked,
                    patience,
                    new TaskResultCache.Proof(
                            attempt.effort(), attempt.alternative(), budget.requests() > requests, hasGap));
        } else if (outcome instanceof Outcome.Unknown open && !attempt.isRecalled()) {
            store.failures(form, patience)
                    .filter(TaskResultCache.Entry::isStored)
                    .ifPresent(it -> it.keep(
                            new StoredAttempts.Unproved(open, StoredAttempts.text(asked), grants(budget, form))));
        }
        return new ObligationDecision(
                verdicts.report(form.single(), verdict, attempt.effort(), start, attempt.isRecalled()),
                Optional.of(attempt.alternative())
                        .filter(index -> index >= 0)
                        .map(form.single().alternatives()::get),
                Optional.ofNullable(outcome),
                false,
                bounded,
                form.composed());
    }

    private boolean grants(LongAttemptBudget budget, ObligationForm form) {
        return budget.grants(form.asked()) && !shortAttempts.isLeftToInference(form);
    }

    InSmallGroups inSmallGroups(Optional<SmallGroups> search) {
        if (search.isEmpty()) {
            return InSmallGroups.NOT_APPLICABLE;
        }
        if (search.get().refuted().isPresent()) {
            return InSmallGroups.REFUTED;
        }
        return search.get().hasGapUpTo(nCheck) ? InSmallGroups.HOLDS_WHERE_SEARCHED : InSmallGroups.HOLDS;
    }

    /** Whether it speaks only of larger groups than are known to be allowed, of which everything is true. */
    private boolean isOfNoGroup(ProofObligation obligation, Sequent sequent) {
        return obligation.kind() == ProofObligation.Kind.POSSIBLE
                && session.possibility(sequent.hypotheses()) != Session.Possibility.SEEN;
    }
}
