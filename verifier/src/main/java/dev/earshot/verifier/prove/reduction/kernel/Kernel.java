package dev.earshot.verifier.prove.reduction.kernel;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.ite;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.prove.reduction.kernel.SideConditionException.require;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives facts from premises. For one thread.
 *
 * <p>Invariant: in any structure that satisfies the premises, the defined symbols can be interpreted so that all facts
 * hold, whatever the symbols that are still {@linkplain #isFresh fresh} mean. So if the facts contradict each other,
 * the premises do. A rule throws a {@link SideConditionException} if a side condition fails; {@link Terms} checks the sorts.
 *
 * <p>The <em>head</em> of a definition applies a fresh function to distinct variables, among them all that are free in
 * what defines it.
 */
public final class Kernel {
    /** All sets of processes. No premise may speak of them. */
    public static final Sort SET = new Sort.Opaque("PidSet");

    /** Whether a process is in a set. */
    public static final Function IN = Function.of("in", List.of(Sort.PID, SET), Sort.BOOL, Role.SET);

    private final Set<Term> premises;
    private final Set<Function> taken =
            new HashSet<>(List.of(Function.N, Function.NUMBER, Function.POSITION, Function.IN_TURN, IN));
    private final BinderAbstraction atoms = new BinderAbstraction();

    /** A kernel for one proof from these closed formulas. */
    public Kernel(Collection<Term> premises) {
        this.premises = Set.copyOf(premises);
        for (Term premise : premises) {
            require(premise.free().isEmpty(), "a premise has a free variable");
            require(!Rewriting.contains(premise, it -> it.sort().equals(SET)), "a premise speaks of sets");
            taken.addAll(Rewriting.functions(premise));
        }
    }

    /** Whether the function has no fixed meaning, and occurs in no premise or definition. */
    public boolean isFresh(Function function) {
        return !taken.contains(function);
    }

    /** The ground steps on which it depends that the fact is a derivation of the formula by this kernel. */
    public List<Term> certify(DerivedFact fact, Term formula) {
        require(own(fact).formula().equals(formula), "another formula was derived");
        return fact.steps();
    }

    /** One of the premises. */
    public DerivedFact premise(Term formula) {
        require(premises.contains(formula), "a formula is assumed that is no premise");
        return fact(formula);
    }

    /** Ring and Pairs. */
    public DerivedFact lemma(TrustedLemma lemma) {
        return fact(lemma.formula());
    }

    /** Instance: the fact for these values of its variables. */
    public DerivedFact substitute(DerivedFact fact, Map<Var, Term> values) {
        return new DerivedFact(this, Rewriting.substitute(own(fact).formula(), values), fact.steps());
    }

    /** Instance: a universal formula implies its body at these values, and an existential one follows from it. */
    public DerivedFact instance(Bind quantified, List<? extends Term> values) {
        require(!quantified.is(Binder.COUNT), "a count has no instances");
        Term body = Rewriting.instantiate(quantified, values);
        return fact(quantified.is(Binder.FOR_ALL) ? implies(quantified, body) : implies(body, quantified));
    }

    /** Define: the head equals the body. */
    public DerivedFact define(Term head, Term body) {
        introduce(head, List.of(body), List.of());
        return fact(eq(head, body));
    }

    /** Define: the head is the set of the elements that satisfy the condition. */
    public DerivedFact set(Term head, Var element, Term condition) {
        introduce(head, List.of(condition), List.of(element));
        return fact(eq(apply(IN, element, head), condition));
    }

    /** Define: if the existential formula holds, the heads are witnesses. */
    public DerivedFact choose(Bind existential, List<Term> heads) {
        require(existential.is(Binder.EXISTS), "only an existential formula has witnesses");
        heads.forEach(head -> introduce(head, List.of(existential), List.of()));
        return fact(implies(existential, Rewriting.instantiate(existential, heads)));
    }

    /** Extreme: among the processes p with the condition, if any, the head has the least value, or the greatest. */
    public DerivedFact extreme(Term head, Var p, Term condition, Term value, boolean isLeast) {
        require(p.sort().equals(Sort.PID), "only processes are finitely many");
        introduce(head, List.of(condition, value), List.of(p));
        Term best = Rewriting.substitute(value, p, head);
        Term bounds = isLeast ? le(best, value) : le(value, best);
        return fact(implies(condition, and(Rewriting.substitute(condition, p, head), bounds)));
    }

    /**
     * Count: a sum over all processes is not negative, or the head is a process whose share is negative.
     *
     * @param sum one for which {@link #isSum} holds
     * @param points processes, for each of which the weight is added to the sum, and to its share
     */
    public DerivedFact count(Term head, Term sum, long weight, List<Term> points) {
        return count(head, sum, Collections.nCopies(points.size(), weight), points);
    }

    /** Count, with a weight of its own for each point. */
    public DerivedFact count(Term head, Term sum, List<Long> weights, List<Term> points) {
        require(weights.size() == points.size(), "each point needs one weight");
        require(head.sort().equals(Sort.PID) && isSum(sum), "no sum over processes");
        introduce(head, Stream.concat(Stream.of(sum), points.stream()).toList(), List.of());
        Term total = sum;
        Term share = share(sum, head);
        for (int i = 0; i < points.size(); i++) {
            Term weight = integer(weights.get(i));
            total = add(total, weight);
            share = add(share, ite(eq(head, points.get(i)), weight, integer(0)));
        }
        return fact(or(le(integer(0), total), lt(share, integer(0))));
    }

    /** Whether the term is made of 0, n and counts, by sums, multiples and case distinctions. */
    public static boolean isSum(Term term) {
        if (term instanceof Apply apply
                && (apply.is(Operator.ADD) || apply.is(Operator.MUL) || apply.is(Operator.ITE))) {
            return apply.arguments().stream().skip(fixedArguments(apply)).allMatch(Kernel::isSum);
        }
        return term.equals(integer(0)) || term.equals(n()) || (term instanceof Bind bind && bind.is(Binder.COUNT));
    }

    /** A factor or a condition is the same for all processes. */
    private static int fixedArguments(Apply operation) {
        return operation.is(Operator.ADD) ? 0 : 1;
    }

    private static Term share(Term sum, Term process) {
        if (sum instanceof Bind count) {
            return ite(Rewriting.instantiate(count, List.of(process)), integer(1), integer(0));
        }
        if (sum instanceof Apply operation && !sum.equals(n())) {
            List<Term> arguments = new ArrayList<>(operation.arguments());
            arguments.subList(fixedArguments(operation), arguments.size()).replaceAll(it -> share(it, process));
            return Terms.rebuild(operation.symbol(), arguments);
        }
        return integer(sum.equals(n()) ? 1 : 0);
    }

    /** Ground: the goal, with the step that it follows from the facts in QF_UFLIA, where binders are opaque. */
    public DerivedFact ground(Term goal, Collection<DerivedFact> facts) {
        Set<Term> steps = new LinkedHashSet<>();
        List<Term> counterexample = new ArrayList<>(List.of(not(atoms.withoutBinders(goal))));
        for (DerivedFact fact : facts) {
            steps.addAll(own(fact).steps());
            counterexample.add(atoms.withoutBinders(fact.formula()));
        }
        steps.add(and(counterexample));
        steps.remove(Literal.FALSE);
        return new DerivedFact(this, goal, steps);
    }

    private void introduce(Term head, List<Term> bodies, List<Var> bound) {
        if (!(head instanceof Apply apply && apply.symbol() instanceof Function function)) {
            throw new SideConditionException("only a function can be defined");
        }
        String name = function.name();
        require(
                apply.arguments().stream().allMatch(Var.class::isInstance)
                        && head.free().size() == apply.arity()
                        && Collections.disjoint(head.free(), bound),
                "the parameters of " + name + " are not distinct variables");
        for (Term body : bodies) {
            require(
                    body.free().stream().allMatch(it -> head.free().contains(it) || bound.contains(it)),
                    name + " depends on a variable that is no parameter");
            taken.addAll(Rewriting.functions(body));
        }
        require(taken.add(function), name + " already has a meaning");
    }

    private DerivedFact own(DerivedFact fact) {
        require(fact.kernel.equals(this), "a fact is of another proof");
        return fact;
    }

    private DerivedFact fact(Term formula) {
        return new DerivedFact(this, formula, List.of());
    }
}
