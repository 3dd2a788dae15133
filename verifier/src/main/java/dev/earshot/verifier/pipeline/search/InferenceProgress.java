package dev.earshot.verifier.pipeline.search;

import dev.earshot.verifier.infer.search.InvariantSearch;
import dev.earshot.verifier.infer.search.InvariantSearchListener;
import dev.earshot.verifier.pipeline.proof.InferredLemmas;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.runs.RunSearches.Suspicion;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Tells the goal of a search, and each claim whose last open obligation it closes. */
final class InferenceProgress implements InvariantSearchListener {
    /** Most searches that succeed have ended before they spend this fraction of their effort. */
    private static final int SHARE_OF_LONG = 3;

    /** The same for a search that has given up several lemmas, as one for a false claim must. */
    private static final int SHARE_OF_TROUBLED = 8;

    private static final int SEVERAL = 3;

    private final ProofProblem<?> stated;
    private final VerificationServices services;
    private final long effort;
    private final InferredLemmas known;
    private final List<ProofObligation> open;
    private final Consumer<Suspicion> suspected;
    private final BiConsumer<ProofObligation, InferredLemmas> resists;
    private final BiConsumer<InvariantSearch.FirstOpenGoal, InvariantSearch.StopReason> failed;
    private final Set<String> untold = new LinkedHashSet<>();
    private LongSupplier spentSoFar = () -> 0;
    private int lemmasGivenUp;
    private Optional<ProofObligation> pursued = Optional.empty();
    private InferredLemmas proved = InferredLemmas.NONE;
    private boolean hasGivenUp;

    /**
     * @param known the lemmas that the search starts from
     * @param decided the obligations with these
     * @param suspected is given each sign that a claim is false, perhaps many times
     * @param resists is given the goal and the lemmas so far once the search takes long, perhaps many times
     * @param failed is given the first goal that the search gives up
     */
    InferenceProgress(
            ProofProblem<?> stated,
            VerificationServices services,
            long effort,
            InferredLemmas known,
            ObligationDecisions decided,
            Consumer<Suspicion> suspected,
            BiConsumer<ProofObligation, InferredLemmas> resists,
            BiConsumer<InvariantSearch.FirstOpenGoal, InvariantSearch.StopReason> failed) {
        this.suspected = suspected;
        this.resists = resists;
        this.failed = failed;
        this.stated = stated;
        this.services = services;
        this.effort = effort;
        this.known = known;
        this.open = new ArrayList<>(decided.failed().keySet());
        ClaimStatusTable authored = ClaimStatusTable.of(stated.protocol().spec());
        decided.byObligation().keySet().stream()
                .map(ProofObligation::claim)
                .filter(authored::has)
                .forEach(untold::add);
    }

    /** The known lemmas, and these. */
    InferredLemmas with(List<InvariantSearch.Invariant> invariants, List<InvariantSearch.GoodRoundLemma> steps) {
        return known.and(InferredLemmas.of(invariants, steps, stated.system()));
    }

    @Override
    public void at(int done, int total, String task) {
        services.progress().at(done, total, task);
        if (spentSoFar.getAsLong() > effort / (lemmasGivenUp < SEVERAL ? SHARE_OF_LONG : SHARE_OF_TROUBLED)) {
            suspectGoodRound();
            suspected.accept(Suspicion.LONG_INFERENCE);
            pursued.filter(any -> !hasGivenUp).ifPresent(goal -> resists.accept(goal, proved));
        }
    }

    private void suspectGoodRound() {
        if (pursued.filter(goal -> goal.link().isPresent()).isPresent()) {
            suspected.accept(Suspicion.OPEN_GOOD_ROUND);
        }
    }

    @Override
    public void pursues(ProofObligation obligation, LongSupplier spent) {
        spentSoFar = spent;
        pursued = Optional.of(obligation);
        services.progress().resisting(obligation.located(), services.budget()::percentLeft);
    }

    @Override
    public boolean affords(long units) {
        services.budget().draw(units);
        return !services.budget().isSpent();
    }

    @Override
    public void worked(long units) {
        services.scheduler().meter().spend(units);
    }

    @Override
    public void triesAtLength(Optional<String> lemma) {
        services.progress().attempting(lemma);
    }

    @Override
    public void givesUp(InvariantSearch.FirstOpenGoal goal, InvariantSearch.StopReason reason) {
        hasGivenUp = true;
        suspectGoodRound();
        if (!services.scheduler().isCancelled()) {
            failed.accept(goal, reason);
        }
    }

    @Override
    public void givesUpLemma() {
        lemmasGivenUp++;
    }

    @Override
    public void failsInLargeGroup() {
        suspected.accept(Suspicion.FALSE_LEMMA);
    }

    @Override
    public void closed(
            ProofObligation obligation,
            List<InvariantSearch.Invariant> invariants,
            List<InvariantSearch.GoodRoundLemma> steps) {

        open.removeIf(it -> it.name().equals(obligation.name()));
        tell(with(invariants, steps));
    }

    /** Tells the claims that have no open obligation, and rest on none. */
    void tell(InferredLemmas lemmas) {
        List<String> closed = untold.stream()
                .filter(claim -> open.stream()
                        .noneMatch(it -> it.isFoundation() || it.claim().equals(claim)))
                .toList();
        closed.forEach(untold::remove);
        proved = lemmas;
        if (!services.scheduler().isCancelled()) {
            services.progress().closed(closed, lemmas.statements(), lemmas.text(stated.protocol(), stated.system()));
        }
    }
}
