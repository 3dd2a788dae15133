package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy.CaseSplitting;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy.Premises;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy.Stage;
import dev.earshot.verifier.verdict.attempts.Attempt;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Proves sequents for every n, or finds structures that refute them.
 *
 * <p>Verdicts depend on the sequent and the settings only, not on the speed of the machine, as long as no check runs
 * into the wall-clock limit (about twenty times what its budget takes). Any number of threads may use one prover.
 */
public final class Prover {
    /** Before the long attempts, each larger group gets this fraction of the budget; so does a search for premises. */
    private static final int BRIEF = 10;
    /**
     * Larger groups, where a proof has failed, get this fraction of the budget each: a counterexample there is found
     * quickly.
     */
    private static final int LOOK = 4;
    /** How much larger groups are searched where the hypotheses exclude the smaller ones. */
    private static final int FURTHER = 2;

    private final Settings settings;
    private final Z3 z3;
    private final GuidedSolver guided;
    private final FiniteSolver finite;
    private final AttemptTrace attempts;
    private final ModelSearch models;
    private final QuorumLaws laws;

    /**
     * A prover with these settings.
     *
     * @throws UnsupportedPlatformException if Z3 cannot be loaded here
     * @throws AssertionError if another version of Z3 than the pinned one is loaded
     */
    public Prover(Settings settings) {
        this(settings, units -> {}, AttemptTrace.none());
    }

    /**
     * The same, which tells its effort and its attempts as it goes, from the thread that makes them. Besides the solver's
     * units, the effort has fixed prices for the work of putting questions to it.
     */
    @SuppressWarnings("exports")
    public Prover(Settings settings, LongConsumer meter, AttemptTrace attempts) {
        this(settings, meter, attempts, Optional.empty());
    }

    /** The same, which leaves the laws of quorums to another prover, so that all who share it prove each law once. */
    @SuppressWarnings("exports")
    public Prover(Settings settings, LongConsumer meter, AttemptTrace attempts, Optional<Prover> forLaws) {
        this.laws =
                forLaws.map(it -> it.laws).orElseGet(() -> new QuorumLaws(this::proofOfLaw, meter, this::isCancelled));
        this.settings = settings;
        this.z3 = new Z3(meter);
        this.guided = new GuidedSolver(z3);
        this.finite = new FiniteSolver(z3);
        this.attempts = attempts.cancelledBy(z3::isCancelled);
        this.models = new ModelSearch(finite, this.attempts);
    }

    /** The trace of its attempts. Whoever searches with this prover adds to it too. */
    @SuppressWarnings("exports")
    public AttemptTrace attempts() {
        return attempts;
    }

    /**
     * The usual query for a small model: one process, the budget of the settings, all integers, and a model that is shown.
     *
     * @param name what the attempts file calls its searches, after {@code groups/}
     */
    public ModelQuery query(String name) {
        return new ModelQuery(name, settings);
    }

    /** Searches the query's groups for a counterexample to the sequent. */
    public SmallGroups search(Sequent sequent, ModelQuery query) {
        return models.into(new SmallGroups(sequent, query.sizes.least()), query);
    }

    ModelSearch models() {
        return models;
    }

    /**
     * Searches for a counterexample with few processes, then for a proof, then for a counterexample with more, then
     * harder for a proof. Finding a counterexample is faster than failing to find a proof.
     *
     * @throws AssertionError if the parts of the prover contradict each other
     */
    public Outcome prove(Sequent sequent) {
        return prove(sequent, settings.nMin());
    }

    /**
     * The same, ignoring groups below a minimum size.
     *
     * @param least the lower bound on n that the hypotheses imply
     * @throws AssertionError if the parts of the prover contradict each other
     */
    public Outcome prove(Sequent sequent, int least) {
        return prove(searched(List.of(sequent), least).get(0), Patience.WHOLE);
    }

    /** How long a proof is looked for. */
    public enum Patience {
        /** Until all attempts have failed, and no larger group is left to search. */
        WHOLE(Stage.LAST, true),
        /** Without the hardest attempt, and with only a brief look at larger groups; for a proof that says little. */
        LITTLE(Stage.LONG, false),
        /** A glance at each attempt, and larger groups as usual; for a claim that is left open elsewhere. */
        GLANCE(Stage.SHORT, true);

