package dev.earshot.verifier.logic.quorums;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Writes terms so that those which differ only in the order of operands, the place of negations, or the names of bound
 * variables become the same term. For one thread.
 */
@NullMarked
public final class CanonicalForm {
    private record Place(int height, Sort sort) {}

    /** A variable is named for the number of variables that are bound below it, so no binder captures an outer one. */
    private static final Map<Place, Var> BOUND = new ConcurrentHashMap<>();

    private final TermMemo<Term> forms = new TermMemo<>();
    private final TermMemo<Integer> heights = new TermMemo<>();

    /** An equivalent term, in which negations stand at atoms. */
    public Term of(Term term) {
        return forms.of(term, this::rewritten);
    }

    private Term rewritten(Term term) {
        if (term instanceof Bind bind) {
            return bound(bind.binder(), bind, false);
        }
        if (!(term instanceof Apply apply)) {
            return term;
        }
        if (apply.is(Operator.NOT)) {
            return negated(apply.argument(0));
        }
        Stream<Term> arguments = apply.arguments().stream().map(this::of);
        if (apply.is(Operator.AND) || apply.is(Operator.OR) || apply.is(Operator.ADD)) {
            arguments = arguments.flatMap(it -> it.operands((Operator) apply.symbol()).stream());
        } else if (!apply.is(Operator.EQ)) {
            return Terms.rebuild(apply.symbol(), arguments.toList());
        }
        return Terms.rebuild(
                apply.symbol(),
                arguments.sorted(Comparator.comparingInt(Term::hashCode)).toList());
    }

    private Term negated(Term formula) {
        if (formula instanceof Bind bind) {
            return bound(bind.is(Binder.EXISTS) ? Binder.FOR_ALL : Binder.EXISTS, bind, true);
        }
        if (formula instanceof Apply join && (join.is(Operator.AND) || join.is(Operator.OR))) {
            List<Term> negations = join.arguments().stream().map(Terms::not).toList();
            return of(join.is(Operator.AND) ? Terms.or(negations) : Terms.and(negations));
        }
        if (formula instanceof Apply choice && choice.is(Operator.ITE)) {
            return of(Terms.ite(choice.argument(0), Terms.not(choice.argument(1)), Terms.not(choice.argument(2))));
        }
        return Terms.not(of(formula));
    }

    private Term bound(Binder binder, Bind bind, boolean isNegated) {
        List<Var> variables = new ArrayList<>();
        for (int height = height(bind.body());
                variables.size() < bind.variables().size();
                height++) {
            Var variable = BOUND.computeIfAbsent(
                    new Place(height, bind.variables().get(variables.size()).sort()),
                    it -> Var.fresh("m" + it.height(), it.sort()));
            if (!bind.free().contains(variable)) {
                variables.add(variable);
            }
        }
        Term body = Rewriting.instantiate(bind, variables);
        return Terms.rebind(binder, variables, of(isNegated ? Terms.not(body) : body));
    }

    private int height(Term term) {
        if (term instanceof Bind bind) {
            return height(bind.body()) + bind.variables().size();
        }
        return term instanceof Apply apply
                ? heights.of(
                        apply,
                        any -> apply.arguments().stream()
                                .mapToInt(this::height)
                                .max()
                                .orElse(0))
                : 0;
    }
}
