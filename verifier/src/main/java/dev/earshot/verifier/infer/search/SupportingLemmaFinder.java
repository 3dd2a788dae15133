package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.infer.clauses.CandidateClause;
import dev.earshot.verifier.infer.clauses.ClauseGrammar;
import dev.earshot.verifier.infer.clauses.LiteralValuation;
import dev.earshot.verifier.infer.clauses.SeparatingClauseFinder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.structure.Structure;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds a few lemmas that the examples allow, and from which a goal follows in small groups. */
final class SupportingLemmaFinder {
    /** A lemma that needs more new ones, or more counterexamples, is a bad choice. */
    private static final int MOST_NEW = 5;

    private static final int MOST_COUNTEREXAMPLES = 30;
    /** A claim cannot be exchanged, and gets this many times as much. */
    private static final int FOR_CLAIMS = 4;

    /** A conjecture that no run has broken is probably true, and the clauses that would replace it are its variants. */
    private static final int FOR_CONJECTURES = 2;
    /** After so many counterexamples the best lemma stays, so that the choice converges. */
    private static final int SETTLING = 12;

    /** Of so many counterexamples that known clauses exclude, one is searched for further clauses. */
    private static final int SEARCHED = 3;

    /** A goal with fewer counterexamples is likely to follow from conjectures as they are. */
    private static final int BEFORE_EXCEPTIONS = 12;

    /** Of its cost; a conjecture has half, and any other clause the whole. */
    private static final double PRICE_WITH_EXCEPTION = 0.6;

    private static final int LARGE_POOL = 600;

    private final ClauseGrammar grammar;
    private final ReachableStateSamples examples;
    private final InductionChecker induction;
    private final LemmaRefuter refuter;
    private final LemmaPool pool;
    private final FieldCones cones;
    private final InferenceBudget budget;
    /** What has supported one goal is likely to support another. */
    private final Set<CandidateLemma> tried = new LinkedHashSet<>();

    private int counterexamples;

    SupportingLemmaFinder(
            ClauseGrammar grammar,
            ReachableStateSamples examples,
            InductionChecker induction,
            LemmaRefuter refuter,
            LemmaPool pool,
            FieldCones cones,
            InferenceBudget budget) {
        this.grammar = grammar;
        this.examples = examples;
        this.induction = induction;
        this.refuter = refuter;
        this.pool = pool;
        this.cones = cones;
        this.budget = budget;
    }

    /** How many counterexamples no conjecture excluded, so that clauses were searched. */
    int counterexamples() {
        return counterexamples;
    }

    /**
     * The lemmas that the goal needs. New ones are chosen anew after each counterexample, since the shortest clause
     * against the first is seldom the reason why the goal holds.
     *
     * @param free lemmas that are in use
     * @param likely lemmas that are preferred to new ones, the most welcome first
     */
    Optional<List<CandidateLemma.AtPoint>> support(
            ProofGraphNode goal, List<CandidateLemma.AtPoint> free, Supplier<List<CandidateLemma.AtPoint>> likely) {
        List<CandidateLemma.AtPoint> known = free;
        InductionChecker.Answer answer = induction.check(goal, known);
        if (goal.form.isInitial() && answer.counterexample().isPresent()) {
            examples.add(0, grammar.views(answer.counterexample().get().get(), goal.form.atEnd()));
            return Optional.empty();
        }
        if (answer.counterexample().isPresent()) {
            known = joined(free, likely.get());
            answer = induction.check(goal, known);
        }
        if (answer.counterexample().isPresent() && isFalse(goal, answer)) {
            return Optional.empty();
        }
        if (answer.counterexample().isPresent() && examples.isOfPhaseStart(goal.form.round())) {
            known = joined(
                    known,
                    pool.localFacts(goal.form.round(), cones.closed(goal)).stream()
                            .filter(it -> !goal.unhelpful.contains(it.lemma()))
                            .toList());
            known = known.stream()
                    .filter(it -> free.contains(it) || it.lemma().isPlausible(it.point(), examples))
                    .toList();
            answer = induction.check(goal, known);
        }
        List<CandidateLemma.AtPoint> chosen = List.of();
        if (answer.counterexample().isPresent()) {
            Attempt attempt = new Attempt(goal, known);
            chosen = attempt.choice();
            answer = chosen.isEmpty() ? answer : induction.check(goal, joined(known, chosen));
            while (answer.counterexample().isPresent()) {
                if ((answer.group().isWeighted() && isFalse(goal, answer))
                        || !attempt.excludes(answer.counterexample().get().get())) {
                    return Optional.empty();
                }
                chosen = attempt.choice();
                if (attempt.isHopeless(chosen)) {
                    return Optional.empty();
                }
                answer = induction.check(goal, joined(known, chosen));
            }
        }
        chosen.forEach(it -> tried.add(it.lemma()));
        goal.isCostly = answer.isCostly();
        if (!answer.isCostly()) {
            return Optional.of(minimal(goal, answer.needed(), free, chosen));
        }
        List<CandidateLemma.AtPoint> sure =
                answer.needed().stream().filter(free::contains).toList();
        return sufficient(goal, joined(sure, chosen), joined(known, chosen)).or(() -> support(goal, free, likely));
    }

