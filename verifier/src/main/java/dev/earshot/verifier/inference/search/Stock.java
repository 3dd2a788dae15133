package dev.earshot.verifier.inference.search;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The lemmas that need no search: they hold on runs, and are inductive together in a small group. Each kind is found on first use. */
final class Stock {
    /** A solver is slow with more lemmas than these at one point. */
    private static final int MOST = 300;

    private final Grammar grammar;
    private final Conjectures conjectures;
    private final Induction induction;
    private final Examples examples;
    private final Supporter supporter;
    private @Nullable List<Lemma.At> basics;
    private @Nullable List<Lemma.At> invariants;
    private @Nullable List<Lemma.At> achievements;

    Stock(Grammar grammar, Conjectures conjectures, Induction induction, Examples examples, Supporter supporter) {
        this.grammar = grammar;
        this.conjectures = conjectures;
        this.induction = induction;
        this.examples = examples;
        this.supporter = supporter;
    }

    /** The basics, if a goal has asked for them. */
    List<Lemma.At> basicsSoFar() {
        return basics == null ? List.of() : basics;
    }

    /** Single literals about one process: bounds, and what each round resets. */
    List<Lemma.At> basics() {
        if (basics == null) {
            examples.extendTo(1);
            List<Clause> single = IntStream.range(0, grammar.literals.size())
                    .filter(i -> !grammar.literals.get(i).term().free().contains(Grammar.Q))
                    .mapToObj(i -> new Clause(null, i))
                    .toList();
            basics = new Houdini(grammar, induction, List.of(), supporter.plausible(single, rounds())).inductive();
        }
        return basics;
    }

    boolean isConjectured(Lemma.At lemma) {
        return (invariants != null && invariants.contains(lemma))
                || (achievements != null && achievements.contains(lemma));
    }

    /** The conjectures that a goal may assume. The author's properties are taken for granted in finding them. */
    List<Lemma.At> conjectured(Goal goal, List<Lemma> properties) {
        List<Lemma.At> given = new ArrayList<>(basics());
        rounds().forEach(round ->
                properties.stream().filter(it -> !it.isRejected(round)).forEach(it -> given.add(it.at(round))));
        if (invariants == null) {
            invariants = inductive(given, conjectures.invariants(), rounds());
        }
        List<Lemma.At> found = new ArrayList<>(Supporter.at(invariants, goal.round));
        if (induction.points.isGap(goal.point)) {
            if (achievements == null) {
                given.addAll(invariants);
                achievements = inductive(given, conjectures.achievements(), induction.points.gaps());
            }
            found.addAll(0, Supporter.at(achievements, goal.point));
        }
        return found;
    }

    private List<Lemma.At> inductive(List<Lemma.At> given, List<Clause> clauses, IntStream points) {
        Houdini houdini = new Houdini(grammar, induction, given, supporter.plausible(clauses, points));
        List<Lemma.At> likely = houdini.strongest();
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
