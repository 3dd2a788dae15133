package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.fingerprint.Fingerprint;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.prove.reduction.Choice;
import dev.earshot.verifier.prove.reduction.Flattening;
import dev.earshot.verifier.prove.reduction.Leaf;
import dev.earshot.verifier.prove.reduction.Splitting;
import dev.earshot.verifier.prove.reduction.Task;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.reduction.instances.InstanceSearch;
import dev.earshot.verifier.prove.reduction.normal.EquationOrientation;
import dev.earshot.verifier.prove.smt.Certificate.Step;
import dev.earshot.verifier.prove.smt.GuidedSolver.Guidance;
import dev.earshot.verifier.prove.smt.Prover.Patience;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy.CaseSplitting;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy.Stage;
import dev.earshot.verifier.prove.smt.strategy.SequentPreprocessing;
import dev.earshot.verifier.verdict.attempts.Attempt;
import dev.earshot.verifier.verdict.attempts.Attempt.Result;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies strategies to one goal. A leaf that one strategy has proved stays proved for the next, and no check is made
 * twice. For one thread.
 */
@NullMarked
public final class ProofSearch {
    /** Each witness first gets this fraction of the budget: a wrong one often takes all, the right one little. */
    private static final int SHORT = 10;

    /** Witnesses are tried on groups up to this size before a proof is. */
    private static final int SMALL = 3;

    /** The fraction of the budget for finite searches that such a group gets. */
    private static final int BRIEF = 10;

    private record Split(Sequent sequent, boolean hasCases) {}

    private record Asked(Sequent leaf, Guidance guidance, long units) {}

    private record Failure(Leaf leaf, String reason, boolean isExhausted) {}

    private final Settings settings;
    private final GuidedSolver guided;
    private final FiniteSolver finite;
    private final QuorumLaws laws;
    private final LongConsumer spent;
    private final AttemptTrace attempts;

    private final Map<Sequent, Sequent> plain = new HashMap<>();
    private final Map<Map.Entry<Sequent, SequentPreprocessing>, Sequent> forms = new HashMap<>();
    private final Map<Split, List<Task>> tasks = new HashMap<>();
    private final Map<Choice.Alternative, List<Task>> opened = new HashMap<>();
    private final Map<Sequent, Step> proved = new HashMap<>();
    private final Map<Step, ProofStrategy> finders = new HashMap<>();
    /** A later strategy by models goes on with the instances of an earlier one. */
    private final Map<Sequent, InstanceSearch> searches = new HashMap<>();

    private final Map<Asked, Check> checked = new HashMap<>();

    /** Whether small groups refute a leaf, by its fingerprint. */
    private final Map<ByteBuffer, Boolean> tested = new HashMap<>();

    /**
     * The units left for those tests, which all strategies that guess share. Nested existentials have hundreds of witnesses, and
     * one that is refuted reaches no check that would end the run.
     */
    private long forTests;

    private List<Step> steps = List.of();
    private @Nullable Failure last;

    /** Whether the budget has ended the last search by models, and not a lack of instances. */
    private boolean areModelsExhausted;

    /** The last failure of a strategy that used up its whole budget. It says more than a later one that is stuck. */
    private @Nullable Failure exhausted;

    /** @param spent is told the units of each check */
    ProofSearch(
            Settings settings,
            GuidedSolver guided,
            FiniteSolver finite,
            QuorumLaws laws,
            LongConsumer spent,
            AttemptTrace attempts) {
        this.laws = laws;
        this.attempts = attempts;
        this.settings = settings;
        this.guided = guided;
        this.finite = finite;
        this.spent = spent;
        this.forTests = settings.attempts().stream()
                .mapToLong(attempt -> attempt.effort().perSequent())
                .max()
                .orElse(0);
    }

    /** Whether the strategy proves the sequent, with one of the attempts that the settings have for its tier. */
    boolean proves(Sequent sequent, ProofStrategy strategy) {
        if (strategy.premises() == ProofStrategy.Premises.ALL_IF_STUCK && isExhausted()) {
            return false;
        }
        if (!strategy.premises().namesQuorums()) {
            return provesAsPosed(sequent, strategy);
        }
        try {
            return AbstractedSequent.of(sequent, strategy.premises(), laws)
                    .filter(it -> provesByLaws(it, strategy))
                    .isPresent();
        } catch (ArithmeticException e) {
            // a constant has left the range of long; the other strategies say so if it matters
            return false;
        }
    }

