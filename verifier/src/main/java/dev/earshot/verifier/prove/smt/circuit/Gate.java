package dev.earshot.verifier.prove.smt.circuit;

/** A gate of a {@link Circuit}. It reads only gates with smaller indices. */
public sealed interface Gate {
    /** Always true. */
    record Constant() implements Gate {}

    /** An unknown truth value. */
    record Input() implements Gate {}

    /** True if the form is less than 0. */
    record Negative(LinearForm form) implements Gate {}

    /** True if both are. */
    record And(Proposition left, Proposition right) implements Gate {
        @Override
        public boolean equals(Object other) {
            return other instanceof And that && left.equals(that.left) && right.equals(that.right);
        }

        @Override
        public int hashCode() {
            return 1_000_003 * left.hashCode() + right.hashCode();
        }
    }
}
