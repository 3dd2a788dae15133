package dev.earshot.verifier.smt;

import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.fingerprint.Fingerprint;
import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.reduction.Choice;
import dev.earshot.verifier.reduction.Flattening;
import dev.earshot.verifier.reduction.Leaf;
import dev.earshot.verifier.reduction.Splitting;
import dev.earshot.verifier.reduction.Task;
import dev.earshot.verifier.smt.GuidedSolver.Guidance;
import dev.earshot.verifier.smt.script.Script;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Proves sequents for every n, or finds structures that refute them.
 *
 * <p>Verdicts depend on the sequent and the settings only, not on the speed of the machine, as long as no check runs
 * into the wall-clock limit (about twenty times what its budget takes). Any number of threads may use one prover.
 */
public final class Prover {
    /** Each witness first gets this fraction of the budget: a wrong one often takes all of it, the right one little. */
    private static final int GLANCE = 10;
    /**
     * Larger groups, where a proof has failed, get this fraction of the budget each: a counterexample there is found
     * quickly.
     */
    private static final int LOOK = 4;
    /** Witnesses are tried on groups up to this size before a proof is. */
    private static final int SMALL = 3;
    /** How much larger groups are searched where the hypotheses exclude the smaller ones. */
    private static final int FURTHER = 2;

    private final Settings settings;
    private final Z3 z3;
    private final GuidedSolver guided;
    private final FiniteSolver finite;

    /**
     * A prover with these settings.
     *
     * @throws UnsupportedPlatformException if Z3 cannot be loaded here
     * @throws AssertionError if another version of Z3 than the pinned one is loaded
     */
    public Prover(Settings settings) {
        this.settings = settings;
        this.z3 = new Z3();
        this.guided = new GuidedSolver(z3);
        this.finite = new FiniteSolver(z3);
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
        WHOLE,
        /** Without the hardest attempt, and without larger groups; for where a proof would not say much. */
        LITTLE,
        /** A glance at each attempt, and larger groups as usual; for a claim that is left open elsewhere. */
        GLANCE
    }

    /**
     * Searches small counterexamples, as before every proof, for sequents with the same hypotheses. If none of them has
     * one, a single search shows that.
     *
     * @return the result for each sequent
     */
    public List<SmallGroups> searched(List<Sequent> alike, int least) {
        List<SmallGroups> all =
                alike.stream().map(each -> new SmallGroups(each, least)).toList();
        for (int n = least; n <= Math.max(settings.nCheck(), nearest(least)); n++) {
            search(all.stream().filter(each -> each.refuted().isEmpty()).toList(), n);
        }
        return all;
    }

    private void search(List<SmallGroups> alike, int n) {
        List<SmallGroups> open = alike;
        while (open.size() > 1) {
            Sequent first = open.get(0).sequent();
            List<Term> goals =
                    open.stream().map(each -> each.sequent().goal().formula()).toList();
            SearchResult search = finite.refuteLikelyValid(
                    first.withGoal("all of " + goals.size(), Terms.and(goals)),
                    n,
                    settings.finite().perCheck());
            long share = search.effort() / open.size();
            open.forEach(each -> each.spend(share));
            if (search instanceof SearchResult.None) {
                open.forEach(each -> each.found(n, search));
                return;
            }
            if (!(search instanceof SearchResult.Found found)) {
                break;
            }
            // each gets a counterexample of its own, whatever else is asked at the same time
            Map<Boolean, List<SmallGroups>> holds = open.stream()
                    .collect(Collectors.partitioningBy(
                            each -> isSeen(each.sequent().goal().formula(), found.structure())));
            holds.get(false).forEach(each -> searchAlone(each, n));
            open = holds.get(true);
        }
        open.forEach(each -> searchAlone(each, n));
    }

