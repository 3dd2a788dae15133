package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A model of the ground instances, read as a partial structure. A function has a value only at arguments at which an
 * instance applies it, or at which a value was guessed. Truth values are 0 and 1, and processes are numbers.
 *
 * <p>Its arithmetic may overflow, which leads to a needless instance or loses a proof.
 */
final class Valuation {
    /** The value of a term that the structure leaves open. */
    static final long OPEN = Long.MIN_VALUE + 0x5EED;

    private final Problem problem;
    private final GroundInstances instances;
    private final ToLongFunction<Term> model;
    private final Agenda agenda;
    private final Map<Term, Long> values = new HashMap<>();
    private final Set<Symbol> indexed = new HashSet<>();
    private final Map<Cell, Apply> cells = new HashMap<>();
    private final Map<Cell, Long> guesses = new HashMap<>();
    private final List<Cell> guessed = new ArrayList<>();
    private int misses;
    private boolean guessesOnlyHearing;

    Valuation(Problem problem, GroundInstances instances, ToLongFunction<Term> model, Agenda agenda) {
        this.problem = problem;
        this.instances = instances;
        this.model = model;
        this.agenda = agenda;
    }

    /** How often so far the value of a free function was asked for in vain. */
    int misses() {
        return misses;
    }

    long of(Term ground) {
        return of(ground, Binding.NONE);
    }

    long of(Term term, Binding binding) {
        if (!agenda.step()) {
            return OPEN;
        }
        if (term instanceof Literal literal) {
            return literal.value();
        }
        if (term instanceof Var variable) {
            Term bound = binding.of(variable);
            return bound == null ? OPEN : of(bound);
        }
        Apply apply = (Apply) term;
        if (!apply.free().isEmpty()) {
            return apply.symbol() instanceof Operator operator
                    ? operation(operator, apply, binding)
                    : lookedUp(apply, binding);
        }
        Long known = values.get(term);
        if (known == null) {
            known = apply.symbol() instanceof Operator operator
                    ? operation(operator, apply, binding)
                    : model.applyAsLong(term);
            values.put(term, known);
        }
        return known;
    }

    /** The cheapest ground application with the same function and equal arguments; null if there is none. */
    @Nullable
    Apply representative(Apply use, Binding binding) {
        Cell cell = cell(use, binding);
        return cell == null ? null : occupant(use.symbol(), cell);
    }

    private long lookedUp(Apply use, Binding binding) {
        Cell cell = cell(use, binding);
        if (cell == null) {
            return OPEN;
        }
        Apply ground = occupant(use.symbol(), cell);
        long value = ground != null ? of(ground) : guesses.getOrDefault(cell, OPEN);
        misses += value == OPEN && problem.isFree((Function) use.symbol()) ? 1 : 0;
        return value;
    }

    /** The function at the values of the arguments; null if one is open. */
    @Nullable
    Cell cell(Apply use, Binding binding) {
        long[] arguments = new long[use.arity()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = of(use.argument(i), binding);
            if (arguments[i] == OPEN) {
                return null;
            }
        }
        return new Cell(use.symbol(), arguments);
    }

    private @Nullable Apply occupant(Symbol function, Cell cell) {
        if (indexed.add(function)) {
            for (Apply use : instances.applications(function)) {
                Cell own = cell(use, Binding.NONE);
                if (own != null) {
                    cells.merge(own, use, this::cheaper);
                }
            }
        }
        return cells.get(cell);
    }

    private Apply cheaper(Apply first, Apply second) {
        return instances.ancestry(second).cost() < instances.ancestry(first).cost() ? second : first;
    }

    private long operation(Operator operator, Apply apply, Binding binding) {
        if (operator == Operator.AND || operator == Operator.OR) {
            return junction(apply, operator == Operator.OR ? 1 : 0, binding);
        }
        long first = of(apply.argument(0), binding);
        if (first == OPEN) {
            return OPEN;
        }
        if (operator == Operator.NOT || operator == Operator.ITE) {
            return operator == Operator.NOT ? 1 - first : of(apply.argument(first == 1 ? 1 : 2), binding);
        }
        for (int i = 1; i < apply.arity(); i++) {
            long second = of(apply.argument(i), binding);
            if (second == OPEN) {
                return OPEN;
            }
            first = switch (operator) {
                case EQ -> first == second ? 1 : 0;
                case LT -> first < second ? 1 : 0;
                case LE -> first <= second ? 1 : 0;
                case ADD -> first + second;
                case MUL -> first * second;
                default -> throw new IllegalArgumentException("division should have been removed: " + apply);
            };
        }
        return first;
    }

