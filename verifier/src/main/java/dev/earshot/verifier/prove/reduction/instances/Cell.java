package dev.earshot.verifier.prove.reduction.instances;

import java.util.Arrays;

/** A function, or a place among its arguments, at values of a model. A heard-of relation at a receiver alone is its mailbox. */
final class Cell {
    private final Object function;
    private final long[] arguments;

    Cell(Object function, long... arguments) {
        this.function = function;
        this.arguments = arguments;
    }

    Object function() {
        return function;
    }

    /** Another function at the same arguments. */
    Cell of(Object other) {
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
