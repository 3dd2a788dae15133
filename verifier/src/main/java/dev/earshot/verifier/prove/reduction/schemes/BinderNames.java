package dev.earshot.verifier.prove.reduction.schemes;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives names to binders. Those that differ only in their parts without bound variables share a name. */
public final class BinderNames {
    /** A binder is the named one at these arguments, which may have binders themselves. */
    public record Use(NamedBinder named, List<Term> arguments) {}

    private record Shape(Binder binder, List<Var> parameters, List<Var> variables, Term body) {}

    private record Slot(String name, Sort sort, int index) {}

    private final Set<Function> taken;
    private final Map<Slot, Var> slots = new HashMap<>();
    private final Map<Shape, NamedBinder> byShape = new HashMap<>();
    private final Map<Symbol, NamedBinder> byName = new LinkedHashMap<>();
    private final Map<Term, Use> uses = new HashMap<>();
    private final Map<Term, Term> done = new HashMap<>();
    private int symbols;

    /** @param taken the functions that have a meaning already */
    public BinderNames(Set<Function> taken) {
        this.taken = taken;
    }

    /** A function that occurs nowhere yet. */
    public Function fresh(String name, List<Var> parameters, Sort result, Role role) {
        List<Sort> sorts = parameters.stream().map(Var::sort).toList();
        Function made = Function.of(name + " " + ++symbols, sorts, result, role);
        return taken.contains(made) ? fresh(name, parameters, result, role) : made;
    }

    /** What the symbol names; null if it is no name. */
    public @Nullable NamedBinder of(Symbol symbol) {
        return byName.get(symbol);
    }

    public Collection<NamedBinder> all() {
        return byName.values();
    }

    /** How a binder was named. */
    public Use use(Bind binder) {
        return Objects.requireNonNull(uses.get(binder));
    }

    /** The term without binders. It must have no universal quantifier. */
    public Term named(Term term) {
        Term known = done.get(term);
        if (known == null) {
            if (term instanceof Bind binder) {
                Use use = name(binder);
                uses.put(binder, use);
                known = Terms.apply(use.named().name(), named(use.arguments()));
            } else if (term instanceof Apply apply && apply.size() == Integer.MAX_VALUE) {
                known = Terms.rebuild(apply.symbol(), named(apply.arguments()));
            } else {
                return term;
            }
            done.put(term, known);
        }
        return known;
    }

    private List<Term> named(List<Term> terms) {
        List<Term> all = new ArrayList<>();
        terms.forEach(term -> all.add(named(term)));
        return all;
    }

    private Use name(Bind binder) {
        if (binder.is(Binder.FOR_ALL)) {
            throw new IllegalArgumentException("a universal quantifier should have been removed: " + binder);
        }
        Map<Term, Var> holes = new LinkedHashMap<>();
        Term skeleton = skeleton(binder.body(), binder.free(), holes, new HashMap<>());
        Bind general = (Bind) Terms.rebind(binder.binder(), binder.variables(), skeleton);
        List<Var> parameters = List.copyOf(holes.values());
        List<Var> variables = new ArrayList<>();
        general.variables().forEach(it -> variables.add(slot("x", it.sort(), variables.size())));
        Term body = named(Rewriting.instantiate(general, variables));
        NamedBinder named = byShape.computeIfAbsent(new Shape(binder.binder(), parameters, variables, body), any -> {
            Function name = fresh(binder.is(Binder.COUNT) ? "count" : "some", parameters, binder.sort(), Role.NAME);
            return new NamedBinder(name, parameters, general, variables, body);
        });
        byName.put(named.name(), named);
        return new Use(named, List.copyOf(holes.keySet()));
    }

    /** The term with a parameter for each largest part whose variables are all outer ones. */
    private Term skeleton(Term term, Set<Var> outer, Map<Term, Var> holes, Map<Term, Term> made) {
        if (term instanceof Literal) {
            return term;
        }
        if (outer.containsAll(term.free())) {
            return holes.computeIfAbsent(term, it -> slot("a", it.sort(), holes.size()));
        }
        Term known = made.get(term);
        if (known == null) {
            if (term instanceof Apply apply) {
                List<Term> arguments = new ArrayList<>();
                apply.arguments().forEach(it -> arguments.add(skeleton(it, outer, holes, made)));
                known = Terms.rebuild(apply.symbol(), arguments);
            } else if (term instanceof Bind inner) {
                known = Terms.rebind(inner.binder(), inner.variables(), skeleton(inner.body(), outer, holes, made));
            } else {
                known = term;
            }
            made.put(term, known);
        }
        return known;
    }

    private Var slot(String name, Sort sort, int index) {
        return slots.computeIfAbsent(new Slot(name, sort, index), any -> Var.fresh(name + index, sort));
    }
}