    /**
     * Whether the goal holds; not if the structure leaves that open, as where one goal alone makes all of them false.
     */
    private static boolean isSeen(Term goal, Structure structure) {
        try {
            return Evaluator.holds(goal, structure);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private void searchAlone(SmallGroups small, int n) {
        SearchResult search =
                finite.refuteLikelyValid(small.sequent(), n, settings.finite().perCheck());
        small.spend(search.effort());
        small.found(n, search);
    }

    /** The least group, if it can be searched at all. */
    private int nearest(int least) {
        return least <= settings.nMax() + FURTHER ? least : 0;
    }

    /**
     * Searches for a proof, and for counterexamples in larger groups than were searched before.
     *
     * @throws AssertionError if the parts of the prover contradict each other
     */
    public Outcome prove(SmallGroups small, Patience patience) {
        if (small.refuted().isPresent()) {
            return small.refuted().get();
        }
        boolean patient = patience == Patience.WHOLE;
        int hardest = settings.attempts().size() - 1;
        int tries = patient ? hardest + 1 : Math.max(1, hardest);
        Sequent whole = small.sequent();
        Attempts attempts = new Attempts(small);
        Relevance relevance = new Relevance(finite, settings.finite().perCheck() / GLANCE, whole, small.least());
        Sequent needed = whole;
        // the right attempt is usually quick, and a wrong one takes all its budget: so each gets a glance first
        Proof last = attempts.glance(whole, 0, true);
        if (!last.succeeded) {
            needed = needed(small, relevance, Math.max(settings.nCheck(), small.least()));
        }
        for (int i = 0; !last.succeeded && i < hardest; i++) {
            last = attempts.glance(needed, i, true);
        }
        if (!last.succeeded) {
            last = attempts.glance(whole, 0, false);
        }
        for (int i = 0; !last.succeeded && i < hardest; i++) {
            last = attempts.glance(needed, i, false);
        }
        if (!last.succeeded && patience == Patience.GLANCE) {
            return isRefutedFurther(small, LOOK)
                    ? small.refuted().get()
                    : new Outcome.Unknown(
                            last.failure.readable(),
                            "it got only a short attempt, since an earlier part of this claim is open",
                            small.held(),
                            labels(needed),
                            small.effort());
        }
        if (!last.succeeded) {
            last = attempts.full(whole, 0);
        }
        for (int i = 0; !last.succeeded && i < tries; i++) {
            // further proofs that fail cost far more than a glance at larger groups
            if (patient && (i > 0 || hardest == 0) && isRefutedFurther(small, i == hardest ? LOOK : GLANCE)) {
                return small.refuted().get();
            }
            if (i > 0) {
                needed = needed(small, relevance, settings.nMax());
            }
            last = attempts.full(needed, i);
            // what only larger groups need is among all
            if (i > 0 && i < hardest && !last.succeeded) {
                last = attempts.full(whole, i);
            }
        }
        if (last.succeeded) {
            return new Outcome.Proved(small.effort(), last.certificate());
        }
        return new Outcome.Unknown(last.failure.readable(), last.reason, small.held(), labels(needed), small.effort());
    }

    private static Sequent needed(SmallGroups small, Relevance relevance, int largest) {
        long before = relevance.effort();
        Sequent needed = relevance.upTo(Math.min(largest, small.next() - 1));
        small.spend(relevance.effort() - before);
        return needed;
    }

    /** The attempts at one goal. None is made twice. */
    private final class Attempts {
        private record Key(Sequent sequent, int index, boolean oldestFirst) {}

        private final SmallGroups small;
        private final Map<Key, Proof> made = new HashMap<>();
        private final Map<ByteBuffer, Boolean> tested = new HashMap<>();

        Attempts(SmallGroups small) {
            this.small = small;
        }

        Proof glance(Sequent sequent, int index, boolean oldestFirst) {
            return of(new Key(sequent, index, oldestFirst), GLANCE);
        }

        Proof full(Sequent sequent, int index) {
            return of(new Key(sequent, index, false), 1);
        }

        /** The attempt, given up at the first check that needs more than this fraction of its budget. */
        private Proof of(Key key, int fraction) {
            Proof proof = made.get(key);
            if (proof == null || proof.isCutShort && fraction == 1) {
                proof = new Proof(settings.attempts().get(key.index()), key.oldestFirst(), tested);
                proof.cap = Math.max(1, proof.limit / fraction);
                proof.succeeded = proof.of(new Flattening(key.sequent()).plain());
                small.spend(proof.effort);
                made.put(key, proof);
            }
            return proof;
        }
    }

    /**
     * Whether a larger group than was searched so far has a counterexample.
     *
     * @param fraction the fraction of the budget that a search gets; if a partial budget runs out, larger groups are
     *     left for later
     */
    private boolean isRefutedFurther(SmallGroups small, int fraction) {
        for (int n = small.next(); n <= Math.max(settings.nMax(), nearest(small.least())); n++) {
            SearchResult search =
                    finite.refute(small.sequent(), n, settings.finite().perCheck() / fraction);
            small.spend(search.effort());
            if (search instanceof SearchResult.GaveUp && fraction > LOOK) {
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
        Sequent plain = new Flattening(sequent).plain();
        long effort = 0;
        Proof last = null;
        Map<ByteBuffer, Boolean> tested = new HashMap<>();
        for (Settings.Attempt attempt : settings.attempts()) {
            last = new Proof(attempt, false, tested);
            boolean proved = last.of(plain);
            effort += last.effort;
            if (proved) {
                return new Outcome.Proved(effort, last.certificate());
            }
        }
        return new Outcome.Unknown(last.failure.readable(), last.reason, Optional.empty(), labels(sequent), effort);
    }

    private static List<String> labels(Sequent sequent) {
        return sequent.hypotheses().stream().map(Labelled::label).toList();
    }

    /**
     * Whether it was found that no structure of any size satisfies the hypotheses; only a little effort is spent on it.
     */
    public boolean contradictory(String name, List<Labelled> hypotheses) {
        Sequent never = new Sequent(name, hypotheses, new Labelled("never", Literal.FALSE));
        Settings.Attempt usual = settings.attempts().get(0);
        Effort little = new Effort(usual.effort().perCheck(), usual.effort().perCheck());
        Proof proof = new Proof(new Settings.Attempt(usual.tier(), little, usual.seed()), false, new HashMap<>());
        return proof.of(new Flattening(never).plain());
    }

    /** Searches for a structure of n processes in which the hypotheses hold and the goal does not. */
    public SearchResult refute(Sequent sequent, int n) {
        return finite.refute(sequent, n, settings.finite().perCheck());
    }

    /**
     * Searches for a structure of n processes in which the hypotheses hold: if there is one, they are not
     * contradictory.
     */
    public SearchResult satisfiable(String name, List<Labelled> hypotheses, int n) {
        return finite.satisfy(name, hypotheses, n, settings.finite().perCheck());
    }

    /** The texts of the {@link #evidence}. */
    public List<String> scripts(Certificate certificate) {
        return evidence(certificate).stream().map(Script::text).toList();
    }

    /**
     * The proof as scripts for any SMT-LIB 2 solver, each complete and each unsatisfiable; none if the proof needs no
     * solver. They hold the instances that were used in place of quantifiers, so a solver needs neither our patterns
     * nor our luck; where the instances cannot be extracted, the quantifiers stay.
     */
    public List<Script> evidence(Certificate certificate) {
        return certificate.steps().stream()
                .flatMap(step -> guided.evidence(step.leaf(), step.guidance(), step.units()).stream())
                .toList();
    }

    /** The labels of what the proof used, as far as the solver tells, among them those of axioms. */
    public Set<String> core(Certificate certificate) {
        Set<String> labels = new LinkedHashSet<>();
        for (Certificate.Step step : certificate.steps()) {
            labels.addAll(guided.core(step.leaf(), step.guidance(), step.units()));
        }
        return labels;
    }

    /**
     * What has to be shown for the sequent: all of these parts. The scripts have quantifiers, with the patterns that
     * the prover uses.
     */
    public List<Part> parts(Sequent sequent) {
        return parts(Splitting.tasks(new Flattening(sequent).plain()));
    }

    private List<Part> parts(List<Task> tasks) {
        List<Part> parts = new ArrayList<>();
        for (Task task : tasks) {
            if (task instanceof Leaf leaf) {
                parts.add(new Part.Script(
                        guided.script(leaf, settings.attempts().get(0).tier())));
            } else if (task instanceof Choice choice) {
                parts.add(new Part.AnyOf(
                        choice.goal(),
                        choice.alternatives().stream()
                                .map(it ->
                                        new Part.Way(it.name(), parts(it.tasks().get())))
                                .toList()));
            }
        }
        return parts;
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

    /** One attempt at a proof: what was used and what failed first. */
    private final class Proof {
        private final Settings.Attempt attempt;
        private final Guidance guidance;
        /** Whether small groups refute a leaf, by its fingerprint; the attempts at one goal share that. */
        private final Map<ByteBuffer, Boolean> tested;

        private long effort;
        /** Units for the next check. */
        private long limit;

        /** The attempt is given up at the first check that needs more units than these. */
        private long cap = Long.MAX_VALUE;

        private boolean isCutShort;
        /** Whether the last check that failed ran out of units. */
        private boolean stopped;

        /** How many leaves have been proved. */
        private int leaves;

        /** Those that count: not those of alternatives that failed. */
        private final List<Leaf> proved = new ArrayList<>();

        private Leaf failure;
        private String reason = "";
        private boolean succeeded;

        Proof(Settings.Attempt attempt, boolean oldestFirst, Map<ByteBuffer, Boolean> tested) {
            this.tested = tested;
            this.guidance = new Guidance(attempt.tier(), attempt.seed(), oldestFirst);
            this.attempt = attempt;
            this.limit = attempt.effort().perCheck();
        }

        Certificate certificate() {
            return Certificate.of(proved, guidance, attempt.effort().perCheck());
        }

        /** Whether the sequent, whose functions are plain, was proved. */
        boolean of(Sequent plain) {
            try {
                return all(Splitting.tasks(plain));
            } catch (ArithmeticException e) {
                // as where a sentinel, the largest long, takes the place of a field to which 1 is added
                failure = new Leaf(List.of(), plain);
                reason = "it leads to an integer beyond those of long";
                return false;
            }
        }

        private boolean all(List<Task> tasks) {
            for (Task task : tasks) {
                if (!(task instanceof Leaf leaf ? proved(leaf) : any((Choice) task))) {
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
            Leaf outer = failure;
            String outerReason = reason;
            Leaf nearest = null;
            String nearestReason = "";
            int furthest = -1;
            List<Choice.Alternative> open = choice.alternatives();
            List<Structure> seen = new ArrayList<>();
            for (long budget = Math.max(1, full / GLANCE); !open.isEmpty(); budget = full) {
                List<Choice.Alternative> exhausted = new ArrayList<>();
                for (Choice.Alternative alternative : open) {
                    boolean isLastResort = alternative == open.get(open.size() - 1);
                    boolean isTested = nearest != null || !choice.isFirstLikely() && !isLastResort;
                    if (isTested && budget < full && isRefuted(alternative, seen)) {
                        continue;
                    }
                    int before = leaves;
                    int kept = proved.size();
                    failure = null;
                    limit = nearest == null ? full : budget;
                    boolean shown = all(alternative.tasks().get());
                    limit = full;
                    if (shown) {
                        failure = outer;
                        reason = outerReason;
                        return true;
                    }
                    if (isCutShort) {
                        return false;
                    }
                    proved.subList(kept, proved.size()).clear();
                    if (leaves - before > furthest) {
                        furthest = leaves - before;
                        nearest = failure;
                        nearestReason = reason;
                    }
                    if (stopped && budget < full) {
                        exhausted.add(alternative);
                    }
                }
                open = exhausted;
            }
            failure = outer != null ? outer : nearest;
            reason = outer != null ? outerReason : nearestReason;
            return false;
        }

        /**
         * Whether a small group shows that what has to be proved for the alternative is false.
         *
         * @param seen the counterexamples to other alternatives; most refute this one too
         */
        private boolean isRefuted(Choice.Alternative alternative, List<Structure> seen) {
            for (Task task : alternative.tasks().get()) {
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
            for (int n = SMALL; n > 1; n--) {
                SearchResult search = finite.refute(leaf, n, settings.finite().perCheck() / GLANCE);
                effort += search.effort();
                if (search instanceof SearchResult.Found found) {
                    seen.add(found.structure());
                    return true;
                }
            }
            return false;
        }

        private boolean proved(Leaf leaf) {
            long left = attempt.effort().perSequent() - effort;
            if (left <= 0) {
                return failed(leaf, "the budget of " + attempt.effort().perSequent() + " units is exhausted");
            }
            long units = Math.min(left, limit);
            Check check = guided.check(leaf, guidance, Math.min(units, cap));
            stopped = check.exhausted();
            isCutShort |= stopped && cap < units;
            effort += check.effort();
            if (check.verdict() != Check.Verdict.UNSATISFIABLE) {
                return failed(leaf, check.reason());
            }
            leaves++;
            proved.add(leaf);
            return true;
        }

        private boolean failed(Leaf leaf, String why) {
            if (failure == null) {
                failure = leaf;
                reason = why;
            }
            return false;
        }
    }
}
