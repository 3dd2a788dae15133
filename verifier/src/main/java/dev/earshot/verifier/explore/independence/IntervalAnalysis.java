package dev.earshot.verifier.explore.independence;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Tautology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Shows by intervals that a condition holds throughout every run that the explorer covers. */
@NullMarked
final class IntervalAnalysis {
    private static final int TRIES = 64;

    private final PhaseLinearityAnalysis magnitudes;
    private final long phases;
    private final TermMemo<Boolean> truths = new TermMemo<>();
    private final TermMemo<Boolean> falsehoods = new TermMemo<>();

    IntervalAnalysis(PhaseLinearityAnalysis magnitudes, long phases) {
        this.magnitudes = magnitudes;
        this.phases = phases;
    }

    /** The first condition of a method that may be false while the code goes on. */
    Optional<Definedness> doubtful(List<Definedness> ofMethod) {
        List<Term> passed = new ArrayList<>();
        for (Definedness each : ofMethod) {
            if (each.exact()) {
                passed.add(each.condition());
            } else if (each.kind() != Definedness.Kind.DEFINED
                    && !isAlways(true, each.condition())
                    && passed.stream().noneMatch(it -> Tautology.isFound(Terms.implies(it, each.condition()), TRIES))) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** Whether the formula always has this value. */
    boolean isAlways(boolean value, Term formula) {
        return (value ? truths : falsehoods).of(formula, it -> compute(value, it));
    }

    private boolean compute(boolean value, Term formula) {
        if (formula instanceof Bind bind) {
            return isAlways(value, bind.body());
        }
        if (!(formula instanceof Apply apply)) {
            return formula.equals(value ? Literal.TRUE : Literal.FALSE);
        }
        if (apply.is(Operator.NOT)) {
            return isAlways(!value, apply.argument(0));
        }
        if (apply.is(Operator.AND) || apply.is(Operator.OR)) {
            return apply.is(Operator.AND) == value
                    ? apply.arguments().stream().allMatch(it -> isAlways(value, it))
                    : apply.arguments().stream().anyMatch(it -> isAlways(value, it));
        }

        if (apply.is(Operator.ITE)) {
            return isAlways(value, apply.argument(1)) && isAlways(value, apply.argument(2));
        }
        if ((apply.is(Operator.LE) || apply.is(Operator.LT))
                && apply.argument(0).sort() == Sort.INT) {
            return isAtMost(
                    apply.argument(value ? 0 : 1),
                    apply.argument(value ? 1 : 0),
                    apply.is(Operator.LT) == value ? 1 : 0);
        }
        return false;
    }

    private boolean isAtMost(Term left, Term right, int slack) {
        List<PhaseLinearForm> differences = magnitudes.of(left, right);
        // a field that is never assigned has no form, and everything would hold of it
        return !differences.isEmpty() && differences.stream().allMatch(it -> greatest(it) + slack <= 0);
    }

    private double greatest(PhaseLinearForm form) {
        double margin = 2.0 * PhaseUse.MOST_PHASES;
        return form.greatest()
                + (double) phases * Math.max(0, form.phase())
                + (phases + margin) * form.added()
                + margin * form.subtracted();
    }
}
