package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.inference.clauses.CandidateClause;
import dev.earshot.verifier.inference.clauses.ClauseGrammar;
import dev.earshot.verifier.inference.clauses.LiteralValuation;
import dev.earshot.verifier.inference.clauses.SeparatingClauseFinder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds a few lemmas that the examples allow, and from which a goal follows in small groups. */
final class SupportingLemmaFinder {
    /** A lemma that needs more new ones, or more counterexamples, is a bad choice. */
    private static final int MOST_NEW = 5;

    private static final int MOST_COUNTEREXAMPLES = 30;
    /** A claim cannot be exchanged, and gets this many times as much. */
    private static final int FOR_CLAIMS = 5;
    /** After so many counterexamples the best lemma stays, so that the choice converges. */
    private static final int SETTLING = 12;

    private static final int REMEMBERED = 60;
    private static final int LARGE_POOL = 600;

    private final ClauseGrammar grammar;
    private final ReachableStateSamples examples;
    private final InductionChecker induction;
    private final InferenceBudget budget;
    private final Map<String, CandidateLemma> lemmas = new HashMap<>();
    /** What has supported one goal is likely to support another. */
    private final Set<CandidateLemma> tried = new LinkedHashSet<>();

    private final List<List<LiteralValuation>> counterexamples = new ArrayList<>();

    SupportingLemmaFinder(
            ClauseGrammar grammar, ReachableStateSamples examples, InductionChecker induction, InferenceBudget budget) {
        this.grammar = grammar;
        this.examples = examples;
        this.induction = induction;
        this.budget = budget;
    }

    int candidates() {
        return lemmas.size();
    }

    int counterexamples() {
        return counterexamples.size();
    }

    private CandidateLemma lemma(CandidateClause clause) {
        Term term = clause.term(grammar);
        return lemmas.computeIfAbsent(
                CandidateClause.key(term), any -> new CandidateLemma(clause, term, clause.cost(grammar)));
    }

    /** The clauses as lemmas, at each of the points where no example contradicts them; the cheapest first. */
    List<CandidateLemma.AtPoint> plausible(List<CandidateClause> clauses, IntStream points) {
        budget.spend(clauses.size() * InferenceBudget.STATE);
        return points.boxed()
                .flatMap(point -> clauses.stream()
                        .filter(it -> !it.excludes(examples.at(point)))
                        .map(it -> lemma(it).at(point)))
                .distinct()
                .sorted(Comparator.comparingDouble(it -> it.lemma().cost))
                .toList();
    }

    /** Lets these lemmas count as cheap when new ones are chosen. */
    void prefer(List<CandidateLemma.AtPoint> likely) {
        likely.forEach(each -> tried.add(each.lemma()));
    }

    static List<CandidateLemma.AtPoint> at(List<CandidateLemma.AtPoint> lemmas, int round) {
        return lemmas.stream().filter(each -> each.point() == round).toList();
    }

    /**
     * The lemmas that the goal needs. They are chosen anew after each counterexample, since the shortest clause against
     * the first is seldom the reason why the goal holds.
     *
     * @param known lemmas that are preferred to new ones, the most welcome first
     */
    Optional<List<CandidateLemma.AtPoint>> support(ProofGraphNode goal, List<CandidateLemma.AtPoint> known) {
        List<CandidateLemma.AtPoint> assumed = new ArrayList<>(known);
        InductionChecker.Answer answer = induction.check(goal, assumed);
        Attempt attempt = null;
        while (answer.counterexample().isPresent()) {
            Structure step = answer.counterexample().get().get();
            if (goal.round == ProofGraphNode.START) {
                examples.accept(0, grammar.views(step, induction.system::initially), grammar.all());
                return Optional.empty();
            }
            attempt = attempt == null ? new Attempt(goal) : attempt;
            Optional<List<CandidateLemma>> chosen = attempt.excluding(step);
            if (chosen.isEmpty()) {
                return Optional.empty();
            }
            assumed.subList(known.size(), assumed.size()).clear();
            chosen.get().forEach(lemma -> assumed.add(placed(lemma, goal)));
            answer = induction.check(goal, assumed);
        }
        List<CandidateLemma.AtPoint> needed = minimal(goal, answer);
        needed.stream().filter(it -> !known.contains(it)).forEach(it -> tried.add(it.lemma()));
        return Optional.of(needed);
    }

    /** Between good rounds, a lemma is an invariant if it may be one. */
    CandidateLemma.AtPoint placed(CandidateLemma lemma, ProofGraphNode goal) {
        return lemma.at(goal.point == goal.round || lemma.isPlausible(goal.round, examples) ? goal.round : goal.point);
    }

