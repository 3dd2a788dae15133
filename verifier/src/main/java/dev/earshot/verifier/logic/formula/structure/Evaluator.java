package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The value of a term in a structure, by definition: every quantifier is a loop.
 *
 * <p>Conjunction, disjunction and {@code ite} evaluate no more than they need. Everything the provers say about finite
 * structures is tested against this class.
 *
 * <p>Work that has a meter evaluates each term in thousands of structures, so it uses a {@link CompiledTerm}.
 */
public final class Evaluator {
    /** A term up to this size is evaluated again, which is quicker than remembering its value. */
    static final int SMALL = 40;

    private static final Value TRUE = new Value.Truth(true);
    private static final Value FALSE = new Value.Truth(false);

    private final Structure structure;
    /** The free variables of the whole term. */
    private final Map<Var, Value> given;
    /** Of the innermost variable that has a value. */
    private Scope scope;

    /** A variable with its value; the outermost scope has none. */
    private static final class Scope {
        private final Var variable;
        private final Scope outer;
        /** The term that is evaluated for each value of the variable. It is met once, so it is not remembered. */
        private final Term body;

        private Value value;
        /** What is known of terms in which no variable further in is free; null if nothing is. */
        private Map<Term, Value> known;

        Scope(Var variable, Term body, Scope outer) {
            this.body = body;
            this.variable = variable;
            this.outer = outer;
        }

        void set(Value value) {
            this.value = value;
            known = null;
        }

        void know(Term term, Value value) {
            if (known == null) {
                known = new HashMap<>();
            }
            known.put(term, value);
        }
    }

    private Evaluator(Structure structure, Map<Var, Value> values, Term whole) {
        this.structure = structure;
        this.scope = new Scope(null, whole, null);
        this.given = values;
    }

    /** Whether the closed term of sort BOOL holds. */
    public static boolean holds(Term term, Structure structure) {
        if (term.sort() != Sort.BOOL) {
            throw new IllegalArgumentException("a formula holds or not, and " + term + " has sort " + term.sort());
        }
        return ((Value.Truth) evaluate(term, structure)).value();
    }

    /** The value of a closed term. */
    public static Value evaluate(Term term, Structure structure) {
        return evaluate(term, structure, Map.of());
    }

    /** The value of a term whose free variables have the given values. */
    public static Value evaluate(Term term, Structure structure, Map<Var, Value> variables) {
        Value compiled = structure.isMetered() ? CompiledTerm.of(term).evaluate(structure, variables) : null;
        return compiled != null ? compiled : interpret(term, structure, variables);
    }

    /** Evaluates the term without compiling it. This is the reference for {@link CompiledTerm}. */
    static Value interpret(Term term, Structure structure, Map<Var, Value> variables) {
        return new Evaluator(structure, variables, term).value(term);
    }

    private Value value(Term term) {
        if (term instanceof Literal literal) {
            return literal.sort() == Sort.BOOL ? of(literal.value() != 0) : new Value.Int(literal.value());
        }
        if (term instanceof Var variable) {
            return valueOf(variable);
        }
        if (term instanceof Apply apply && apply.size() <= SMALL) {
            return application(apply);
        }
        Scope widest = widest(term.free());
        if (term == widest.body) {
            return computed(term);
        }
        Value value = widest.known == null ? null : widest.known.get(term);
        if (value == null) {
            value = computed(term);
            widest.know(term, value);
        }
        return value;
    }

    private Value computed(Term term) {
        return term instanceof Apply apply ? application(apply) : binding((Bind) term);
    }

    private Value valueOf(Var variable) {
        for (Scope each = scope; each.outer != null; each = each.outer) {
            if (each.variable == variable) {
                return each.value;
            }
        }
        Value value = given.get(variable);
        if (value == null) {
            throw new IllegalArgumentException("variable " + variable.name() + " is free and has no value");
        }
        return value;
    }

    /** The outermost scope in which the value of a term with these free variables is the same as here. */
    private Scope widest(Set<Var> free) {
        Scope widest = scope;
        while (widest.outer != null && !free.contains(widest.variable)) {
            widest = widest.outer;
        }
        return widest;
    }

    private static Value of(boolean truth) {
        return truth ? TRUE : FALSE;
    }

    private boolean truth(Term term) {
        return ((Value.Truth) value(term)).value();
    }

    private long integer(Term term) {
        return term instanceof Literal literal ? literal.value() : ((Value.Int) value(term)).value();
    }

    private Value binding(Bind bind) {
        if (bind.is(Binder.COUNT)) {
            long count = 0;
            Scope own = enter(bind.variables().get(0), bind.body());
            for (int p = 0; p < structure.n(); p++) {
                own.set(new Value.Process(p));
                if (truth(bind.body())) {
                    count++;
                }
            }
            scope = own.outer;
            return new Value.Int(count);
        }
        return of(search(bind, 0, bind.is(Binder.EXISTS)));
    }