        private final Stage last;
        private final boolean searchesFurther;

        Patience(Stage last, boolean searchesFurther) {
            this.last = last;
            this.searchesFurther = searchesFurther;
        }
    }

    /**
     * Searches small counterexamples, as before every proof, for sequents with the same hypotheses. If none of them has
     * one, a single search shows that.
     *
     * @return the result for each sequent
     */
    public List<SmallGroups> searched(List<Sequent> alike, int least) {
        return searched(alike, least, query("small"));
    }

    /** As {@link #searched}, for sequents that have proofs. */
    public List<SmallGroups> searchedAgainstProofs(List<Sequent> alike, int least) {
        return searched(alike, least, query("small").againstProof());
    }

    private List<SmallGroups> searched(List<Sequent> alike, int least, ModelQuery alone) {
        List<SmallGroups> all =
                alike.stream().map(each -> new SmallGroups(each, least)).toList();
        for (int n = least; n <= largestChecked(settings, least); n++) {
            search(all.stream().filter(each -> each.refuted().isEmpty()).toList(), n, alone);
        }
        return all;
    }

    static int largestChecked(Settings settings, int least) {
        return Math.max(settings.nCheck(), nearest(settings, least));
    }

    /**
     * A search that is hard nearly always has nothing to find. So once one has used up its units, those that follow for
     * the same goals and n get only a brief look.
     */
    private void search(List<SmallGroups> alike, int n, ModelQuery alone) {
        long units = settings.finite().perCheck();
        List<SmallGroups> open = alike;
        while (open.size() > 1) {
            Sequent together = SmallGroups.together(open);
            SearchResult search = finite.refuteLikelyValid(together, n, units, brief());
            models.recorded("small-together", together.name(), n, search);
            long share = search.effort() / open.size();
            open.forEach(each -> each.spend(share));
            if (search instanceof SearchResult.None) {
                open.forEach(each -> each.found(n, search));
                return;
            }
            if (!(search instanceof SearchResult.Found found)) {
                open.forEach(each -> searchAlone(each, alone, n, FiniteSolver.isHard(search, units) ? brief() : units));
                return;
            }
            // each gets a counterexample of its own, whatever else is asked at the same time
            Map<Boolean, List<SmallGroups>> holds = open.stream()
                    .collect(Collectors.partitioningBy(
                            each -> ProofSearch.isSeen(each.sequent().goal().formula(), found.structure())));
            holds.get(false).forEach(each -> searchAlone(each, alone, n, units));
            open = holds.get(true);
        }
        open.forEach(each -> searchAlone(each, alone, n, units));
    }

    private long brief() {
        return Math.max(1, settings.finite().perCheck() / BRIEF);
    }

    private void searchAlone(SmallGroups small, ModelQuery alone, int n, long units) {
        models.into(small, alone.among(n).units(units).retry(brief()));
    }

    /** The least group, if it can be searched at all. */
    private static int nearest(Settings settings, int least) {
        return least <= settings.nMax() + FURTHER ? least : 0;
    }

    /**
     * Searches for a proof, and for counterexamples in larger groups than were searched before.
     *
     * @throws AssertionError if the parts of the prover contradict each other
     */
    public Outcome prove(SmallGroups small, Patience patience) {
        return new ProofSearch.Goal(this, small.sequent()).prove(small, patience);
    }

