package dev.earshot.verifier.logic.formula;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Memoised traversals: each shared part of a term is visited once. */
public final class Rewriting {
    private Rewriting() {}

    /**
     * Rebuilds the term from its leaves, giving each part to the rule once its own parts are rewritten. The rule
     * returns the part itself to keep it, or one whose free variables are among those of the part. So enclosing
     * binders, which the rule does not see, cannot capture anything in its result. Binders keep their variables, so the
     * rule sees those of enclosing binders as they are; what is free in the whole term is bound nowhere in it.
     *
     * <p>Rebuilding simplifies, so the rule may see its own earlier result again. Use this only for rules that may be
     * applied repeatedly. Use {@link #replace} for other rules, such as replacing x by x + 1.
     *
     * @throws IllegalArgumentException if the rule gives a part with other free variables
     */
    public static Term rewrite(Term term, UnaryOperator<Term> rule) {
        return rewriter(rule).apply(term);
    }

    /** {@link #rewrite} of many terms that share parts: each shared part is rewritten only once. */
    public static UnaryOperator<Term> rewriter(UnaryOperator<Term> rule) {
        Map<Term, Term> done = new HashMap<>();
        return term -> rewrite(term, rule, done);
    }

    private static Term rewrite(Term term, UnaryOperator<Term> rule, Map<Term, Term> done) {
        Term known = done.get(term);
        if (known != null) {
            return known;
        }
        Term rebuilt = term;
        if (term instanceof Apply apply) {
            List<Term> changed = null;
            for (int i = 0; i < apply.arity(); i++) {
                Term argument = rewrite(apply.argument(i), rule, done);
                if (argument != apply.argument(i)) {
                    changed = changed == null ? new ArrayList<>(apply.arguments()) : changed;
                    changed.set(i, argument);
                }
            }
            rebuilt = changed == null ? term : Terms.rebuild(apply.symbol(), changed);
        } else if (term instanceof Bind bind) {
            Term body = rewrite(bind.body(), rule, done);
            rebuilt = body == bind.body() ? term : Terms.rebind(bind.binder(), bind.variables(), body);
        }
        Term result = rule.apply(rebuilt);
        if (result != rebuilt) {
            requireKnown(result, rebuilt.free(), rebuilt);
        }
        done.put(term, result);
        return result;
    }

    private static void requireKnown(Term given, Set<Var> known, Term of) {
        for (Var variable : given.free()) {
            if (!known.contains(variable)) {
                throw new IllegalArgumentException("a rule gave " + given + " for " + of + ", with the variable "
                        + variable.name() + " that is not free there, so that a binder around could capture it");
            }
        }
    }

    /** The term with the free occurrences of the variable replaced. */
    public static Term substitute(Term term, Var variable, Term replacement) {
        return substitute(term, Map.of(variable, replacement));
    }

    /**
     * The term with the free occurrences of the variables replaced at once; bound variables are renewed where needed.
     */
    public static Term substitute(Term term, Map<Var, Term> replacements) {
        replacements.forEach((variable, replacement) ->
                Terms.require(variable.sort(), replacement, "the replacement of " + variable.name()));
        return new Substitution(replacements, new HashMap<>()).of(term);
    }

    /** The body of the binder with its variables replaced, in order. */
    public static Term instantiate(Bind bind, List<? extends Term> values) {
        Map<Var, Term> replacements = new HashMap<>();
        for (int i = 0; i < bind.variables().size(); i++) {
            replacements.put(bind.variables().get(i), values.get(i));
        }
        return substitute(bind.body(), replacements);
    }

    /**
     * The term with the applications of functions replaced, all at once: the rule gets each function that the term
     * applies, with its arguments as they are after replacing, and never sees its own results. Its result may use only
     * the free variables of the arguments, so that no enclosing binder can capture any.
     *
     * @throws IllegalArgumentException if the rule gives a term with other free variables
     */
    public static Term replace(Term term, BiFunction<Function, List<Term>, Term> rule) {
        return replace(term, rule, null, new HashMap<>());
    }

    /** That the formula holds for every value of a constant. */
    public static Term generalise(Term formula, Function constant) {
        Var fresh = Var.fresh(constant.name(), Terms.apply(constant).sort());
        BiFunction<Function, List<Term>, Term> rule =
                (function, arguments) -> function.equals(constant) ? fresh : Terms.apply(function, arguments);
        return Terms.forAll(fresh, replace(formula, rule, fresh, new HashMap<>()));
    }

