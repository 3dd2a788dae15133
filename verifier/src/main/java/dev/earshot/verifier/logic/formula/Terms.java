package dev.earshot.verifier.logic.formula;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The factories of terms: each checks sorts, simplifies, and interns.
 *
 * <p>Simplification keeps the value of a term in every structure and never makes it larger: nested conjunctions are
 * flattened, constants folded, integer comparisons written without common factors or negative summands
 * ({@code 2 * n < 3 * k}), and equalities of records taken apart. All factories throw
 * {@link IllegalArgumentException} when sorts do not fit, saying which.
 */
public final class Terms {
    private Terms() {}

    /** The number of processes. */
    public static Term n() {
        return apply(Function.N);
    }

    /** The integer. */
    public static Term integer(long value) {
        return Literal.of(value);
    }

    /** {@code !a}. */
    public static Term not(Term a) {
        Term negation = a.negation;
        if (negation == null) {
            negation = negated(a);
            a.negation = negation;
        }
        return negation;
    }

    private static Term negated(Term a) {
        require(Sort.BOOL, a, "!");
        if (a instanceof Literal literal) {
            return Literal.of(literal.value() == 0);
        }
        if (a instanceof Apply apply) {
            if (apply.is(Operator.NOT)) {
                return apply.argument(0);
            }
            if (apply.is(Operator.LT)) {
                return le(apply.argument(1), apply.argument(0));
            }
            if (apply.is(Operator.LE)) {
                return lt(apply.argument(1), apply.argument(0));
            }
        }
        return Apply.of(Operator.NOT, List.of(a), Sort.BOOL);
    }

    /** The conjunction; true if there are no operands. */
    public static Term and(Term... terms) {
        return and(Arrays.asList(terms));
    }

    /** The conjunction; true if there are no operands. */
    public static Term and(List<Term> terms) {
        return join(Operator.AND, terms, Literal.TRUE, Literal.FALSE);
    }

    /** The disjunction; false if there are no operands. */
    public static Term or(Term... terms) {
        return or(Arrays.asList(terms));
    }

    /** The disjunction; false if there are no operands. */
    public static Term or(List<Term> terms) {
        return join(Operator.OR, terms, Literal.FALSE, Literal.TRUE);
    }

    private static Term join(Operator operator, List<Term> terms, Literal neutral, Literal absorbing) {
        Set<Term> parts = new LinkedHashSet<>();
        for (Term term : terms) {
            require(Sort.BOOL, term, operator == Operator.AND ? "&&" : "||");
            if (term instanceof Apply apply && apply.is(operator)) {
                parts.addAll(apply.arguments());
            } else {
                parts.add(term);
            }
        }
        parts.remove(neutral);
        for (Term part : parts) {
            if (part == absorbing || parts.contains(not(part))) {
                return absorbing;
            }
        }
        return switch (parts.size()) {
            case 0 -> neutral;
            case 1 -> parts.iterator().next();
            default -> Apply.of(operator, List.copyOf(parts), Sort.BOOL);
        };
    }

    /** {@code a => b}, that is {@code !a || b}. */
    public static Term implies(Term a, Term b) {
        return or(not(a), b);
    }

    /** {@code condition ? a : b}, of any sort. */
    public static Term ite(Term condition, Term a, Term b) {
        require(Sort.BOOL, condition, "?:");
        sameSort("?:", a, b);
        if (condition instanceof Literal literal) {
            return literal.value() != 0 ? a : b;
        }
        if (condition instanceof Apply apply && apply.is(Operator.NOT)) {
            return ite(apply.argument(0), b, a);
        }
        Term then = branch(condition, a, 1);
        Term otherwise = branch(condition, b, 2);
        if (then == otherwise) {
            return then;
        }
        if (a.sort() == Sort.BOOL) {
            if (then instanceof Literal literal) {
                return literal.value() != 0 ? or(condition, otherwise) : and(not(condition), otherwise);
            }
            if (otherwise instanceof Literal literal) {
                return literal.value() != 0 ? or(not(condition), then) : and(condition, then);
            }
        }
        return Apply.of(Operator.ITE, List.of(condition, then, otherwise), a.sort());
    }

