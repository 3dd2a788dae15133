package dev.earshot.verifier.bytecode.printing;

import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.math.BigInteger;
import java.util.IllegalFormatException;
import java.util.Locale;
import java.util.UnknownFormatConversionException;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a format for which {@link String#format} may throw. That depends only on the classes of the arguments, so the
 * format is tried on one sample of each. The exception is {@code %c}, which the negative samples rule out.
 */
final class FormatCheck {
    /** Stands for any object, which fits {@code %s} and {@code %b}. */
    private static final class AnyObject {
        @Override
        public String toString() {
            return "";
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof AnyObject;
        }

        /** Only an author's {@code toString} is read, so {@code %h} is not admitted. */
        @Override
        public int hashCode() {
            throw new UnknownFormatConversionException("h");
        }
    }

    private FormatCheck() {}

    static void require(Call call, Val format, Val arguments) {
        if (!(arguments instanceof Val.PrintArguments given)) {
            throw call.refusal(
                    "an array in place of the arguments of a format is not supported; list them in the call");
        }
        if (given.elements().stream().anyMatch(Val.Poison.class::isInstance)) {
            return;
        }
        String pattern = constant(call, format);
        try {
            var unused = String.format(
                    Locale.ROOT,
                    pattern,
                    given.elements().stream().map(FormatCheck::sample).toArray());
        } catch (IllegalFormatException e) {
            throw call.refusal("the format may throw " + e.getClass().getSimpleName()
                    + "; give each placeholder an argument, and use %d for integers and %s for all else");
        }
    }

    private static String constant(Call call, Val format) {
        if (format instanceof Val.Live live && live.object() instanceof String text) {
            return text;
        }
        // where the state holds strings, the constants are those of an enumeration, in quotes
        Term term = Numbers.term(format);
        if (term != null && term.sort() instanceof Sort.Enumeration texts) {
            for (String quoted : texts.constants()) {
                if (Terms.constant(texts, quoted).equals(term)) {
                    return quoted.substring(1, quoted.length() - 1);
                }
            }
        }
        throw call.refusal("a computed format may throw; use a constant format, and pass the rest as arguments");
    }

    private static Object sample(Val argument) {
        Term term = Numbers.term(argument.target());
        if (argument.target().datum() instanceof Datum.Atom atom && atom.type() == BigInteger.class) {
            return BigInteger.ONE;
        }
        boolean isInteger = (term != null && term.sort().equals(Sort.INT)) || argument instanceof Val.Gathered;
        return isInteger ? Integer.valueOf(-1) : new AnyObject();
    }
}