    /** Whether a run breaks the lemma of a goal that has this counterexample. */
    private boolean isFalse(ProofGraphNode goal, InductionChecker.Answer failure) {
        return !goal.isClaimed() && refuter.refutes(goal.keeps.orElseThrow(), failure.group());
    }

    /**
     * Adds one of the known lemmas against each counterexample. Where the solver takes long to tell that a goal holds,
     * it is still quick to find those. Empty if none of the lemmas excludes one, which the solver had overlooked.
     */
    private Optional<List<CandidateLemma.AtPoint>> sufficient(
            ProofGraphNode goal, List<CandidateLemma.AtPoint> start, List<CandidateLemma.AtPoint> known) {
        List<CandidateLemma.AtPoint> needed = new ArrayList<>(start);
        goal.keeps.filter(it -> known.contains(it) && !start.contains(it)).ifPresent(needed::add);
        while (!needed.containsAll(known)) {
            Optional<Structure> step =
                    induction.check(goal, needed).counterexample().map(Supplier::get);
            if (step.isEmpty()) {
                break;
            }
            Optional<CandidateLemma.AtPoint> excluding = known.stream()
                    .filter(it -> !needed.contains(it) && it.isFalseIn(step.get()))
                    .findFirst();
            if (excluding.isEmpty() && goal.overlooked.size() < MOST_NEW) {
                goal.overlooked.add(step.get());
                return Optional.empty();
            }
            needed.addAll(excluding.map(List::of).orElse(known));
        }
        return Optional.of(needed.stream().distinct().toList());
    }