    /** What is left of a branch in which the condition is known. */
    private static Term branch(Term condition, Term branch, int taken) {
        if (branch == condition) {
            return Literal.of(taken == 1);
        }
        return branch instanceof Apply apply && apply.is(Operator.ITE) && apply.argument(0) == condition
                ? apply.argument(taken)
                : branch;
    }

    /** {@code a = b}, of any sort; of truth values, a iff b. */
    public static Term eq(Term a, Term b) {
        return Comparisons.eq(a, b);
    }

    /** {@code a < b}, of an ordered sort. */
    public static Term lt(Term a, Term b) {
        return Comparisons.lt(a, b);
    }

    /** {@code a <= b}, of an ordered sort. */
    public static Term le(Term a, Term b) {
        return Comparisons.le(a, b);
    }

    /** {@code a > b}. */
    public static Term gt(Term a, Term b) {
        return lt(b, a);
    }

    /** {@code a >= b}. */
    public static Term ge(Term a, Term b) {
        return le(b, a);
    }

    /** The sum; 0 if there are no operands. */
    public static Term add(Term... terms) {
        Linear sum = new Linear();
        for (Term term : terms) {
            require(Sort.INT, term, "+");
            sum.plus(term, 1);
        }
        return sum.toTerm();
    }

    /** {@code a - b}. */
    public static Term sub(Term a, Term b) {
        require(Sort.INT, a, "-");
        require(Sort.INT, b, "-");
        return new Linear().plus(a, 1).plus(b, -1).toTerm();
    }

    /** {@code factor * a}. */
    public static Term mul(long factor, Term a) {
        require(Sort.INT, a, "*");
        return new Linear().plus(a, factor).toTerm();
    }

    /** {@code a * b}, where one of them is a literal. */
    public static Term mul(Term a, Term b) {
        if (a instanceof Literal literal && literal.sort() == Sort.INT) {
            return mul(literal.value(), b);
        }
        if (b instanceof Literal literal && literal.sort() == Sort.INT) {
            return mul(literal.value(), a);
        }
        throw new IllegalArgumentException("the product of " + a + " and " + b
                + " is not linear, so it cannot be decided for every n; multiply by a constant");
    }

    /** {@code a / divisor}, rounded towards zero as in Java; the divisor is a literal other than 0. */
    public static Term div(Term a, Term divisor) {
        long by = divisor(a, divisor, "/");
        if (by < 0) {
            return mul(-1, div(a, Literal.of(Math.negateExact(by))));
        }
        if (a instanceof Literal literal) {
            return Literal.of(literal.value() / by);
        }
        return by == 1 ? a : Apply.of(Operator.DIV, List.of(a, divisor), Sort.INT);
    }

    /** {@code a % divisor}, with the sign of a as in Java; the divisor is a literal other than 0. */
    public static Term mod(Term a, Term divisor) {
        long by = Math.abs(divisor(a, divisor, "%"));
        return sub(a, mul(by, div(a, Literal.of(by))));
    }

    private static long divisor(Term a, Term divisor, String operation) {
        require(Sort.INT, a, operation);
        if (!(divisor instanceof Literal literal) || literal.sort() != Sort.INT || literal.value() == 0) {
            throw new IllegalArgumentException("in " + a + " " + operation + " " + divisor
                    + " the divisor is not a constant other than 0; multiply instead, as in 3 * k > 2 * n");
        }
        return literal.value();
    }

    /** The function applied to the arguments. */
    public static Term apply(Function function, Term... arguments) {
        return apply(function, Arrays.asList(arguments));
    }

