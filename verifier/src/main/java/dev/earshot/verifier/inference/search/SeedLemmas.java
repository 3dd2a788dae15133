package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.inference.clauses.CandidateClause;
import dev.earshot.verifier.inference.clauses.ClauseGrammar;
import dev.earshot.verifier.inference.clauses.ConjectureGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The lemmas that need no search: they hold on runs, and are inductive together in a small group. Each kind is found on first use. */
final class SeedLemmas {
    /** A solver is slow with more lemmas than these at one point. */
    private static final int MOST = 300;

    private final ClauseGrammar grammar;
    private final ConjectureGenerator conjectures;
    private final InductionChecker induction;
    private final ReachableStateSamples examples;
    private final SupportingLemmaFinder supporter;
    private @Nullable List<CandidateLemma.AtPoint> basics;
    private @Nullable List<CandidateLemma.AtPoint> invariants;
    private @Nullable List<CandidateLemma.AtPoint> achievements;

    SeedLemmas(
            ClauseGrammar grammar,
            ConjectureGenerator conjectures,
            InductionChecker induction,
            ReachableStateSamples examples,
            SupportingLemmaFinder supporter) {
        this.grammar = grammar;
        this.conjectures = conjectures;
        this.induction = induction;
        this.examples = examples;
        this.supporter = supporter;
    }

    /** The basics, if a goal has asked for them. */
    List<CandidateLemma.AtPoint> basicsSoFar() {
        return basics == null ? List.of() : basics;
    }

    /** Single literals about one process: bounds, and what each round resets. */
    List<CandidateLemma.AtPoint> basics() {
        if (basics == null) {
            examples.extendTo(1);
            basics = new Houdini(grammar, induction, List.of(), supporter.plausible(grammar.singles(), rounds()))
                    .inductive();
        }
        return basics;
    }

    boolean isConjectured(CandidateLemma.AtPoint lemma) {
        return (invariants != null && invariants.contains(lemma))
                || (achievements != null && achievements.contains(lemma));
    }

    /** The conjectures that a goal may assume. The author's properties are taken for granted in finding them. */
    List<CandidateLemma.AtPoint> conjectured(ProofGraphNode goal, List<CandidateLemma> properties) {
        List<CandidateLemma.AtPoint> given = new ArrayList<>(basics());
        rounds().forEach(round ->
                properties.stream().filter(it -> !it.isRejected(round)).forEach(it -> given.add(it.at(round))));
        if (invariants == null) {
            invariants = inductive(given, conjectures.invariants(), rounds());
        }
        List<CandidateLemma.AtPoint> found = new ArrayList<>(SupportingLemmaFinder.at(invariants, goal.round));
        if (induction.points.isGap(goal.point)) {
            if (achievements == null) {
                given.addAll(invariants);
                achievements = inductive(given, conjectures.achievements(), induction.points.gaps());
            }
            found.addAll(0, SupportingLemmaFinder.at(achievements, goal.point));
        }
        return found;
    }

    private List<CandidateLemma.AtPoint> inductive(
            List<CandidateLemma.AtPoint> given, List<CandidateClause> clauses, IntStream points) {
        Houdini houdini = new Houdini(grammar, induction, given, supporter.plausible(clauses, points));
        List<CandidateLemma.AtPoint> likely = houdini.strongest();
        if (likely.size() > MOST * induction.rounds()) {
            return List.of();
        }
        // one that is not inductive may only lack a lemma which the search can find
        supporter.prefer(likely);
        return houdini.inductive();
    }

    private IntStream rounds() {
        return IntStream.range(0, induction.rounds());
    }
}