    /** Goes on with a search in which the strategies that were tried have failed. */
    Outcome afterGlance(
            List<ProofStrategy> table,
            List<ProofStrategy> tried,
            SmallGroups small,
            Patience patience,
            BooleanSupplier mayGoOn,
            ProofSearch search) {
        Sequent whole = small.sequent();
        Relevance relevance = new Relevance(finite, settings.finite().perCheck() / BRIEF, whole, small.least());
        Stage stage = Stage.FIRST;
        String cut = patience == Patience.GLANCE ? "an earlier part of this claim is open" : "";
        for (ProofStrategy strategy : strategies(table, whole, patience.last)) {
            if (tried.contains(strategy)) {
                continue;
            }
            boolean isHarder = strategy.stage() != stage && !strategy.stage().isShort();
            stage = strategy.stage();
            if (isHarder && !mayGoOn.getAsBoolean()) {
                // before the last stage there have been long attempts, whose failure is the reason
                cut = stage == Stage.LONG ? "another claim is open or refuted" : "";
                break;
            }
            // further proofs that fail cost far more than a look at larger groups
            if (isHarder && isRefutedFurther(small, stage == Stage.LONG ? BRIEF : LOOK)) {
                return small.refuted().get();
            }
            boolean isOfAll = strategy.premises() != Premises.NEEDED_OR_ALL;
            Sequent premised = isOfAll ? whole : needed(small, relevance, Math.max(settings.nMax(), small.least()));
            if (search.proves(premised, strategy)
                    || !isOfAll && !search.isExhausted() && search.proves(whole, strategy)) {
                return new Outcome.Proved(small.effort(), search.certificate());
            }
        }
        // a table without long strategies has not had the brief look that precedes those
        boolean isRefuted = patience.searchesFurther
                ? isRefutedFurther(small, LOOK)
                : stage.isShort() && isRefutedFurther(small, BRIEF);
        if (isRefuted) {
            return small.refuted().get();
        }
        String reason = cut.isEmpty() ? search.reason() : "it got only a short attempt, since " + cut;
        return new Outcome.Unknown(search.failure(), reason, small.held(), small.effort());
    }

    /** The strategies for the sequent up to this stage. */
    List<ProofStrategy> strategies(List<ProofStrategy> table, Sequent sequent, Stage last) {
        return table.stream()
                .filter(it -> it.stage().compareTo(last) <= 0 && it.appliesTo(sequent))
                .toList();
    }

    ProofSearch newSearch(LongConsumer spent) {
        return new ProofSearch(settings, guided, finite, laws, spent, attempts);
    }

    private Optional<Certificate> proofOfLaw(Sequent theorem, List<ProofStrategy> table) {
        return briefly(theorem, table) instanceof Outcome.Proved proved
                ? Optional.of(proved.certificate())
                : Optional.empty();
    }

    private Sequent needed(SmallGroups small, Relevance relevance, int largest) {
        long before = relevance.effort();
        Sequent needed = relevance.upTo(Math.min(largest, small.next() - 1));
        long effort = relevance.effort() - before;
        small.spend(effort);
        if (effort > 0) {
            boolean hasDropped =
                    needed.hypotheses().size() < small.sequent().hypotheses().size();
            Attempt.Result result = hasDropped ? Attempt.Result.FOUND : Attempt.Result.NONE;
            attempts.add(Attempt.Kind.SEARCH, "groups/needless-premises", needed.name(), result, effort);
        }
        return needed;
    }

