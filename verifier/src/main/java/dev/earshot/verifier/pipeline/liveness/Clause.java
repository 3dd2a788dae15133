package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * For all values of the variables, one of the alternatives holds.
 *
 * @param alternatives none is a disjunction or a universal formula; conjunctions are not multiplied out
 */
record Clause(List<Var> variables, List<Term> alternatives) {
    /** The clauses whose conjunction is the formula. */
    static List<Clause> of(Term formula) {
        Term pushed = withNegationInside(formula);
        if (pushed instanceof Apply it && it.is(Operator.AND)) {
            return it.arguments().stream().flatMap(part -> of(part).stream()).toList();
        }
        if (pushed instanceof Apply it && it.is(Operator.OR)) {
            return List.of(it.arguments().stream()
                    .map(Clause::single)
                    .reduce(Clause::or)
                    .orElseThrow());
        }
        if (pushed instanceof Bind all && all.is(Binder.FOR_ALL)) {
            List<Var> renewed = all.variables().stream().map(Var::renewed).toList();
            return of(Rewriting.instantiate(all, renewed)).stream()
                    .map(new Clause(renewed, List.of())::or)
                    .toList();
        }
        return List.of(new Clause(List.of(), List.of(pushed)));
    }

    private static Clause single(Term formula) {
        List<Clause> clauses = of(formula);
        return clauses.size() == 1 ? clauses.get(0) : new Clause(List.of(), List.of(withNegationInside(formula)));
    }

    private Clause or(Clause other) {
        return new Clause(
                Stream.concat(variables.stream(), other.variables.stream()).toList(),
                Stream.concat(alternatives.stream(), other.alternatives.stream())
                        .toList());
    }

    private static Term withNegationInside(Term formula) {
        if (!(formula instanceof Apply not && not.is(Operator.NOT))) {
            return formula;
        }
        if (not.argument(0) instanceof Bind bind) {
            Binder dual = bind.is(Binder.FOR_ALL) ? Binder.EXISTS : Binder.FOR_ALL;
            return Terms.rebind(dual, bind.variables(), Terms.not(bind.body()));
        }
        if (not.argument(0) instanceof Apply it && (it.is(Operator.AND) || it.is(Operator.OR))) {
            List<Term> negated = it.arguments().stream().map(Terms::not).toList();
            return it.is(Operator.AND) ? Terms.or(negated) : Terms.and(negated);
        }
        return formula;
    }

    /**
     * What it says of one process, if a guard selects that by name or by position. A position beyond the group counts
     * modulo n, so the result may say more than the clause.
     */
    Optional<Term> ofOneProcess() {
        return variables.stream()
                .filter(p -> p.sort().equals(Sort.PID))
                .flatMap(p -> alternatives.stream().flatMap(guard -> ofSelected(p, guard).stream()))
                .findFirst();
    }

    private Optional<Term> ofSelected(Var p, Term guard) {
        Term rest =
                Terms.or(alternatives.stream().filter(it -> !it.equals(guard)).toList());
        Term position = Terms.apply(Function.POSITION, p);
        return valueOf(p, Terms.not(guard))
                .map(process -> Rewriting.substitute(rest, p, process))
                .or(() -> valueOf(position, Terms.not(guard))
                        .map(number -> Rewriting.substitute(
                                Rewriting.rewrite(rest, part -> part.equals(position) ? number : part),
                                p,
                                Terms.apply(Function.IN_TURN, number))))
                .map(body -> Terms.forAll(variables, body));
    }

    /** An equivalent term in which {@code exists q. q = t && f(q)} is {@code f(t)}. */
    static Term withNamedWitnesses(Term term) {
        return Rewriting.rewrite(term, part -> {
            if (!(part instanceof Bind some
                    && some.is(Binder.EXISTS)
                    && some.variables().size() == 1)) {
                return part;
            }
            return some.body().operands(Operator.AND).stream()
                    .flatMap(conjunct -> valueOf(some.variable(), conjunct).stream())
                    .findFirst()
                    .map(witness -> Rewriting.instantiate(some, List.of(witness)))
                    .orElse(part);
        });
    }

    /** The other side of an equation, if that does not depend on the variables of the unknown. */
    private static Optional<Term> valueOf(Term unknown, Term formula) {
        return formula instanceof Apply equation
                        && equation.is(Operator.EQ)
                        && equation.arguments().contains(unknown)
                ? equation.arguments().stream()
                        .filter(side -> Collections.disjoint(side.free(), unknown.free()))
                        .findFirst()
                : Optional.empty();
    }

    /** The clause with other alternatives, as a formula. */
    Term with(List<Term> others) {
        return Terms.forAll(variables, Terms.or(others));
    }
}