    static List<CandidateLemma.AtPoint> joined(List<CandidateLemma.AtPoint> one, List<CandidateLemma.AtPoint> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    /** Between good rounds, a lemma is an invariant if it may be one. */
    CandidateLemma.AtPoint placed(CandidateLemma lemma, GoalForm form) {
        return lemma.at(
                form.point() == form.round() || lemma.isPlausible(form.round(), examples)
                        ? form.round()
                        : form.point());
    }

    /**
     * Drops the likely lemmas that the goal can do without, and those in use that count, since each count that is assumed
     * in vain slows the prover down. Each chosen lemma is the only one against some counterexample.
     */
    private List<CandidateLemma.AtPoint> minimal(
            ProofGraphNode goal,
            List<CandidateLemma.AtPoint> enough,
            List<CandidateLemma.AtPoint> free,
            List<CandidateLemma.AtPoint> chosen) {
        List<CandidateLemma.AtPoint> needed = enough;
        for (int i = enough.size() - 1; i >= 0; i--) {
            CandidateLemma.AtPoint each = enough.get(i);
            if (needed.contains(each) && !free.contains(each) && !chosen.contains(each)) {
                needed = without(goal, each, joined(free, needed)).orElse(needed);
            }
        }
        for (CandidateLemma.AtPoint each : needed) {
            if (needed.contains(each)
                    && each.counts()
                    && free.contains(each)
                    && !goal.keeps.equals(Optional.of(each))) {
                needed = without(goal, each, needed).orElse(needed);
            }
        }
        return needed;
    }

    /** Those of the other lemmas from which the goal follows, if it does. */
    Optional<List<CandidateLemma.AtPoint>> without(
            ProofGraphNode goal, CandidateLemma.AtPoint dropped, List<CandidateLemma.AtPoint> lemmas) {
        InductionChecker.Answer answer = induction.check(
                goal, lemmas.stream().filter(it -> !it.equals(dropped)).toList());
        return answer.holds() ? Optional.of(answer.needed()) : Optional.empty();
    }

    private final class Attempt {
        private final ProofGraphNode goal;
        private final int point;
        private final Set<Function> cone;
        private final BitSet near;
        private final BitSet wide;
        private final Map<BitSet, SeparatingClauseFinder> finders = new HashMap<>();
        /** The known lemmas, and then those that have settled. */
        private final List<CandidateLemma> given = new ArrayList<>();

        private final int known;
        private int states;

        Attempt(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed) {
            this.goal = goal;
            this.point = goal.form.point();
            examples.extendTo(ReachableStateSamples.FOR_SEARCHING);
            this.cone = cones.closed(goal);
            this.near = grammar.relatedOver(cones.direct(goal));
            this.wide = grammar.over(cone);
            assumed.forEach(each -> given.add(each.lemma()));
            this.known = given.size();
            goal.cover.retain(this::isWelcome);
            tried.forEach(this::prefer);
        }

        private void prefer(CandidateLemma lemma) {
            if (lemma.speaksOnlyOf(cone) && isWelcome(lemma)) {
                goal.cover.offer(lemma, lemma.cost / 2, pool.strength(lemma));
            }
        }

        /** Lemmas against the counterexamples so far. */
        List<CandidateLemma.AtPoint> choice() {
            List<CandidateLemma> chosen = new ArrayList<>(goal.cover.choice(given));
            budget.spend((long) goal.cover.candidates() * (1 + chosen.size()));
            if (states > 0 && states % SETTLING == 0 && !chosen.isEmpty()) {
                given.add(chosen.remove(0));
            }
            chosen.addAll(0, given.subList(known, given.size()));
            return chosen.stream().map(it -> placed(it, goal.form)).toList();
        }

        boolean isHopeless(List<CandidateLemma.AtPoint> chosen) {
            int patience = goal.isClaimed()
                    ? FOR_CLAIMS
                    : pool.isConjectured(goal.keeps.orElseThrow().lemma()) ? FOR_CONJECTURES : 1;
            return chosen.size() > patience * MOST_NEW || states > patience * MOST_COUNTEREXAMPLES;
        }

        /** Whether some lemma excludes the first state of this counterexample. */
        boolean excludes(Structure step) {
            states++;
            if (separate(grammar.views(step))) {
                return true;
            }
            // what fails here fails in its variants too
            goal.keeps
                    .filter(any -> !goal.isClaimed() && goal.unhelpful.isEmpty())
                    .ifPresent(kept -> examples.concede(
                            kept.point(),
                            grammar.views(step, goal.form.atEnd()),
                            grammar.over(Rewriting.functions(kept.term()))));
            return false;
        }

        /** The longer a goal resists, the longer are the clauses that are looked at. */
        private boolean separate(List<LiteralValuation> start) {
            List<CandidateLemma> conjectures = new ArrayList<>(pool.conjecturesAgainst(start, point));
            conjectures.forEach(this::prefer);
            if (goal.cover.counterexamples() >= BEFORE_EXCEPTIONS
                    && conjectures.stream().noneMatch(it -> it.clause().counts() && isWelcome(it))) {
                List<CandidateLemma> mended = pool.exceptionsAgainst(start, point, cone).stream()
                        .filter(it -> it.speaksOnlyOf(cone) && isWelcome(it))
                        .toList();
                mended.forEach(it -> goal.cover.offer(it, PRICE_WITH_EXCEPTION * it.cost, pool.strength(it)));
                conjectures.addAll(mended);
            }
            List<CandidateClause> excluding = goal.cover.add(start);
            // the samples have few keys, so many false clauses about keys pass them
            boolean isEnough =
                    grammar.hasKeys() && conjectures.stream().anyMatch(it -> excluding.contains(it.clause()));
            if (isEnough || (!excluding.isEmpty() && states % SEARCHED != 0)) {
                return true;
            }
            counterexamples += excluding.isEmpty() ? 1 : 0;
            int all = SeparatingClauseFinder.FORMS.size();
            int least = states < 2 || goal.cover.candidates() > LARGE_POOL ? 2 : states < 5 ? 4 : 6;
            return finder(near).separate(start, excluding, least, 7, this::offer)
                    || (!wide.equals(near) && finder(wide).separate(start, excluding, 1, 6, this::offer))
                    || finder(near).separate(start, excluding, 1, all - 1, this::offer)
                    || (goal.isClaimed() && finder(grammar.all()).separate(start, excluding, 1, all, this::offer));
        }

        private SeparatingClauseFinder finder(BitSet literals) {
            return finders.computeIfAbsent(
                    literals, any -> new SeparatingClauseFinder(grammar, examples.at(point), literals, budget::spend));
        }

        /** The claim of a good round cannot speak of the initial state. */
        private boolean isWelcome(CandidateLemma lemma) {
            return lemma.isPlausible(point, examples)
                    && !goal.unhelpful.contains(lemma)
                    && (point == goal.form.round()
                            || !Rewriting.speaksOfStart(lemma.at(point).term()));
        }

        private boolean offer(CandidateClause clause) {
            CandidateLemma lemma = pool.lemma(clause);
            boolean isWelcome = isWelcome(lemma);
            if (isWelcome) {
                goal.cover.offer(lemma, lemma.cost, pool.strength(lemma));
            }
            return isWelcome;
        }
    }
}
