package dev.earshot.verifier.refute.blocks;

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
import dev.earshot.verifier.prove.smt.circuit.Circuit;
import dev.earshot.verifier.prove.smt.circuit.Proposition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;

/**
 * Encodes terms over blocks. A quantifier over processes ranges over the blocks that are not empty, and a count is a sum
 * of sizes.
 *
 * <p>Two members of one block count as the same process. A formula that tells them apart, such as {@code p != q}, may so
 * get a wrong value. That is why every solution is executed or evaluated before it is used.
 */
final class TermEncoder {
    /** The values of functions. */
    interface Cells {
        Cases at(Function function, List<Long> arguments);
    }

    private final BlockUniverse universe;
    private final Circuit circuit;
    private final CaseArithmetic numbers;
    private final Cells cells;

    /** By a term and the values of its free variables. */
    private final Map<List<Object>, Cases> encoded = new HashMap<>();

    TermEncoder(BlockUniverse universe, Cells cells) {
        this.universe = universe;
        this.circuit = universe.circuit;
        this.numbers = universe.numbers;
        this.cells = cells;
    }

    /** The bindings with one more. */
    static Map<Var, Long> with(Map<Var, Long> bindings, Var variable, long value) {
        Map<Var, Long> more = new HashMap<>(bindings);
        more.put(variable, value);
        return more;
    }

    /** Binds each variable to the value at its index. */
    static Map<Var, Long> binding(List<Var> variables, List<Long> values) {
        Map<Var, Long> bindings = new HashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            bindings.put(variables.get(i), values.get(i));
        }
        return bindings;
    }

    Proposition truth(Term formula, Map<Var, Long> bindings) {
        return value(formula, bindings).isTrue();
    }

    Cases value(Term term, Map<Var, Long> bindings) {
        universe.spend();
        if (term instanceof Literal literal) {
            return Cases.of(literal.value());
        }
        if (term instanceof Var variable) {
            return Cases.of(Objects.requireNonNull(bindings.get(variable)));
        }
        List<Object> key = new ArrayList<>(List.of(term));
        term.free().forEach(variable -> key.add(bindings.get(variable)));
        Cases known = encoded.get(key);
        if (known == null) {
            known = term instanceof Bind bind ? binder(bind, 0, bindings) : application((Apply) term, bindings);
            encoded.put(key, known);
        }
        return known;
    }

    /** @param index how many of its variables are bound already */
    private Cases binder(Bind bind, int index, Map<Var, Long> bindings) {
        if (index == bind.variables().size()) {
            return value(bind.body(), bindings);
        }
        Var variable = bind.variables().get(index);
        Sort sort = variable.sort();
        Cases result = Cases.of(bind.is(Binder.FOR_ALL) ? 1 : 0);
        for (long element : universe.domain(sort)) {
            Proposition body =
                    binder(bind, index + 1, with(bindings, variable, element)).isTrue();
            Proposition exists = universe.exists(sort, element);
            result = switch (bind.binder()) {
                case COUNT -> numbers.plus(result, 1, numbers.choose(body, universe.weight(sort, element), Cases.ZERO));
                case FOR_ALL -> Cases.of(circuit.and(result.isTrue(), circuit.implies(exists, body)));
                case EXISTS -> Cases.of(circuit.or(result.isTrue(), circuit.and(exists, body)));
            };
        }
        return result;
    }

    private Cases application(Apply apply, Map<Var, Long> bindings) {
        if (apply.symbol() instanceof Function function) {
            return call(function, values(apply, bindings), List.of());
        }
        if (apply.symbol() instanceof Shape shape) {
            if (shape.kind() != Shape.Kind.CONSTANT) {
                throw new Unencodable("a record or option");
            }
            return Cases.of(shape.index());
        }
        IntFunction<Cases> operand = index -> value(apply.argument(index), bindings);
        return switch ((Operator) apply.symbol()) {
            case NOT -> Cases.of(operand.apply(0).isTrue().not());
            case AND -> Cases.of(all(apply.arguments(), true, bindings));
            case OR -> Cases.of(all(apply.arguments(), false, bindings).not());
            case ITE -> conditional(apply, bindings);
            case EQ -> Cases.of(numbers.equal(operand.apply(0), operand.apply(1)));
            case LT -> Cases.of(numbers.less(operand.apply(0), operand.apply(1)));
            case LE -> Cases.of(numbers.less(operand.apply(1), operand.apply(0)).not());
            case ADD -> values(apply, bindings).stream().reduce(Cases.ZERO, (sum, next) -> numbers.plus(sum, 1, next));
            case MUL -> numbers.plus(Cases.ZERO, ((Literal) apply.argument(0)).value(), operand.apply(1));
            case DIV -> numbers.divide(operand.apply(0), ((Literal) apply.argument(1)).value());
        };
    }

    private List<Cases> values(Apply apply, Map<Var, Long> bindings) {
        List<Cases> values = new ArrayList<>();
        for (Term argument : apply.arguments()) {
            values.add(value(argument, bindings));
        }
        return values;
    }

    /** Whether all formulas have this value. Those after one that cannot have it are not encoded. */
    private Proposition all(List<Term> formulas, boolean wanted, Map<Var, Long> bindings) {
        Proposition all = Proposition.TRUE;
        for (int i = 0; i < formulas.size() && !all.equals(Proposition.FALSE); i++) {
            Proposition next = truth(formulas.get(i), bindings);
            all = circuit.and(all, wanted ? next : next.not());
        }
        return all;
    }

    private Cases conditional(Apply apply, Map<Var, Long> bindings) {
        Proposition condition = truth(apply.argument(0), bindings);
        if (condition.equals(Proposition.TRUE) || condition.equals(Proposition.FALSE)) {
            return value(apply.argument(condition.equals(Proposition.TRUE) ? 1 : 2), bindings);
        }
        Cases then = value(apply.argument(1), bindings);
        Cases otherwise = value(apply.argument(2), bindings);
        return apply.sort() == Sort.BOOL
                ? Cases.of(circuit.choose(condition, then.isTrue(), otherwise.isTrue()))
                : numbers.choose(condition, then, otherwise);
    }

    /** The function at arguments of which the first are fixed; the others are looked up case by case. */
    private Cases call(Function function, List<Cases> arguments, List<Long> fixed) {
        if (fixed.size() == arguments.size()) {
            return cells.at(function, fixed);
        }
        Cases result = numbers.flatMap(arguments.get(fixed.size()), form -> {
            List<Long> longer = new ArrayList<>(fixed);
            longer.add(Cases.constant(form));
            return call(function, arguments, longer);
        });
        return function.result() == Sort.BOOL ? Cases.of(result.isTrue()) : result;
    }
}