    /** The function applied to the arguments. */
    public static Term apply(Function function, List<Term> arguments) {
        if (arguments.size() != function.parameters().size()) {
            throw new IllegalArgumentException(function + " takes "
                    + function.parameters().size() + " arguments and was given " + arguments.size() + ": " + arguments);
        }
        for (int i = 0; i < arguments.size(); i++) {
            Sort parameter = function.parameters().get(i);
            // to print the function costs more than to apply it, so the message is made only if it is needed
            if (!arguments.get(i).sort().equals(parameter)) {
                throw wrongSort(parameter, arguments.get(i), "argument " + i + " of " + function);
            }
        }
        return Apply.of(function, arguments, function.result());
    }

    /** For all values of the variable. */
    public static Term forAll(Var variable, Term body) {
        return forAll(List.of(variable), body);
    }

    /** For all values of the variables. */
    public static Term forAll(List<Var> variables, Term body) {
        return Quantification.quantify(Binder.FOR_ALL, variables, body);
    }

    /** For some value of the variable. */
    public static Term exists(Var variable, Term body) {
        return exists(List.of(variable), body);
    }

    /** For some values of the variables. */
    public static Term exists(List<Var> variables, Term body) {
        return Quantification.quantify(Binder.EXISTS, variables, body);
    }

    /** The number of processes of which the body holds. */
    public static Term count(Var variable, Term body) {
        return Quantification.count(variable, body);
    }

    /** The record of these components. */
    public static Term construct(Sort.Structured sort, Term... components) {
        return Shapes.construct(sort, Arrays.asList(components));
    }

    /** The named component of a record. */
    public static Term select(Term record, String component) {
        return Shapes.select(record, component);
    }

    /** The absent option. */
    public static Term none(Sort.Option sort) {
        return Shapes.none(sort);
    }

    /** The option that holds the value. */
    public static Term some(Term value) {
        return Shapes.some(value);
    }

    /** Whether the option is present. */
    public static Term isPresent(Term option) {
        return Shapes.isPresent(option);
    }

    /** The value of the option; if it is absent, one fixed but unspecified value of the sort. */
    public static Term get(Term option) {
        return Shapes.get(option);
    }

    /** The named constant of an enumeration. */
    public static Term constant(Sort.Enumeration sort, String name) {
        return Shapes.constant(sort, name);
    }

    /** The symbol applied to the arguments, simplified as by the factory of that symbol. */
    public static Term rebuild(Symbol symbol, List<Term> arguments) {
        if (symbol instanceof Function function) {
            return apply(function, arguments);
        }
        return symbol instanceof Operator operator
                ? operation(operator, arguments)
                : Shapes.rebuild((Shape) symbol, arguments);
    }

    private static Term operation(Operator operator, List<Term> arguments) {
        return switch (operator) {
            case NOT -> not(arguments.get(0));
            case AND -> and(arguments);
            case OR -> or(arguments);
            case ITE -> ite(arguments.get(0), arguments.get(1), arguments.get(2));
            case EQ -> eq(arguments.get(0), arguments.get(1));
            case LT -> lt(arguments.get(0), arguments.get(1));
            case LE -> le(arguments.get(0), arguments.get(1));
            case ADD -> add(arguments.toArray(Term[]::new));
            case MUL -> mul(arguments.get(0), arguments.get(1));
            case DIV -> div(arguments.get(0), arguments.get(1));
        };
    }

    /** The binder over the variables, simplified as by the factory of that binder. */
    public static Term rebind(Binder binder, List<Var> variables, Term body) {
        return binder == Binder.COUNT
                ? count(variables.get(0), body)
                : Quantification.quantify(binder, variables, body);
    }

    static void require(Sort sort, Term term, String where) {
        if (!term.sort().equals(sort)) {
            throw wrongSort(sort, term, where);
        }
    }

    private static IllegalArgumentException wrongSort(Sort sort, Term term, String where) {
        return new IllegalArgumentException(
                where + " needs a term of sort " + sort + ", but " + term + " has sort " + term.sort());
    }

    static void sameSort(String operation, Term a, Term b) {
        if (!a.sort().equals(b.sort())) {
            throw new IllegalArgumentException("the two sides of " + operation + " have different sorts: " + a
                    + " has sort " + a.sort() + ", but " + b + " has sort " + b.sort());
        }
    }
}
