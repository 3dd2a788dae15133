package dev.earshot.verifier.prove.reduction;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.prove.reduction.senders.SenderCountBounds;
import java.util.List;
import java.util.stream.Stream;

/**
 * A sequent small enough for one call of the solver.
 *
 * @param path which part of the goal in which cases, with which witnesses, from the outside in
 * @param sequent over plain sorts, hypotheses and goal in negation normal form
 * @param senders what the whole sequent tells of altered messages
 */
public record Leaf(List<String> path, Sequent sequent, SenderCountBounds senders) implements Task {
    /** The leaf of these parts. */
    public Leaf {
        path = List.copyOf(path);
    }

    /** A leaf in which no message is altered. */
    public Leaf(List<String> path, Sequent sequent) {
        this(path, sequent, SenderCountBounds.unaltered());
    }

    /** What could not be proved, for people: the goal and where it comes from. */
    public String readable() {
        StringBuilder text = new StringBuilder(sequent.goal().label());
        for (String step : path) {
            text.append("\n  ").append(step);
        }
        return text.append("\n  to show: ").append(sequent.goal().formula()).toString();
    }

    /** Those of the hypotheses, and the goal. */
    List<Term> formulas() {
        return Stream.concat(hypotheses().stream(), Stream.of(sequent.goal()))
                .map(Labelled::formula)
                .toList();
    }

    /** The hypotheses and the negated goal in normal form, which contradict each other only if the leaf is valid. */
    public List<Term> premises() {
        return Stream.concat(
                        hypotheses().stream().map(Labelled::formula),
                        Stream.of(Terms.not(sequent.goal().formula())))
                .map(NormalForm::of)
                .toList();
    }

    /** The hypotheses. */
    public List<Labelled> hypotheses() {
        return sequent.hypotheses();
    }
}