    /**
     * Whether a larger group than was searched so far has a counterexample.
     *
     * @param fraction the fraction of the budget that a search gets; if a partial budget runs out, larger groups are
     *     left for later
     */
    private boolean isRefutedFurther(SmallGroups small, int fraction) {
        for (int n = small.next(); n <= Math.max(settings.nMax(), nearest(settings, small.least())); n++) {
            SearchResult search = finite.refuteLikelyValid(
                    small.sequent(), n, settings.finite().perCheck() / fraction);
            models.recorded("larger", small.sequent().name(), n, search);
            small.spend(search.effort());
            if (search instanceof SearchResult.GaveUp && fraction == BRIEF) {
                return false;
            }
            small.found(n, search);
            if (small.refuted().isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Tries a proof only; the outcome is never {@link Outcome.Refuted}. */
    public Outcome proveForAll(Sequent sequent) {
        return fromAllPremises(sequent, strategies(ProofStrategy.TABLE, sequent, Stage.LAST));
    }

    /**
     * Tries only the first strategies, which are cheap also where they fail. What this proves, {@link #prove} proves
     * with any patience. The outcome is never {@link Outcome.Refuted}.
     */
    public Outcome glance(Sequent sequent) {
        return fromAllPremises(sequent, strategies(ProofStrategy.TABLE, sequent, stageOfGlance()));
    }

    /** Settings without the tier of the first strategies ask for others. */
    private Stage stageOfGlance() {
        return settings.attempts().stream().anyMatch(it -> it.tier() == Tier.NARROW) ? Stage.FIRST : Stage.SHORT;
    }

    /**
     * As {@link #proveForAll} or {@link #glance}, without the laws of quorums. It is for the paths through a quorum's test,
     * each of which would be a system with laws of its own.
     */
    public Outcome proveAsWritten(Sequent sequent, boolean isThorough) {
        List<ProofStrategy> table = ProofStrategy.TABLE.stream()
                .filter(it -> !it.premises().namesQuorums())
                .toList();
        return fromAllPremises(sequent, strategies(table, sequent, isThorough ? Stage.LAST : stageOfGlance()));
    }

    private Outcome fromAllPremises(Sequent sequent, List<ProofStrategy> strategies) {
        LongAdder effort = new LongAdder();
        ProofSearch search = newSearch(effort::add);
        return strategies.stream().anyMatch(strategy -> search.proves(sequent, strategy))
                ? new Outcome.Proved(effort.sum(), search.certificate())
                : new Outcome.Unknown(search.failure(), search.reason(), Optional.empty(), effort.sum());
    }

    /** Tries the short strategies alone, and searches no group. */
    Outcome briefly(Sequent sequent, List<ProofStrategy> table) {
        return fromAllPremises(sequent, strategies(table, sequent, Stage.SHORT));
    }

    IncrementalModelFinder among(int n, Sequent vocabulary) {
        return new IncrementalModelFinder(z3, n, vocabulary, settings.finite().perCheck() / (3 * BRIEF));
    }

    /**
     * Whether it was found that no structure of any size satisfies the hypotheses; only a little effort is spent on it.
     */
    public boolean contradictory(String name, List<Labelled> hypotheses) {
        Sequent never = new Sequent(name, hypotheses, new Labelled("never", Literal.FALSE));
        ProofStrategy strategy = new ProofStrategy(
                "contradiction", Stage.LONG, settings.attempts().get(0).tier(), Premises.ALL, CaseSplitting.SPLIT);
        return fromAllPremises(never, List.of(strategy)) instanceof Outcome.Proved;
    }

    /** Searches for a structure of n processes in which the hypotheses hold and the goal does not. */
    public SearchResult refute(Sequent sequent, int n) {
        return models.recorded(
                "counterexample",
                sequent.name(),
                n,
                finite.refute(sequent, n, settings.finite().perCheck()));
    }

    /**
     * Searches for a structure of n processes in which the hypotheses hold: if there is one, they are not
     * contradictory.
     */
    public SearchResult satisfiable(String name, List<Labelled> hypotheses, int n) {
        return models.recorded(
                "model",
                name,
                n,
                finite.satisfy(name, hypotheses, n, settings.finite().perCheck()));
    }

    /**
     * About how many terms with nested keys {@link #satisfiable} writes out for these formulas: each once for all values of its variables.
     */
    public static double instances(List<Labelled> hypotheses, int n) {
        return SearchDomains.of(new Sequent("size", hypotheses, new Labelled("false", Terms.or())), n)
                .instances();
    }

    /** Whether the bounded check tries only a few integers for this sequent, which has too many keys. */
    public boolean narrows(Sequent sequent) {
        return SearchDomains.of(sequent, settings.nCheck()).isNarrowed();
    }

    Z3 z3() {
        return z3;
    }

    GuidedSolver guided() {
        return guided;
    }

    /** The labels of what the proof used, as far as the solver tells, among them those of axioms. */
    public Set<String> core(Certificate certificate) {
        Set<String> labels = new LinkedHashSet<>();
        for (Certificate.Step step : certificate.steps()) {
            labels.addAll(step.refutation()
                    .map(InstanceSolver.Refutation::core)
                    .orElseGet(() -> guided.core(step.leaf(), step.guidance(), step.units())));
        }
        return labels;
    }

    /** The solver and its version, as reports name it. */
    public static String version() {
        return "Z3 " + Z3.VERSION;
    }

    /** Makes all running and later calls answer unknown, soon; callable from any thread. */
    public void cancel() {
        z3.cancel();
    }

    /**
     * How many checks timed out before using up their budget, as on a very slow machine. Another machine might then
     * give different answers, though never wrong ones.
     */
    public int stoppedByClock() {
        return z3.stoppedByClock();
    }

    /** Whether {@link #cancel} was called. */
    public boolean isCancelled() {
        return z3.isCancelled();
    }
}
