package dev.earshot.verifier.bytecode.classes;

import dev.earshot.verifier.logic.transition.CodePlace;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The branches and the large numbers that the reader met in the author's code, each in the order of reading. No proof
 * depends on a trace; it tells the cross-checks where to look.
 *
 * @param hasLargeClaims whether a statement of the specification has a large number; only then are the branches of
 *     statements listed
 */
@NullMarked
public record ReadingTrace(List<Outcome> outcomes, List<LargeNumber> numbers, boolean hasLargeClaims) {
    /** The trace of code that was refused. */
    public static final ReadingTrace NONE = new ReadingTrace(List.of(), List.of(), false);

    private static final long LARGEST_SMALL = 5;

    /** These stand for "none", and cases have them anyway. */
    private static final Set<Long> ENDS =
            Set.of((long) Integer.MIN_VALUE, (long) Integer.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);

    /** Copies the lists. */
    public ReadingTrace {
        outcomes = List.copyOf(outcomes);
        numbers = List.copyOf(numbers);
    }

    /** Whether few sizes and counts of a small case reach the number. */
    public static boolean isLarge(long number) {
        return !ENDS.contains(number) && Math.abs(number) > LARGEST_SMALL;
    }

    /**
     * An instruction of a class file, in whichever loader.
     *
     * @param owner the internal name of the class
     * @param method its name and descriptor
     * @param index its position in the method, not counting labels, lines and frames
     */
    public record Instruction(String owner, String method, int index) {}

    /**
     * One way out of a jump whose outcome depends on the state, or the way into a lambda.
     *
     * @param way 0 if a test jumps and 1 if it does not; of a switch, the first case with this target, where the
     *     default is last; {@link #ENTRY} for a lambda
     */
    public record Outcome(Instruction at, int way, CodePlace where) {
        /** The way into a lambda, which a library may never call. */
        public static final int ENTRY = -1;
    }

    /**
     * A large number, at an instruction where it enters the code.
     *
     * @param value what the instruction gives, or the largest number in that, or a key of the switch
     */
    public record LargeNumber(Instruction at, Use use, long value, boolean isLong, CodePlace where) {}

    /** What an instruction does with a large number. */
    public enum Use {
        /** It always gives that number: a literal, a final field, an element of a constant, or arithmetic on those. */
        CONSTANT,
        /** It gives one of several constants, or a multiple of something. */
        PART,
        /** It switches on it. */
        KEY
    }
}
