package dev.earshot.verifier.reduction.instances;

import dev.earshot.verifier.formula.Symbol;
import java.util.Arrays;

/** A function at the values that a model gives its arguments. A heard-of relation at a receiver alone is its mailbox. */
final class Cell {
    private final Symbol function;
    private final long[] arguments;

    Cell(Symbol function, long... arguments) {
        this.function = function;
        this.arguments = arguments;
    }

    Symbol function() {
        return function;
    }

    /** Another function at the same arguments. */
    Cell of(Symbol other) {
        return other.equals(function) ? this : new Cell(other, arguments);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Cell cell && cell.function.equals(function) && Arrays.equals(cell.arguments, arguments);
    }

    @Override
    public int hashCode() {
        return 31 * function.hashCode() + Arrays.hashCode(arguments);
    }
}
