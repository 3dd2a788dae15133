package dev.earshot.verifier.prove.reduction.normal;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Turns a quantifier over processes into one over values, if it counts who has the same value as the process.
 *
 * <p>{@code exists q. M(q) && phi(t(q))} is {@code exists v. 0 < |{q : M(q) && t(q) = v}| && phi(v)}. Otherwise each
 * process in a proof has a tally, and each tally brings further processes.
 */
final class TallyQuantifierRewriter {
    private TallyQuantifierRewriter() {}

    /** An equal term. Only its outermost binder changes. */
    static Term byValues(Term term) {
        if (!(term instanceof Bind bind) || bind.is(Binder.COUNT)) {
            return term;
        }
        boolean isExistential = bind.is(Binder.EXISTS);
        Term body = isExistential ? bind.body() : Terms.not(bind.body());
        for (Var voter : bind.variables()) {
            for (Bind tally : tallies(body, voter)) {
                List<Var> variables = new ArrayList<>(bind.variables());
                variables.remove(voter);
                Optional<Term> restated = restated(body, voter, tally, variables);
                if (restated.isPresent()) {
                    return Terms.rebind(
                            bind.binder(), variables, isExistential ? restated.get() : Terms.not(restated.get()));
                }
            }
        }
        return term;
    }

    private static List<Bind> tallies(Term body, Var voter) {
        List<Bind> counts = new ArrayList<>();
        if (voter.sort().equals(Sort.PID)) {
            Rewriting.visit(body, part -> {
                if (part instanceof Bind count
                        && count.is(Binder.COUNT)
                        && count.free().contains(voter)
                        && body.free().containsAll(count.free())) {
                    counts.add(count);
                }
            });
        }
        return counts;
    }

    /** The body without the voter. Adds the variables that take its place. */
    private static Optional<Term> restated(Term body, Var voter, Bind tally, List<Var> variables) {
        List<Term> conjuncts = CountNormaliser.conjuncts(body);
        List<Term> members = new ArrayList<>(conjuncts);
        members.retainAll(CountNormaliser.conjuncts(Rewriting.instantiate(tally, List.of(voter))));
        Term rest =
                Terms.and(conjuncts.stream().filter(it -> !members.contains(it)).toList());
        List<Term> votes = votes(tally, voter);
        if (members.isEmpty() || votes.isEmpty()) {
            return Optional.empty();
        }
        for (Term vote : votes) {
            Var variable = Var.fresh("v", vote.sort());
            Term value = equated(conjuncts, vote, voter).orElse(variable);
            rest = Rewriting.substitute(abstracted(rest, vote, variable, new TermMemo<>()), variable, value);
            members.add(Terms.eq(vote, value));
            variables.add(variable);
        }
        if (rest.free().contains(voter)) {
            return Optional.empty();
        }
        Term hasVoter = Terms.lt(Terms.integer(0), Terms.count(voter, Terms.and(members)));
        return Optional.of(saysOutnumber(rest, voter, members) ? rest : Terms.and(hasVoter, rest));
    }

    /**
     * Whether a conjunct says that the voters with these conditions are more than some count, and so more than none. Then
     * "no value is more frequent" has the form that it has for {@code smallestMostOften}.
     */
    private static boolean saysOutnumber(Term formula, Var voter, List<Term> conditions) {
        return CountNormaliser.conjuncts(formula).stream()
                .anyMatch(it -> it instanceof Apply less
                        && less.is(Operator.LT)
                        && less.argument(0) instanceof Bind fewer
                        && fewer.is(Binder.COUNT)
                        && less.argument(1) instanceof Bind more
                        && more.is(Binder.COUNT)
                        && more.variable().sort().equals(voter.sort())
                        && CountNormaliser.conjuncts(Rewriting.instantiate(more, List.of(voter)))
                                .containsAll(conditions));
    }

    /** Puts a fresh variable for a subterm, except below a binder of its variables, where it means something else. */
    private static Term abstracted(Term term, Term part, Var variable, TermMemo<Term> done) {
        if (term.equals(part)) {
            return variable;
        }
        if (!term.free().containsAll(part.free())) {
            return term;
        }
        if (term instanceof Bind bind) {
            return Terms.rebind(bind.binder(), bind.variables(), abstracted(bind.body(), part, variable, done));
        }
        return term instanceof Apply apply
                ? done.of(
                        term,
                        any -> Terms.rebuild(
                                apply.symbol(),
                                apply.arguments().stream()
                                        .map(it -> abstracted(it, part, variable, done))
                                        .toList()))
                : term;
    }

    /** The values of the voter that the counted processes share. */
    private static List<Term> votes(Bind tally, Var voter) {
        List<Term> votes = new ArrayList<>();
        for (Term conjunct : CountNormaliser.conjuncts(tally.body())) {
            if (conjunct instanceof Apply equation
                    && equation.is(Operator.EQ)
                    && Rewriting.substitute(equation, tally.variable(), voter).equals(Literal.TRUE)) {
                equation.arguments().stream()
                        .filter(side -> !side.free().contains(tally.variable())
                                && !side.sort().equals(Sort.BOOL))
                        .forEach(votes::add);
            }
        }
        return votes;
    }

    /** A term without the voter that a conjunct equates with the vote. */
    private static Optional<Term> equated(List<Term> conjuncts, Term vote, Var voter) {
        return conjuncts.stream()
                .filter(it -> it instanceof Apply equation
                        && equation.is(Operator.EQ)
                        && equation.arguments().contains(vote))
                .flatMap(it -> ((Apply) it).arguments().stream())
                .filter(side -> !side.free().contains(voter))
                .findFirst();
    }
}
