package dev.earshot.verifier.prove.reduction.schemes;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.kernel.DerivedFact;
import dev.earshot.verifier.prove.reduction.kernel.Kernel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Derives the schemes of one refutation in one kernel. A false scheme gets a satisfiable ground step. It changes nothing of
 * the search, so several threads may each derive the same refutation. */
public final class SchemeDeriver {
    private final Kernel kernel;
    private final BinderNames names;
    private final Map<Function, DerivedFact> definitions = new HashMap<>();
    private final Map<Term, List<DerivedFact>> extremes = new HashMap<>();
    private int exceptions;

    public SchemeDeriver(Kernel kernel, BinderNames names) {
        this.kernel = kernel;
        this.names = names;
    }

    /**
     * The ground steps on which it depends that the formula follows by the scheme's rules. Call it once for a scheme.
     *
     * @throws dev.earshot.verifier.prove.reduction.kernel.SideConditionException if the kernel refuses a step
     */
    public List<Term> steps(Scheme scheme, Term formula) {
        return kernel.certify(kernel.ground(formula, scheme.rules().apply(this)), formula);
    }

    Kernel kernel() {
        return kernel;
    }

    /** The fact, and that each of its outermost binders equals its name. */
    List<DerivedFact> withNames(DerivedFact fact, Term formula) {
        List<DerivedFact> facts = new ArrayList<>(List.of(fact));
        namesIn(formula, facts, new HashSet<>());
        return facts;
    }

    /** What the name means, and the names in its body, with these terms for its parameters and variables. */
    List<DerivedFact> meaning(NamedBinder named, List<? extends Term> scope) {
        Map<Var, Term> values = Instance.substitution(named.scope(), scope);
        return withNames(definition(named), Rewriting.instantiate(named.binder(), named.variables())).stream()
                .map(fact -> kernel.substitute(fact, values))
                .toList();
    }

    /** If the rival satisfies the body, so does the head, and the rival does not beat it in the order. */
    List<DerivedFact> extreme(NamedBinder some, Term head, List<WitnessOrder.Key> order, Term rival) {
        return extremes.computeIfAbsent(head, any -> defineExtreme(some, head, order)).stream()
                .map(fact -> kernel.substitute(fact, Map.of(some.variables().get(0), rival)))
                .toList();
    }

    /** Applies the rule Extreme for each key, to the processes that are best by the keys before it. */
    private List<DerivedFact> defineExtreme(NamedBinder some, Term head, List<WitnessOrder.Key> order) {
        // the names in the body must have their meaning before a definition uses them
        List<DerivedFact> facts = new ArrayList<>(meaning(some, some.scope()));
        Var process = some.variables().get(0);
        Term candidate = some.body();
        Term bestSoFar = process;
        for (int i = 0; i < order.size(); i++) {
            WitnessOrder.Key key = order.get(i);
            Term best = i == order.size() - 1 ? head : exception(some.parameters());
            DerivedFact fact = kernel.extreme(best, process, candidate, key.value(), key.isLeast());
            facts.add(fact);
            facts.add(kernel.substitute(fact, Map.of(process, bestSoFar)));
            candidate = Terms.and(candidate, Terms.eq(key.value(), Rewriting.substitute(key.value(), process, best)));
            bestSoFar = best;
        }
        return facts;
    }

    /** A process that no scheme speaks of, as the head for an application of a rule. */
    Term exception(List<Var> parameters) {
        List<Sort> sorts = parameters.stream().map(Var::sort).toList();
        Function exception = Function.of("exception " + ++exceptions, sorts, Sort.PID, Role.SKOLEM);
        return Terms.apply(exception, List.<Term>copyOf(parameters));
    }

    private DerivedFact definition(NamedBinder named) {
        return definitions.computeIfAbsent(named.name(), any -> kernel.define(named.head(), named.binder()));
    }

    private void namesIn(Term term, List<DerivedFact> facts, Set<Term> seen) {
        if (!seen.add(term)) {
            return;
        }
        if (term instanceof Bind binder) {
            BinderNames.Use use = names.use(binder);
            facts.add(kernel.substitute(
                    definition(use.named()), Instance.substitution(use.named().parameters(), use.arguments())));
            use.arguments().forEach(argument -> namesIn(argument, facts, seen));
        } else if (term instanceof Apply apply) {
            apply.arguments().forEach(argument -> namesIn(argument, facts, seen));
        }
    }
}