    /** A failure says nothing of the sequent itself, so neither people nor the next strategy are told of it. */
    private boolean provesByLaws(AbstractedSequent posed, ProofStrategy strategy) {
        Failure lastBefore = last;
        Failure exhaustedBefore = exhausted;
        boolean wereModelsExhausted = areModelsExhausted;
        if (provesAsPosed(posed.sequent(), strategy)) {
            posed.proofsOfLaws().forEach(step -> finders.put(step, strategy));
            steps = Stream.concat(steps.stream(), posed.proofsOfLaws().stream()).toList();
            return true;
        }
        last = lastBefore;
        exhausted = exhaustedBefore;
        areModelsExhausted = wereModelsExhausted;
        return false;
    }

    private boolean provesAsPosed(Sequent sequent, ProofStrategy strategy) {
        for (Settings.Attempt attempt : settings.attemptsOf(strategy.tier())) {
            Run run = new Run(attempt, strategy);
            Sequent flat = plain.computeIfAbsent(strategy.form().beforeFlattening(sequent), ProofSearch::flattened);

            if (run.proves(flat)) {
                steps = run.steps;
                traceProof(sequent, run);
                return true;
            }
            last = run.failure;
            trace(strategy, sequent, isExhausted() ? Result.EXHAUSTED : Result.STUCK, run.effort);
            exhausted = isExhausted() && !strategy.stage().isShort() ? last : exhausted;
        }
        return false;
    }

    /** The strategies whose leaves the proof has taken over have their share in it, although they have failed. */
    private void traceProof(Sequent sequent, Run run) {
        trace(run.strategy, sequent, Result.PROVED, run.effort);
        if (attempts.isOn()) {
            steps.stream()
                    .map(finders::get)
                    .filter(finder -> !run.strategy.equals(finder))
                    .distinct()
                    .forEach(finder -> trace(finder, sequent, Result.USED, 0));
        }
    }

    private void trace(ProofStrategy strategy, Sequent sequent, Result result, long effort) {
        attempts.add(Attempt.Kind.STRATEGY, strategy.name(), sequent.name(), result, effort);
    }

    /** An equation of options or records falls into parts that depend on its sides, and that are equations again. */
    static Sequent flattened(Sequent sequent) {
        return EquationOrientation.of(new Flattening(EquationOrientation.of(sequent)).plain());
    }

    /** The proof, once {@link #proves} has answered true. */
    Certificate certificate() {
        return new Certificate(steps);
    }

    private Set<ProofStrategy> contributors() {
        return steps.stream().map(finders::get).collect(Collectors.toSet());
    }

    /** The part at which the search failed, for people. */
    String failure() {
        Failure told = exhausted != null ? exhausted : last;
        return told == null ? "" : told.leaf().readable();
    }

    /** Why it failed there. */
    String reason() {
        Failure told = exhausted != null ? exhausted : last;
        return told == null ? "the settings allow no attempt" : told.reason();
    }

    /** Whether the last strategy failed for want of budget. */
    boolean isExhausted() {
        return last != null && last.isExhausted();
    }

