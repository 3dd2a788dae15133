package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.logic.formula.Function;

/**
 * One end of the range of an integer in the state. A lower bound on x is treated as an upper bound on -x.
 *
 * @param sign 1 for the upper end, -1 for the lower one
 */
record IntegerRangeEnd(Function function, int sign) {
    @Override
    public String toString() {
        return (sign > 0 ? "upper " : "lower ") + function.name();
    }
}
