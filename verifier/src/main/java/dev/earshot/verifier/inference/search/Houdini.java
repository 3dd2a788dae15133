package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.inference.clauses.CandidateClause;
import dev.earshot.verifier.inference.clauses.ClauseGrammar;
import dev.earshot.verifier.inference.clauses.LiteralValuation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the largest subset of some lemmas that is inductive in a small group (Flanagan and Leino, "Houdini, an
 * annotation assistant for ESC/Java", 2001). It asks for a step from a state that satisfies them all to one that does
 * not, drops the lemmas that the step breaks, and repeats. The solver gets no lemma that another one subsumes.
 */
final class Houdini {
    private final ClauseGrammar grammar;
    private final InductionChecker induction;
    private final List<CandidateLemma.AtPoint> given;
    private final List<CandidateLemma.AtPoint> left;
    private final Map<CandidateLemma, CandidateClause.Shape> shapes = new HashMap<>();

    /** @param given what may be assumed besides */
    Houdini(
            ClauseGrammar grammar,
            InductionChecker induction,
            List<CandidateLemma.AtPoint> given,
            List<CandidateLemma.AtPoint> candidates) {
        this.grammar = grammar;
        this.induction = induction;
        this.given = given;
        this.left = new ArrayList<>(candidates);
        left.removeIf(each -> each.term().equals(Literal.TRUE)
                || given.stream()
                        .anyMatch(it -> it.lemma().property.isEmpty()
                                && (it.point() == each.point() || it.point() == induction.points.round(each.point()))
                                && subsumes(it, each)));
    }

    /** The candidates that are left, without those that others subsume, in their order. */
    List<CandidateLemma.AtPoint> strongest() {
        return strongest(left);
    }

    /** Drops candidates until the rest is inductive, and returns the strongest of that rest. */
    List<CandidateLemma.AtPoint> inductive() {
        TreeSet<Integer> points =
                left.stream().map(CandidateLemma.AtPoint::point).collect(Collectors.toCollection(TreeSet::new));
        for (int known = -1; known != left.size(); ) {
            known = left.size();
            points.forEach(this::weaken);
        }
        return strongest();
    }

    private void weaken(int point) {
        for (int known = -1; known != left.size(); ) {
            known = left.size();
            Term all = Terms.and(strongest(SupportingLemmaFinder.at(left, point)).stream()
                    .map(CandidateLemma.AtPoint::term)
                    .toList());
            for (ProofGraphNode goal : induction.establishing(point, all, Optional.empty())) {
                List<CandidateLemma.AtPoint> assumed = new ArrayList<>(SupportingLemmaFinder.at(given, goal.round));
                assumed.addAll(strongest(SupportingLemmaFinder.at(left, goal.point)));
                induction.anyStep(goal, assumed).ifPresent(step -> {
                    List<LiteralValuation> end = grammar.views(step, term -> induction.after(goal.round, term));
                    left.removeIf(each ->
                            each.point() == point && each.lemma().clause().excludes(end));
                });
            }
        }
    }

    private List<CandidateLemma.AtPoint> strongest(List<CandidateLemma.AtPoint> lemmas) {
        List<CandidateLemma.AtPoint> kept = new ArrayList<>();
        for (CandidateLemma.AtPoint each : lemmas) {
            if (kept.stream().noneMatch(it -> it.point() == each.point() && subsumes(it, each))) {
                kept.removeIf(it -> it.point() == each.point() && subsumes(each, it));
                kept.add(each);
            }
        }
        return kept;
    }

    private boolean subsumes(CandidateLemma.AtPoint strong, CandidateLemma.AtPoint weak) {
        return shape(strong).subsumes(shape(weak), grammar);
    }

    private CandidateClause.Shape shape(CandidateLemma.AtPoint each) {
        return shapes.computeIfAbsent(each.lemma(), it -> it.clause().shape(grammar));
    }
}