    /**
     * Whether the formula holds; not if the structure leaves that open, as where one goal alone makes all of them
     * false.
     */
    static boolean isSeen(Term formula, Structure structure) {
        try {
            return Evaluator.holds(formula, structure);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private List<Task> tasks(Choice.Alternative alternative) {
        return opened.computeIfAbsent(alternative, it -> it.tasks().get());
    }

    /**
     * The proof of one sequent, in two steps. The first needs no search of small groups, and the outcome is the same
     * whether or not it was taken ahead. For one thread at a time.
     */
    public static final class Goal {
        /** Tries the short strategies alone; the outcome is never {@link Outcome.Refuted}. */
        public static Outcome briefly(Prover prover, Sequent sequent) {
            return briefly(prover, sequent, ProofStrategy.TABLE);
        }

        /** Tries the short ones of these strategies. */
        @SuppressWarnings("exports")
        public static Outcome briefly(Prover prover, Sequent sequent, List<ProofStrategy> table) {
            return prover.briefly(sequent, table);
        }

        private final Prover prover;
        private final Sequent sequent;
        private final List<ProofStrategy> table;
        private final LongAdder effort = new LongAdder();
        private LongConsumer spent = effort::add;
        /** Null before the first step, and after a proof. */
        private @Nullable ProofSearch failed;

        private Outcome.@Nullable Proved proof;
        private Set<ProofStrategy> contributors = Set.of();
        private List<ProofStrategy> opening = List.of();

        /** A proof that has not begun. */
        public Goal(Prover prover, Sequent sequent) {
            this(prover, sequent, ProofStrategy.TABLE);
        }

        /** A proof that has not begun, and uses these strategies in place of {@link ProofStrategy#TABLE}. */
        @SuppressWarnings("exports")
        public Goal(Prover prover, Sequent sequent, List<ProofStrategy> table) {
            this.table = table;
            this.prover = prover;
            this.sequent = sequent;
        }

        /** The strategies that proved a leaf of the proof; none before there is one. */
        @SuppressWarnings("exports")
        public Set<ProofStrategy> contributors() {
            return failed == null ? contributors : failed.contributors();
        }

        /** The proof, if one of the opening strategies finds it. */
        public Optional<Outcome.Proved> glance() {
            if (failed == null && proof == null) {
                ProofSearch search = prover.newSearch(units -> spent.accept(units));
                opening = ProofStrategy.opening(prover.strategies(table, sequent, Stage.SHORT));
                if (opening.stream().anyMatch(strategy -> search.proves(sequent, strategy))) {
                    keep(search);
                } else {
                    failed = search;
                }
            }
            return Optional.ofNullable(proof);
        }

        /** The proof, if the glance finds it, or its search by models does when it is continued. */
        public Optional<Outcome.Proved> persist() {
            if (glance().isEmpty()
                    && failed != null
                    && failed.areModelsExhausted
                    && failed.proves(sequent, ProofStrategy.MODELS_CONTINUED)) {
                keep(failed);
            }
            return Optional.ofNullable(proof);
        }

        private void keep(ProofSearch search) {
            proof = new Outcome.Proved(effort.sum(), search.certificate());
            contributors = search.contributors();
            failed = null;
        }

        /** As {@link Prover#prove(SmallGroups, Patience)}, given the small groups of this sequent. */
        public Outcome prove(SmallGroups small, Patience patience) {
            return prove(small, patience, () -> true);
        }

        /**
         * As {@link #prove(SmallGroups, Patience)}, but makes long attempts only if {@code mayGoOn} allows them
         * once the short ones have failed.
         */
        public Outcome prove(SmallGroups small, Patience patience, BooleanSupplier mayGoOn) {
            if (small.refuted().isPresent()) {
                return small.refuted().get();
            }
            Optional<Outcome.Proved> first = glance();
            small.spend(effort.sumThenReset());
            spent = small::spend;
            return first.isPresent()
                    ? new Outcome.Proved(small.effort(), first.get().certificate())
                    : prover.afterGlance(table, opening, small, patience, mayGoOn, Objects.requireNonNull(failed));
        }
    }

    /** One strategy at work: what it has used, and what failed first. */
    private final class Run {
        private final Effort budget;
        private final Guidance guidance;
        private final ProofStrategy strategy;

        /** The run is given up at the first check that needs more units than these. */
        private final long cap;

        /** Not those of alternatives that failed. */
        private final List<Step> steps = new ArrayList<>();

        private long effort;

        /** Units for the next check. */
        private long limit;

        private boolean isCutShort;

        /** Whether the last check ran out of units. */
        private boolean stopped;

        /** How many leaves have been proved, in any alternative. */
        private int leaves;

        private @Nullable Failure failure;

        Run(Settings.Attempt attempt, ProofStrategy strategy) {
            boolean isShort = strategy.stage().isShort();
            this.strategy = strategy;
            this.budget = attempt.effort();
            this.guidance = new Guidance(strategy.encoding(), attempt.seed(), isShort);
            this.limit = budget.perCheck();
            this.cap = Math.max(1, limit * strategy.tenths() / 10);
        }

        boolean proves(Sequent flat) {
            try {
                if (strategy.encoding().has(EncodingFeature.BY_MODELS)) {
                    return isProvedByModels(new Leaf(List.of(), flat));
                }
                Sequent sequent = Splitting.prepared(
                        forms.computeIfAbsent(
                                Map.entry(flat, strategy.form()),
                                it -> it.getValue().of(flat)),
                        strategy.encoding());
                return all(tasks.computeIfAbsent(
                        new Split(sequent, strategy.cases() != CaseSplitting.BY_SOLVER),
                        it -> Splitting.tasks(sequent, it.hasCases())));
            } catch (ArithmeticException e) {
                // as where a sentinel, the largest long, takes the place of a field to which 1 is added
                failure = new Failure(
                        new Leaf(List.of(), flat), "it leads to an integer beyond the range of long", false);
                return false;
            }
        }

        private boolean isProvedByModels(Leaf whole) {
            if (whole.sequent().goal().formula().equals(Literal.TRUE)) {
                return true;
            }
            InstanceSearch search = searches.computeIfAbsent(whole.sequent(), InstanceSearch::new);
            InstanceSolver.Result result = guided.byModels().refute(search, guidance.seed(), cap);
            spend(result.check().effort());
            areModelsExhausted = result.check().exhausted();
            if (result.refutation().isEmpty()) {
                failure = new Failure(
                        whole, result.check().reason(), result.check().exhausted());
                return false;
            }
            Step step = new Step(whole, guidance, budget.perCheck(), result.refutation());
            finders.put(step, strategy);
            steps.add(step);
            return true;
        }

        private boolean all(List<Task> parts) {
            for (Task task : parts) {
                if (!(task instanceof Leaf leaf ? isProved(leaf) : any((Choice) task))) {
                    return false;
                }
            }
            return true;
        }

        /**
         * Tries all alternatives with a small budget, then retries with the full budget those that ran out. The first
         * one is often right; of the others, those that are false in small groups are skipped. If all fail, it reports
         * the failure of the alternative that got furthest.
         */
        private boolean any(Choice choice) {
            long full = limit;
            Failure nearest = null;
            int furthest = -1;
            List<Choice.Alternative> open = choice.alternatives();
            if (forTests <= 0) {
                // untested guesses would take the budget of every strategy; the last alternative guesses no witness
                open = open.subList(open.size() - 1, open.size());
            }
            List<Structure> seen = new ArrayList<>();
            for (long units = Math.max(1, full / SHORT); !open.isEmpty(); units = full) {
                List<Choice.Alternative> exhausted = new ArrayList<>();
                for (int i = 0; i < open.size(); i++) {
                    Choice.Alternative alternative = open.get(i);
                    boolean isTested = nearest != null || (!choice.isFirstLikely() && i + 1 < open.size());
                    if (isTested && units < full && isRefuted(alternative, seen)) {
                        continue;
                    }
                    int before = leaves;
                    int kept = steps.size();
                    long given = nearest == null ? full : units;
                    limit = given;
                    boolean shown = all(tasks(alternative));
                    limit = full;
                    if (shown || isCutShort) {
                        return shown;
                    }
                    steps.subList(kept, steps.size()).clear();
                    if (leaves - before > furthest) {
                        furthest = leaves - before;
                        nearest = failure;
                    }
                    if (stopped && given < full) {
                        exhausted.add(alternative);
                    }
                }
                open = exhausted;
            }
            failure = nearest;
            return false;
        }

        /**
         * Whether a small group shows that what has to be proved for the alternative is false.
         *
         * @param seen the counterexamples to other alternatives; most refute this one too
         */
        private boolean isRefuted(Choice.Alternative alternative, List<Structure> seen) {
            for (Task task : tasks(alternative)) {
                if (task instanceof Leaf leaf
                        && tested.computeIfAbsent(
                                ByteBuffer.wrap(new Fingerprint().of(leaf.sequent())),
                                key -> isRefuted(leaf.sequent(), seen))) {
                    return true;
                }
            }
            return false;
        }

        private boolean isRefuted(Sequent leaf, List<Structure> seen) {
            List<Term> counterexample =
                    new ArrayList<>(List.of(Terms.not(leaf.goal().formula())));
            leaf.hypotheses().forEach(each -> counterexample.add(0, each.formula()));
            if (seen.stream()
                    .anyMatch(structure -> counterexample.stream().allMatch(each -> isSeen(each, structure)))) {
                return true;
            }
            for (int n = SMALL; n > 1 && forTests > 0; n--) {
                SearchResult search = finite.refute(leaf, n, settings.finite().perCheck() / BRIEF);
                spend(search.effort());
                forTests -= search.effort();
                if (search instanceof SearchResult.Found found) {
                    seen.add(found.structure());
                    return true;
                }
            }
            return false;
        }

        private boolean isProved(Leaf leaf) {
            Step step = proved.get(leaf.sequent());
            if (step == null) {
                Check check = check(leaf);
                if (check.verdict() != Check.Verdict.UNSATISFIABLE) {
                    failure = new Failure(leaf, check.reason(), check.exhausted());
                    return false;
                }
                step = new Step(leaf, guidance, budget.perCheck());
                proved.put(leaf.sequent(), step);
                finders.put(step, strategy);
            }
            leaves++;
            steps.add(step);
            return true;
        }

        private Check check(Leaf leaf) {
            long units = Math.min(budget.perSequent() - effort, limit);
            if (units <= 0) {
                isCutShort = true;
                return Check.outOfUnits(0, budget.perSequent());
            }
            Asked asked = new Asked(leaf.sequent(), guidance, Math.min(units, cap));
            Check check = checked.get(asked);
            if (check == null) {
                check = guided.check(leaf, guidance, asked.units());
                spend(check.effort());
                checked.put(asked, check);
            }
            stopped = check.exhausted();
            isCutShort |= stopped && cap < units;
            return check;
        }

        private void spend(long units) {
            effort += units;
            spent.accept(units);
        }
    }
}
