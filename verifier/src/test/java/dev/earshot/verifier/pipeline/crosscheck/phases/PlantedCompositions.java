package dev.earshot.verifier.pipeline.crosscheck.phases;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.Obligations;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Composed obligations as a faulty composition would make them. */
public final class PlantedCompositions {
    private PlantedCompositions() {}

    /** The obligation with one symbol in the place of another. */
    public static ComposedObligation renamed(ComposedObligation right, Function own, Function shared) {
        return rewritten(right, formula -> Rewriting.rename(formula, Map.of(own, shared)));
    }

    /** The obligation with each of its formulas changed. */
    static ComposedObligation rewritten(ComposedObligation right, UnaryOperator<Term> change) {
        UnaryOperator<Labelled> each = it -> new Labelled(it.label(), change.apply(it.formula()));
        Sequent sequent = right.sequent();
        return with(right, sequent.hypotheses().stream().map(each).toList(), each.apply(sequent.goal()));
    }

    /** The obligation with more hypotheses. */
    static ComposedObligation assuming(ComposedObligation right, List<Labelled> more) {
        Sequent sequent = right.sequent();
        return with(
                right,
                Stream.concat(sequent.hypotheses().stream(), more.stream()).toList(),
                sequent.goal());
    }

    private static ComposedObligation with(ComposedObligation right, List<Labelled> hypotheses, Labelled goal) {
        Sequent wrong = new Sequent(right.sequent().name(), hypotheses, goal);
        return new ComposedObligation(
                right.single(),
                Obligations.rewritten(right.composed(), any -> wrong),
                wrong,
                right.phase(),
                right.step());
    }
}
