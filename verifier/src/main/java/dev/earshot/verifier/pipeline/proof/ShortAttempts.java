package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Memo;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.BoundedCheck;
import dev.earshot.verifier.prove.smt.ModelQuery;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Prover.Patience;
import dev.earshot.verifier.prove.smt.SmallGroups;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cheap work that settles most obligations: a short attempt at a proof, and where that fails, a search of small groups
 * for a counterexample. If there is none, the attempt is continued. An obligation that is false of its own round is
 * {@linkplain #composed composed} with the earlier rounds of its phase, and that form is treated in the same way. Obligations
 * with several alternatives get no short attempt.
 *
 * <p>Small groups are searched for a proved obligation too, but only when {@link #small} is asked for it. That is the bounded
 * check, which often costs many times as much as the proof. Its counterexample overrules the proof.
 *
 * <p>Each piece of work is done once, when it is first asked for. Any number of threads may ask.
 */
final class ShortAttempts {
    /**
     * A proof of one form of an obligation.
     *
     * @param outcome empty if the proof is from the store, which keeps no certificates
     */
    record ShortProof(ObligationForm form, Optional<Outcome.Proved> outcome, long effort) {
        ShortProof(ObligationForm form, Outcome.Proved outcome) {
            this(form, Optional.of(outcome), outcome.effort());
        }
    }

    /** A search for a proof after its opening strategies. */
    private record Glance(ProofSearch.Goal goal, Optional<Outcome.Proved> proof, long nanos) {}

    /** With so many earlier rounds, a short proof of a false form fails for far more than a counterexample costs. */
    private static final int MANY_ROUNDS = 4;

    private final Session session;
    private final Prover prover;
    private final ProofsByPremises store;
    private final boolean infers;
    private final boolean triesProofs;
    private final BiConsumer<ObligationForm, Outcome.Refuted> whenOverruled;

    /** The obligations for which {@link #proof} has given one. */
    private final Set<ProofObligation> proved = ConcurrentHashMap.newKeySet();

    /** Whether inference had found proofs when these attempts began. Later ones must not change which goals are searched together. */
    private final boolean hasMemory;

    /** The obligations of single rounds by their premises. */
    private final Map<List<Labelled>, List<ProofObligation>> alike;

    private final Memo<ObligationForm, Optional<Outcome.Proved>> recalled = new Memo<>(this::recall);
    private final Memo<ObligationForm, Optional<ShortProof>> first = new Memo<>(this::findOrProve);
    private final Memo<ObligationForm, Glance> glances = new Memo<>(this::glance);
    private final Memo<ObligationForm, Optional<ShortProof>> continued = new Memo<>(this::continueProof);
    private final Memo<ObligationForm, SmallGroups> searchedAsFalse = new Memo<>(this::searchAsFalse);
    private final Memo<ObligationForm, SmallGroups> searchedAlone = new Memo<>(this::searchAlone);
    private final Memo<List<Labelled>, List<SmallGroups>> searchedTogether = new Memo<>(this::searchTogether);

    /**
     * @param infers whether inference follows, which cuts a composed form for less than most strategies cost
     * @param triesProofs false if only counterexamples are wanted
     * @param whenOverruled is given each counterexample to a form that has a proof, perhaps several times
     */
    ShortAttempts(
            Session session,
            Prover prover,
            ProofsByPremises store,
            List<ProofObligation> obligations,
            boolean infers,
            boolean triesProofs,
            BiConsumer<ObligationForm, Outcome.Refuted> whenOverruled) {
        this.whenOverruled = whenOverruled;
        this.session = session;
        this.prover = prover;
        this.store = store;
        this.infers = infers;
        this.triesProofs = triesProofs;
        this.hasMemory = !session.memory().isEmpty();
        this.alike = obligations.stream()
                .filter(ShortAttempts::appliesTo)
                .collect(
                        Collectors.groupingBy(each -> each.alternatives().get(0).hypotheses()));
    }

    static boolean appliesTo(ProofObligation obligation) {
        return obligation.alternatives().size() == 1;
    }

    /** A short proof of the obligation, unless the bounded check has overruled it. One from inference comes first. */
    Optional<ShortProof> proof(ProofObligation obligation) {
        Optional<ShortProof> proof = openingProof(obligation).or(() -> continued.of(lastForm(obligation)));
        proof.ifPresent(any -> proved.add(obligation));
        return proof;
    }

    /** Such a {@link #proof}, if it needs no continued search. */
    Optional<ShortProof> openingProof(ProofObligation obligation) {
        return inferred(obligation).or(() -> standing(lastForm(obligation)));
    }

    /** Whether the attempts so far have given a proof of the obligation. It makes none. */
    boolean hasProved(ProofObligation obligation) {
        return proved.contains(obligation);
    }

    /** The counterexample in a small group that overrules a proof of this form, if there is one. */
    Optional<Outcome.Refuted> againstProofOf(ObligationForm form) {
        Optional<Outcome.Refuted> refuted = small(form).flatMap(SmallGroups::refuted);
        refuted.ifPresent(found -> whenOverruled.accept(form, found));
        return refuted;
    }

    /** The proof that the search for invariants has found from fewer hypotheses, unless it is overruled. */
    Optional<ShortProof> inferred(ProofObligation obligation) {
        return recalledForms(obligation)
                .flatMap(form -> standing(form).stream())
                .findFirst();
    }

    /** A counterexample to the last form of the obligation that there is to try. */
    Optional<Outcome.Refuted> counterexample(ProofObligation obligation) {
        return inferred(obligation).isPresent() ? Optional.empty() : counterexampleTo(lastForm(obligation));
    }

    /** The composed form of an obligation, if a group refutes its own round. */
    Optional<ComposedObligation> composed(ProofObligation single) {
        return counterexampleTo(new ObligationForm(single))
                .flatMap(any -> session.composed().of(single));
    }

    ObligationForm lastForm(ProofObligation single) {
        return new ObligationForm(single, composed(single));
    }

    /** The search of the small groups of a form, which is done now unless it was. */
    Optional<SmallGroups> small(ObligationForm form) {
        if (!appliesTo(form.single())) {
            return Optional.empty();
        }
        List<Labelled> premises = form.sequent().hypotheses();
        SmallGroups small = isSearchedTogether(form)
                ? searchedTogether.of(premises).get(together(premises).indexOf(form))
                : searchedAlone.of(form);
        small.refuted().filter(any -> proofOf(form).isPresent()).ifPresent(found -> whenOverruled.accept(form, found));
        return Optional.of(small);
    }

    /**
     * Searches the small groups of a form, and then its proof.
     *
     * @param mayGoOn is asked before the long attempts
     */
    Outcome prove(ObligationForm form, Patience patience, BooleanSupplier mayGoOn) {
        return glances.of(form)
                .goal()
                .prove(small(form).orElseThrow(), isLeftToInference(form) ? Patience.LITTLE : patience, mayGoOn);
    }

    boolean isLeftToInference(ObligationForm form) {
        return infers && form.composed().isPresent();
    }

    /** How long the short attempt at its own round has taken. */
    long nanos(ProofObligation obligation) {
        ObligationForm own = new ObligationForm(obligation);
        return glances.has(own) ? glances.of(own).nanos() : 0;
    }

    private Optional<ShortProof> standing(ObligationForm form) {
        return proofOf(form).filter(any -> counterexampleTo(form).isEmpty());
    }

    private Optional<ShortProof> proofOf(ObligationForm form) {
        return !triesProofs || !appliesTo(form.single()) ? Optional.empty() : first.of(form);
    }

    private Optional<ShortProof> findOrProve(ObligationForm form) {
        return recalled.of(form)
                .map(proof -> new ShortProof(form, proof))
                .or(() -> store.find(form).map(effort -> new ShortProof(form, Optional.empty(), effort)))
                .or(() -> glances.of(form).proof().map(proof -> kept(form, proof)));
    }

    /** A proof with inferred lemmas must not replace the one without them, which the next verification asks for first. */
    private ShortProof kept(ObligationForm form, Outcome.Proved proof) {
        if (!hasMemory) {
            store.keep(form, proof);
        }
        return new ShortProof(form, proof);
    }

    /** Stores a new short proof of the obligation under the premises that it has used. */
    void narrow(ProofObligation obligation) {
        if (!hasMemory) {
            proof(obligation).ifPresent(it -> it.outcome().ifPresent(outcome -> store.narrow(it.form(), outcome)));
        }
    }

    /** The short proof that an earlier verification has stored, unless it is overruled. */
    Optional<ShortProof> stored(ProofObligation obligation) {
        return standing(lastForm(obligation)).filter(it -> it.outcome().isEmpty());
    }

    private Optional<Outcome.Refuted> counterexampleTo(ObligationForm form) {
        return proofOf(form).isPresent() && !isSearched(form)
                ? Optional.empty()
                : small(form).flatMap(SmallGroups::refuted);
    }

    private boolean isSearched(ObligationForm form) {
        return isSearchedTogether(form) ? searchedTogether.has(form.sequent().hypotheses()) : searchedAlone.has(form);
    }

    /**
     * One search covers all goals of a round for which no counterexample is expected. Composed forms seldom have the same
     * premises. Where inference has proved the composed form alone, the single round is not even tried.
     */
    private boolean isSearchedTogether(ObligationForm form) {
        return form.composed().isEmpty()
                && (!triesProofs
                        || recalledForms(form.single())
                                .findFirst()
                                .map(form::equals)
                                .orElseGet(() -> proofOf(form).isPresent()));
    }

    private List<ObligationForm> together(List<Labelled> premises) {
        return alike.getOrDefault(premises, List.of()).stream()
                .map(ObligationForm::new)
                .filter(this::isSearchedTogether)
                .toList();
    }

    private Stream<ObligationForm> recalledForms(ProofObligation obligation) {
        if (!hasMemory || !appliesTo(obligation)) {
            return Stream.empty();
        }
        return Stream.concat(
                        Stream.of(new ObligationForm(obligation)),
                        ObligationForm.composed(obligation, session).stream())
                .filter(form -> recalled.of(form).isPresent());
    }

    private Optional<Outcome.Proved> recall(ObligationForm form) {
        return !hasMemory || form.single().kind() == ProofObligation.Kind.POSSIBLE
                ? Optional.empty()
                : session.memory().recalled(form.sequent());
    }

    private Glance glance(ObligationForm form) {
        long start = System.nanoTime();
        Sequent sequent = form.sequent();
        ProofSearch.Goal goal = new ProofSearch.Goal(
                prover, sequent, isLeftToInference(form) ? ProofStrategy.beforeCutting(sequent) : ProofStrategy.TABLE);
        Optional<Outcome.Proved> proof = isRefutedFirst(form) ? Optional.empty() : goal.glance();
        return new Glance(goal, proof, System.nanoTime() - start);
    }

    /** Where invariants are left to inference, a form of many rounds is probably false, and is searched before it is tried. */
    private boolean isRefutedFirst(ObligationForm form) {
        return isLeftToInference(form)
                && form.composed().orElseThrow().step() >= MANY_ROUNDS
                && searchedAsFalse.of(form).refuted().isPresent();
    }

    private Optional<ShortProof> continueProof(ObligationForm form) {
        if (!triesProofs
                || !appliesTo(form.single())
                || isLeftToInference(form)
                || counterexampleTo(form).isPresent()) {
            return Optional.empty();
        }
        return glances.of(form).goal().persist().map(it -> kept(form, it));
    }

    private SmallGroups searchAlone(ObligationForm form) {
        int least = session.groups().least();
        if (proofOf(form).isEmpty()) {
            return searchedAsFalse.of(form);
        }
        return recalled.of(form).isPresent()
                ? prover.search(form.sequent(), afterInference(least))
                : new BoundedCheck(prover, least).of(List.of(form.sequent())).get(0);
    }

    private SmallGroups searchAsFalse(ObligationForm form) {
        return prover.search(
                form.sequent(), afterFailedProof(form, session.groups().least()));
    }

    /** A form that has resisted a short proof is probably false. */
    private ModelQuery afterFailedProof(ObligationForm form, int least) {
        // the counterexample that is shown of a composed form is searched anew, with all fields
        return prover.query("small")
                .amongCheckedGroups(least)
                .briefRetry()
                .briefAfterHard()
                .integers(ModelQuery.Integers.SMALL_FIRST)
                .use(form.composed().isEmpty() ? ModelQuery.Use.SHOWN : ModelQuery.Use.UNSEEN);
    }

    /** Inference has searched small groups itself, so a form that it has proved gets a part of the budget. */
    private ModelQuery afterInference(int least) {
        return prover.query("small-again")
                .againstProof()
                .amongCheckedGroups(least)
                .fraction(4)
                .briefRetry()
                .noneAfterHard();
    }

    private List<SmallGroups> searchTogether(List<Labelled> premises) {
        List<Sequent> sequents =
                together(premises).stream().map(ObligationForm::sequent).toList();
        int least = session.groups().least();
        return triesProofs
                ? new BoundedCheck(prover, least).of(sequents)
                : prover.searchedAgainstProofs(sequents, least);
    }
}