    /** @param fresh a variable that the rule may return, since no binder has it */
    private static Term replace(
            Term term, BiFunction<Function, List<Term>, Term> rule, @Nullable Var fresh, Map<Term, Term> done) {
        Term known = done.get(term);
        if (known != null) {
            return known;
        }
        Term result = term;
        if (term instanceof Apply apply) {
            List<Term> arguments = new ArrayList<>();
            for (Term argument : apply.arguments()) {
                arguments.add(replace(argument, rule, fresh, done));
            }
            if (apply.symbol() instanceof Function function) {
                result = rule.apply(function, arguments);
                if (result != fresh) {
                    requireKnown(result, Variables.union(arguments, Term::free), term);
                }
            } else if (!arguments.equals(apply.arguments())) {
                result = Terms.rebuild(apply.symbol(), arguments);
            }
        } else if (term instanceof Bind bind) {
            Term body = replace(bind.body(), rule, fresh, done);
            result = body == bind.body() ? term : Terms.rebind(bind.binder(), bind.variables(), body);
        }
        done.put(term, result);
        return result;
    }

    /** The term with functions replaced, all at once, by others of the same sorts: x by x', for the state after. */
    public static Term rename(Term term, Map<Function, Function> functions) {
        return replace(
                term, (function, arguments) -> Terms.apply(functions.getOrDefault(function, function), arguments));
    }

    /** Whether a function of the initial state occurs. */
    public static boolean speaksOfStart(Term term) {
        return functions(term).stream().anyMatch(function -> function.role() == Role.INITIAL);
    }

    /** The functions that occur, in order of first occurrence. */
    public static Set<Function> functions(Term term) {
        Set<Function> functions = new LinkedHashSet<>();
        visit(term, part -> {
            if (part instanceof Apply apply && apply.symbol() instanceof Function function) {
                functions.add(function);
            }
        });
        return functions;
    }

    /** Whether the test holds of the term, or of one of its parts. */
    public static boolean contains(Term term, Predicate<Term> test) {
        boolean[] found = {false};
        visit(term, part -> found[0] |= test.test(part));
        return found[0];
    }

    /** Visits each distinct subterm once, in pre-order. */
    public static void visit(Term term, Consumer<Term> visitor) {
        visit(term, visitor, new HashSet<>());
    }

    private static void visit(Term term, Consumer<Term> visitor, Set<Term> seen) {
        if (!seen.add(term)) {
            return;
        }
        visitor.accept(term);
        if (term instanceof Apply apply) {
            for (int i = 0; i < apply.arity(); i++) {
                visit(apply.argument(i), visitor, seen);
            }
        } else if (term instanceof Bind bind) {
            visit(bind.body(), visitor, seen);
        }
    }

    /** One substitution, with what has been substituted so far. */
    private static final class Substitution {
        private final Map<Var, Term> replacements;
        private final Map<Term, Term> done = new HashMap<>();

        /** Those made below binders, so that parts which several binders share are substituted once. */
        private final Map<Map<Var, Term>, Substitution> inner;

        Substitution(Map<Var, Term> replacements, Map<Map<Var, Term>, Substitution> inner) {
            this.inner = inner;
            this.replacements = replacements;
        }

        Term of(Term term) {
            if (Collections.disjoint(term.free(), replacements.keySet())) {
                return term;
            }
            if (term instanceof Var variable) {
                return replacements.get(variable);
            }
            Term known = done.get(term);
            if (known != null) {
                return known;
            }
            Term result;
            if (term instanceof Apply apply) {
                List<Term> arguments = new ArrayList<>();
                apply.arguments().forEach(argument -> arguments.add(of(argument)));
                result = Terms.rebuild(apply.symbol(), arguments);
            } else {
                result = below((Bind) term);
            }
            done.put(term, result);
            return result;
        }

        private Term below(Bind bind) {
            Map<Var, Term> relevant = new HashMap<>(replacements);
            relevant.keySet().retainAll(bind.free());
            boolean same = relevant.size() == replacements.size();
            Set<Var> incoming = new HashSet<>();
            relevant.values().forEach(replacement -> incoming.addAll(replacement.free()));
            Set<Var> taken = new HashSet<>(incoming);
            taken.addAll(bind.body().free());
            taken.addAll(bind.body().bound());
            List<Var> variables = new ArrayList<>();
            for (Var variable : bind.variables()) {
                boolean captures = incoming.contains(variable);
                Var own = captures ? variable.variant(taken) : variable;
                variables.add(own);
                if (captures) {
                    taken.add(own);
                    relevant.put(variable, own);
                    same = false;
                }
            }
            Term body =
                    (same ? this : inner.computeIfAbsent(relevant, it -> new Substitution(it, inner))).of(bind.body());
            return Terms.rebind(bind.binder(), variables, body);
        }
    }
}