    private long junction(Apply junction, long deciding, Binding binding) {
        long result = 1 - deciding;
        for (int i = 0; i < junction.arity(); i++) {
            long value = of(junction.argument(i), binding);
            if (value == deciding) {
                return deciding;
            }
            result = value == OPEN ? OPEN : result;
        }
        return result;
    }

    /** Whether the formula has the wanted value, if need be after guesses for free functions. These are then kept. */
    boolean achieves(Term formula, long wanted, Binding binding) {
        long value = of(formula, binding);
        if (value != OPEN || !(formula instanceof Apply apply)) {
            return value == wanted;
        }
        return keptIf(() -> byGuesses(apply, wanted, binding));
    }

    /** Whether the attempt succeeds if it may guess only who hears whom. These guesses are then kept. */
    boolean byHearing(BooleanSupplier attempt) {
        guessesOnlyHearing = true;
        boolean isAchieved = keptIf(attempt);
        guessesOnlyHearing = false;
        return isAchieved;
    }

    private boolean keptIf(BooleanSupplier attempt) {
        int before = guessed.size();
        if (attempt.getAsBoolean()) {
            return true;
        }
        while (guessed.size() > before) {
            guesses.remove(guessed.remove(guessed.size() - 1));
        }
        return false;
    }

    private boolean byGuesses(Apply formula, long wanted, Binding binding) {
        if (!(formula.symbol() instanceof Operator operator)) {
            return guess(formula, wanted, binding) || imitates(formula, wanted, binding);
        }
        Term first = formula.argument(0);
        return switch (operator) {
            case NOT -> achieves(first, 1 - wanted, binding);
            case AND, OR ->
                (operator == Operator.AND) == (wanted == 1)
                        ? formula.arguments().stream().allMatch(part -> achieves(part, wanted, binding))
                        : formula.arguments().stream().anyMatch(part -> achieves(part, wanted, binding));
            case ITE ->
                achieves(first, 0, binding)
                        ? achieves(formula.argument(2), wanted, binding)
                        : achieves(first, 1, binding) && achieves(formula.argument(1), wanted, binding);
            default -> compares(formula, wanted, binding);
        };
    }

    /** Guesses the open arguments of a name to be those of an application that has the wanted value. */
    private boolean imitates(Apply atom, long wanted, Binding binding) {
        if (problem.names.of(atom.symbol()) == null || atom.arity() != 1 || of(atom.argument(0), binding) != OPEN) {
            return false;
        }
        for (Apply use : instances.applications(atom.symbol())) {
            if (of(use) == wanted) {
                return guess(atom.argument(0), of(use.argument(0)), binding);
            }
        }
        return false;
    }

    /** Guesses a side of the comparison to be the other, or next to it. */
    private boolean compares(Apply comparison, long wanted, Binding binding) {
        Term left = comparison.argument(0);
        Term right = comparison.argument(1);
        if (left.sort() == Sort.BOOL) {
            long value = of(right, binding) == 1 || (of(left, binding) == wanted) ? 1 : 0;
            return achieves(right, value, binding) && achieves(left, wanted == 1 ? value : 1 - value, binding);
        }
        if (left.sort() != Sort.PID && of(left, binding) == OPEN && of(right, binding) == OPEN) {
            guess(right, 0, binding);
        }
        boolean isLeftOpen = of(left, binding) == OPEN;
        long other = of(isLeftOpen ? right : left, binding);
        boolean isEqual = comparison.is(Operator.LT) == (wanted == 0);
        if (other == OPEN || (!isEqual && left.sort() == Sort.PID)) {
            return false;
        }
        long step = isEqual ? 0 : isLeftOpen == (wanted == 1) ? -1 : 1;
        return guess(isLeftOpen ? left : right, other + step, binding);
    }

    private boolean guess(Term term, long value, Binding binding) {
        Cell cell = term instanceof Apply use
                        && use.symbol() instanceof Function function
                        && problem.isFree(function)
                        && (!guessesOnlyHearing || function.role() == Role.HEARD)
                ? cell(use, binding)
                : null;
        if (cell != null) {
            guesses.put(cell, value);
            guessed.add(cell);
        }
        return cell != null;
    }
}
