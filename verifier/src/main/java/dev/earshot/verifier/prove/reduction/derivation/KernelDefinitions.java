package dev.earshot.verifier.prove.reduction.derivation;

import static dev.earshot.verifier.logic.formula.Terms.apply;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.derivation.DerivationTrail.Definition;
import dev.earshot.verifier.prove.reduction.derivation.DerivationTrail.Step;
import dev.earshot.verifier.prove.reduction.kernel.DerivedFact;
import dev.earshot.verifier.prove.reduction.kernel.Kernel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The symbols that the kernel has defined, and the instances of their definitions that a ground step needs. */
final class KernelDefinitions {
    private final Kernel kernel;
    private final Map<Step, DerivedFact> facts = new HashMap<>();
    private final Map<Symbol, Definition> bySymbol = new HashMap<>();

    KernelDefinitions(Kernel kernel) {
        this.kernel = kernel;
    }

    /** The result of the step, which is taken only once. */
    DerivedFact take(Step step) {
        if (step instanceof Definition definition) {
            bySymbol.putIfAbsent(definition.head().symbol(), definition);
        }
        return facts.computeIfAbsent(step, it -> it.by(kernel));
    }

    /** Defines the new marks of the clause to be true. */
    void marks(Term clause) {
        for (Function function : Rewriting.functions(clause)) {
            if (function.role() == Role.SEED && kernel.isFresh(function)) {
                List<Term> parameters = function.parameters().stream()
                        .<Term>map(sort -> Var.fresh("a", sort))
                        .toList();
                take(new Definition((Apply) apply(function, parameters), null, Literal.TRUE));
            }
        }
    }

    /** The integer with counts for the sizes that it adds up. The equations are added to the facts. */
    Term unfolded(Term sum, List<DerivedFact> known) {
        if (!(sum instanceof Apply use) || sum.sort() != Sort.INT) {
            return sum;
        }
        Definition definition = bySymbol.get(use.symbol());
        if (definition != null) {
            known.add(kernel.substitute(take(definition), at(definition.head(), use)));
            return Rewriting.substitute(definition.body(), at(definition.head(), use));
        }
        return use.symbol() instanceof Operator
                ? Terms.rebuild(
                        use.symbol(),
                        use.arguments().stream().map(it -> unfolded(it, known)).toList())
                : sum;
    }

    /** What it means that the process is in the set, if that set has a definition. */
    Optional<Term> condition(Term process, Term set) {
        return meaning(apply(Kernel.IN, process, set))
                .map(it -> Rewriting.substitute(it.of().body(), it.values()));
    }

    /** A ground step from the facts, and from the definitions of all predicates and memberships in sight. */
    DerivedFact conclude(Term goal, List<DerivedFact> known) {
        List<DerivedFact> all = new ArrayList<>(known);
        Deque<Term> open = new ArrayDeque<>(List.of(goal));
        known.forEach(fact -> open.add(fact.formula()));
        Set<Term> seen = new HashSet<>();
        while (!open.isEmpty()) {
            if (open.pop() instanceof Apply part && seen.add(part)) {
                open.addAll(part.arguments());
                meaning(part).ifPresent(use -> {
                    DerivedFact fact = kernel.substitute(take(use.of()), use.values());
                    all.add(fact);
                    open.add(fact.formula());
                });
            }
        }
        return all.stream()
                .filter(fact -> fact.formula().equals(goal))
                .findFirst()
                .orElseGet(() -> kernel.ground(goal, all));
    }

    private record Use(Definition of, Map<Var, Term> values) {}

    private Optional<Use> meaning(Term term) {
        if (!(term instanceof Apply atom) || term.sort() != Sort.BOOL) {
            return Optional.empty();
        }
        Apply use = atom.is(Kernel.IN) && atom.argument(1) instanceof Apply set ? set : atom;
        return Optional.ofNullable(bySymbol.get(use.symbol())).map(definition -> {
            Map<Var, Term> values = at(definition.head(), use);
            if (definition.element() != null) {
                values.put(definition.element(), atom.argument(0));
            }
            return new Use(definition, values);
        });
    }

    /** The substitution that turns the head of a definition into this use of it. */
    static Map<Var, Term> at(Apply head, Apply use) {
        Map<Var, Term> values = new HashMap<>();
        for (int i = 0; i < head.arity(); i++) {
            values.put((Var) head.argument(i), use.argument(i));
        }
        return values;
    }
}
