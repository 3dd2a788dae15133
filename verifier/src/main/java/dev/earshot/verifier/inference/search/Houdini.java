package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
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
    private final Grammar grammar;
    private final Induction induction;
    private final List<Lemma.At> given;
    private final List<Lemma.At> left;
    private final Map<Lemma, Clause.Shape> shapes = new HashMap<>();

    /** @param given what may be assumed besides */
    Houdini(Grammar grammar, Induction induction, List<Lemma.At> given, List<Lemma.At> candidates) {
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
    List<Lemma.At> strongest() {
        return strongest(left);
    }

    /** Drops candidates until the rest is inductive, and returns the strongest of that rest. */
    List<Lemma.At> inductive() {
        TreeSet<Integer> points = left.stream().map(Lemma.At::point).collect(Collectors.toCollection(TreeSet::new));
        for (int known = -1; known != left.size(); ) {
            known = left.size();
            points.forEach(this::weaken);
        }
        return strongest();
    }

    private void weaken(int point) {
        for (int known = -1; known != left.size(); ) {
            known = left.size();
            Term all = Terms.and(strongest(Supporter.at(left, point)).stream()
                    .map(Lemma.At::term)
                    .toList());
            for (Goal goal : induction.establishing(point, all, Optional.empty())) {
                List<Lemma.At> assumed = new ArrayList<>(Supporter.at(given, goal.round));
                assumed.addAll(strongest(Supporter.at(left, goal.point)));
                induction.anyStep(goal, assumed).ifPresent(step -> {
                    List<View> end = grammar.views(step, term -> induction.after(goal.round, term));
                    left.removeIf(each ->
                            each.point() == point && each.lemma().clause().excludes(end));
                });
            }
        }
    }

    private List<Lemma.At> strongest(List<Lemma.At> lemmas) {
        List<Lemma.At> kept = new ArrayList<>();
        for (Lemma.At each : lemmas) {
            if (kept.stream().noneMatch(it -> it.point() == each.point() && subsumes(it, each))) {
                kept.removeIf(it -> it.point() == each.point() && subsumes(each, it));
                kept.add(each);
            }
        }
        return kept;
    }

    private boolean subsumes(Lemma.At strong, Lemma.At weak) {
        return shape(strong).subsumes(shape(weak), grammar);
    }

    private Clause.Shape shape(Lemma.At each) {
        return shapes.computeIfAbsent(each.lemma(), it -> it.clause().shape(grammar));
    }
}
