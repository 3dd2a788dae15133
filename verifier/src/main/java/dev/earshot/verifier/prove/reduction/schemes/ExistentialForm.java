package dev.earshot.verifier.prove.reduction.schemes;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Turns a sequent into premises that contradict each other exactly if it is valid, and have no universal quantifier. */
public final class ExistentialForm {
    private ExistentialForm() {}

    /** The conjuncts of the hypotheses, and last the negated goal. "All are" has become "none is not". */
    public static List<Labelled> premises(Sequent plain) {
        UnaryOperator<Term> existential = Rewriting.rewriter(part -> part instanceof Bind all && all.is(Binder.FOR_ALL)
                ? Terms.not(Terms.exists(all.variables(), Terms.not(all.body())))
                : part);
        List<Labelled> premises = new ArrayList<>();
        conjuncts(plain).forEach(part -> premises.add(new Labelled(part.label(), existential.apply(part.formula()))));
        Labelled goal = plain.goal();
        premises.add(new Labelled("not " + goal.label(), Terms.not(existential.apply(goal.formula()))));
        return premises;
    }

    /** One hypothesis for each conjunct, below universal quantifiers too. */
    static List<Labelled> conjuncts(Sequent plain) {
        List<Labelled> all = new ArrayList<>();
        for (Labelled hypothesis : plain.hypotheses()) {
            Set<Term> parts = new LinkedHashSet<>();
            conjuncts(hypothesis.formula(), parts);
            parts.forEach(part -> all.add(new Labelled(hypothesis.label(), part)));
        }
        return all;
    }

    private static void conjuncts(Term formula, Set<Term> into) {
        for (Term part : formula.operands(Operator.AND)) {
            if (part instanceof Bind all
                    && all.is(Binder.FOR_ALL)
                    && all.body() instanceof Apply body
                    && body.is(Operator.AND)) {
                body.arguments().forEach(each -> conjuncts(Terms.forAll(all.variables(), each), into));
            } else {
                into.add(part);
            }
        }
    }
}