    private List<CandidateLemma.AtPoint> minimal(ProofGraphNode goal, InductionChecker.Answer found) {
        List<CandidateLemma.AtPoint> enough = found.needed();
        if (found.isGivenUp()) {
            return enough;
        }
        List<CandidateLemma.AtPoint> needed = enough;
        for (int i = enough.size() - 1; i >= 0; i--) {
            List<CandidateLemma.AtPoint> fewer = new ArrayList<>(needed);
            if (fewer.remove(enough.get(i))) {
                InductionChecker.Answer answer = induction.check(goal, fewer);
                needed = answer.counterexample().isEmpty() && !answer.isGivenUp() ? answer.needed() : needed;
            }
        }
        return needed;
    }

    private final class Attempt {
        private final ProofGraphNode goal;
        private final BitSet slice;
        private final SeparatingClauseFinder near;
        private @Nullable SeparatingClauseFinder wide;
        private final List<CandidateLemma> fixed = new ArrayList<>();
        private final CounterexampleCover cover = new CounterexampleCover(
                counterexamples.subList(Math.max(0, counterexamples.size() - REMEMBERED), counterexamples.size()));

        Attempt(ProofGraphNode goal) {
            this.goal = goal;
            examples.extendTo(ReachableStateSamples.FOR_SEARCHING);
            this.slice = grammar.over(induction.cone(goal));
            this.near = new SeparatingClauseFinder(grammar, examples.at(goal.point), slice, budget::spend);
            tried.stream()
                    .filter(it -> it.isPlausible(goal.point, examples) && isWelcome(it))
                    .forEach(it -> cover.offer(it, it.cost / 2));
        }

        /** Lemmas against this counterexample and the earlier ones, unless the goal is given up. */
        Optional<List<CandidateLemma>> excluding(Structure step) {
            List<LiteralValuation> start = grammar.views(step);
            counterexamples.add(start);
            if (!separate(start)) {
                // what fails here fails in its variants too
                goal.keeps
                        .filter(any -> !goal.isClaimed() && goal.unhelpful.isEmpty())
                        .ifPresent(kept -> examples.accept(
                                kept.point(),
                                grammar.views(step, term -> induction.after(goal.round, term)),
                                grammar.over(Rewriting.functions(kept.term()))));
                return Optional.empty();
            }
            List<CandidateLemma> chosen = new ArrayList<>(cover.choice(fixed));
            budget.spend((long) cover.candidates() * (1 + chosen.size()));
            if (cover.states() % SETTLING == 0 && !chosen.isEmpty()) {
                fixed.add(chosen.remove(0));
            }
            chosen.addAll(0, fixed);
            int patience = goal.isClaimed() ? FOR_CLAIMS : 1;
            return chosen.size() > patience * MOST_NEW || cover.states() > patience * MOST_COUNTEREXAMPLES
                    ? Optional.empty()
                    : Optional.of(chosen);
        }

        /** The longer a goal resists, the longer are the clauses that are looked at. */
        private boolean separate(List<LiteralValuation> start) {
            List<CandidateClause> known = cover.add(start);
            int all = SeparatingClauseFinder.FORMS.size();
            int least = cover.states() < 2 || cover.candidates() > LARGE_POOL ? 2 : cover.states() < 5 ? 6 : 7;
            if (near.separate(start, known, least, 7, this::offer)) {
                return true;
            }
            if (wide == null) {
                wide = new SeparatingClauseFinder(grammar, examples.at(goal.point), grammar.all(), budget::spend);
            }
            return wide.separate(start, known, 1, 4, this::offer)
                    || near.separate(start, known, 1, all - 1, this::offer)
                    || (goal.isClaimed() && wide.separate(start, known, 1, all, this::offer));
        }

        /** The claim of a good round cannot speak of the initial state. */
        private boolean isWelcome(CandidateLemma lemma) {
            return !lemma.isRejected(goal.point)
                    && !goal.unhelpful.contains(lemma)
                    && (goal.point == goal.round
                            || !SpecStatementWriter.speaksOfStart(
                                    lemma.at(goal.point).term()));
        }

        private boolean offer(CandidateClause clause) {
            budget.spend(InferenceBudget.STATE);
            CandidateLemma lemma = lemma(clause);
            boolean isWelcome = isWelcome(lemma);
            if (isWelcome) {
                cover.offer(lemma, lemma.cost);
            }
            return isWelcome;
        }
    }
}