    private Scope enter(Var variable, Term body) {
        scope = new Scope(variable, body, scope);
        return scope;
    }

    /** Whether some values of the variables from the index on give the body the wanted value; if none, the opposite. */
    private boolean search(Bind bind, int index, boolean wanted) {
        if (index == bind.variables().size()) {
            return truth(bind.body());
        }
        Var variable = bind.variables().get(index);
        Scope own = enter(variable, bind.body());
        boolean found = !wanted;
        List<Value> domain = structure.domain(variable.sort());
        structure.spend(1);
        for (int i = 0, size = domain.size(); i < size; i++) {
            own.set(domain.get(i));
            if (search(bind, index + 1, wanted) == wanted) {
                found = wanted;
                break;
            }
        }
        scope = own.outer;
        return found;
    }

    private Value application(Apply apply) {
        structure.spend(1);
        if (apply.symbol() instanceof Function function) {
            return call(function, apply);
        }
        return apply.symbol() instanceof Shape shape
                ? shape(shape, apply)
                : operation((Operator) apply.symbol(), apply);
    }

    private List<Value> all(List<Term> terms) {
        List<Value> result = new ArrayList<>(terms.size());
        for (Term term : terms) {
            result.add(value(term));
        }
        return result;
    }

    private Value call(Function function, Apply apply) {
        if (function == Function.N) {
            return new Value.Int(structure.n());
        }
        if (function == Function.POSITION) {
            return new Value.Int(process(apply.argument(0)));
        }
        Value quick = null;
        if (apply.arity() == 0) {
            quick = structure.valueAt(function, 0, 0);
        } else if (apply.arity() == 1 && apply.argument(0).sort() == Sort.PID) {
            quick = structure.valueAt(function, 0, process(apply.argument(0)));
        } else if (apply.arity() == 2
                && apply.argument(0).sort() == Sort.PID
                && apply.argument(1).sort() == Sort.PID) {
            quick = structure.valueAt(function, process(apply.argument(0)), process(apply.argument(1)));
        }
        if (quick != null) {
            return quick;
        }
        List<Value> arguments = apply.arity() == 1 ? List.of(value(apply.argument(0))) : all(apply.arguments());
        return structure.requiredValueOf(function, arguments);
    }

    private int process(Term term) {
        return ((Value.Process) value(term)).index();
    }

    private Value shape(Shape shape, Apply apply) {
        return switch (shape.kind()) {
            case CONSTRUCT -> new Value.Structured((Sort.Structured) shape.sort(), all(apply.arguments()));
            case SELECT ->
                ((Value.Structured) value(apply.argument(0))).components().get(shape.index());
            case NONE -> new Value.Option((Sort.Option) shape.sort(), Optional.empty());
            case SOME -> new Value.Option((Sort.Option) shape.sort(), Optional.of(value(apply.argument(0))));
            case IS_PRESENT ->
                of(((Value.Option) value(apply.argument(0))).value().isPresent());
            case GET ->
                ((Value.Option) value(apply.argument(0))).value().orElseGet(() -> Value.defaultOf(apply.sort()));
            case CONSTANT -> new Value.Constant((Sort.Enumeration) shape.sort(), shape.index());
        };
    }

    private Value operation(Operator operator, Apply apply) {
        return switch (operator) {
            case NOT -> of(!truth(apply.argument(0)));
            case AND -> of(!any(apply, false));
            case OR -> of(any(apply, true));
            case ITE -> value(apply.argument(truth(apply.argument(0)) ? 1 : 2));
            case EQ -> of(value(apply.argument(0)).equals(value(apply.argument(1))));
            case LT -> of(rank(apply.argument(0)) < rank(apply.argument(1)));
            case LE -> of(rank(apply.argument(0)) <= rank(apply.argument(1)));
            case ADD -> new Value.Int(sum(apply));
            case MUL -> new Value.Int(Math.multiplyExact(integer(apply.argument(0)), integer(apply.argument(1))));
            case DIV -> new Value.Int(integer(apply.argument(0)) / integer(apply.argument(1)));
        };
    }

    /** Whether one of the arguments, looked at in order, has the truth value. */
    private boolean any(Apply apply, boolean wanted) {
        for (int i = 0; i < apply.arity(); i++) {
            if (truth(apply.argument(i)) == wanted) {
                return true;
            }
        }
        return false;
    }

    private long sum(Apply apply) {
        long sum = 0;
        for (int i = 0; i < apply.arity(); i++) {
            sum = Math.addExact(sum, integer(apply.argument(i)));
        }
        return sum;
    }

    private long rank(Term term) {
        Value value = value(term);
        if (value instanceof Value.Int integer) {
            return integer.value();
        }
        if (value instanceof Value.Element element) {
            return element.rank();
        }
        return ((Value.Constant) value).index();
    }
}
