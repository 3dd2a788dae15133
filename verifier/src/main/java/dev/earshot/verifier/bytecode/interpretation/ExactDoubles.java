package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.Val.Fraction;
import dev.earshot.verifier.logic.formula.IntegerRange;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.math.BigInteger;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;

/**
 * Reads the doubles in thresholds as fractions, where no rounding can change a comparison with an integer. Numerators and
 * denominators are so small that an error stays far below the distance to the next integer.
 */
@NullMarked
public final class ExactDoubles {
    private static final IntegerRange NUMERATORS = IntegerRange.of(-(1L << 40), 1L << 40);
    private static final int LARGEST_DENOMINATOR = 1_000;
    private static final int MOST_ROUNDINGS = 4;

    /** A product with an inexact constant is tried for each factor in this range. */
    private static final long LARGEST_FACTOR = 1L << 26;

    private ExactDoubles() {}

    static Fraction constant(double value) {
        for (int denominator = 1;
                denominator <= LARGEST_DENOMINATOR && Math.abs(value) < Integer.MAX_VALUE;
                denominator++) {
            long numerator = Math.round(value * denominator);
            if (numerator / (double) denominator == value) {
                return new Fraction(Terms.integer(numerator), denominator, Integer.bitCount(denominator) == 1 ? 0 : 1);
            }
        }
        throw Instructions.floating();
    }

    /** An instruction on doubles, with its operands as the arguments. */
    static Val execute(Call call, int opcode) {
        return switch (opcode) {
            case Opcodes.DCONST_0, Opcodes.DCONST_1 -> constant(opcode - Opcodes.DCONST_0);
            case Opcodes.I2D, Opcodes.L2D -> small(call, Convert.integer(call.argument(0)), 1, 0);
            case Opcodes.DNEG -> negated(at(call, 0));
            case Opcodes.DADD -> sum(call, at(call, 0), at(call, 1));
            case Opcodes.DSUB -> sum(call, at(call, 0), negated(at(call, 1)));
            case Opcodes.DMUL ->
                at(call, 0).numerator() instanceof Literal
                        ? product(call, at(call, 1), at(call, 0))
                        : product(call, at(call, 0), at(call, 1));
            case Opcodes.DDIV -> quotient(call, at(call, 0), at(call, 1));
            case Opcodes.DCMPL, Opcodes.DCMPG ->
                Numbers.comparison(sum(call, at(call, 0), negated(at(call, 1))).numerator(), Terms.integer(0), false);
            case Opcodes.D2L -> Val.of(truncated(at(call, 0)), long.class);
            case Opcodes.D2I -> {
                Term whole = truncated(at(call, 0));
                yield Val.integer(Ranges.kept(call.machine(), call.path(), call.site(), int.class, whole));
            }
            default -> throw Instructions.floating();
        };
    }

    /** {@code Math.floor}, {@code ceil} or {@code round}. */
    public static Val rounded(Call call) {
        Fraction value = at(call, 0);
        return switch (call.name()) {
            case "floor" -> new Fraction(floor(call, value.numerator(), value.denominator()), 1, 0);
            case "ceil" -> {
                Term raised = Terms.add(value.numerator(), Terms.integer(value.denominator() - 1));
                yield new Fraction(floor(call, raised, value.denominator()), 1, 0);
            }
            default -> {
                Fraction above = sum(call, value, constant(0.5));
                yield Val.of(floor(call, above.numerator(), above.denominator()), long.class);
            }
        };
    }

    private static Term floor(Call call, Term numerator, long denominator) {
        Term divisor = Terms.integer(denominator);
        Term truncated = Terms.div(numerator, divisor);
        return IntegerRange.of(0, Long.MAX_VALUE).contains(Ranges.of(call.machine(), numerator))
                ? truncated
                : Terms.ite(
                        Terms.le(Terms.integer(0), numerator),
                        truncated,
                        Terms.div(Terms.sub(numerator, Terms.integer(denominator - 1)), divisor));
    }

    private static Term truncated(Fraction value) {
        return Terms.div(value.numerator(), Terms.integer(value.denominator()));
    }

    private static Fraction negated(Fraction value) {
        return new Fraction(Terms.mul(-1, value.numerator()), value.denominator(), value.roundings());
    }

    private static Fraction sum(Call call, Fraction a, Fraction b) {
        int roundings = a.roundings() + b.roundings();
        require(roundings == 0 || a.denominator() == 1 || b.denominator() == 1);
        return small(
                call,
                Terms.add(Terms.mul(b.denominator(), a.numerator()), Terms.mul(a.denominator(), b.numerator())),
                a.denominator() * b.denominator(),
                roundings == 0 ? 0 : roundings + 1);
    }

    private static Fraction product(Call call, Fraction a, Fraction constant) {
        long factor = literal(constant);
        require(a.roundings() == 0 && constant.roundings() <= 1);
        if (constant.roundings() == 1) {
            require(a.denominator() == 1
                    && IntegerRange.of(-LARGEST_FACTOR, LARGEST_FACTOR)
                            .contains(Ranges.of(call.machine(), a.numerator())));
            require(keepsWholeNumbers(factor, constant.denominator()));
        }
        return small(
                call,
                Terms.mul(factor, a.numerator()),
                a.denominator() * constant.denominator(),
                2 * constant.roundings());
    }

    /** True of 2/3, and not of 7/10: {@code 0.7 * 90} is below 63. */
    private static boolean keepsWholeNumbers(long numerator, long denominator) {
        long common = BigInteger.valueOf(numerator)
                .gcd(BigInteger.valueOf(denominator))
                .longValue();
        long step = denominator / common;
        long rise = numerator / common;
        double constant = numerator / (double) denominator;
        for (long factor = 0, whole = 0; factor <= LARGEST_FACTOR; factor += step, whole += rise) {
            if (constant * (double) factor != (double) whole) {
                return false;
            }
        }
        return true;
    }

    private static Fraction quotient(Call call, Fraction a, Fraction constant) {
        long divisor = literal(constant);
        require(a.roundings() + constant.roundings() == 0 && divisor > 0);
        return small(
                call,
                Terms.mul(constant.denominator(), a.numerator()),
                a.denominator() * divisor,
                Long.bitCount(divisor) == 1 ? 0 : 1);
    }

    private static long literal(Fraction value) {
        require(value.numerator() instanceof Literal);
        return ((Literal) value.numerator()).value();
    }

    private static Fraction small(Call call, Term numerator, long denominator, int roundings) {
        require(denominator <= LARGEST_DENOMINATOR
                && roundings <= MOST_ROUNDINGS
                && NUMERATORS.contains(Ranges.of(call.machine(), numerator)));
        return new Fraction(numerator, denominator, roundings);
    }

    private static Fraction at(Call call, int index) {
        require(call.argument(index) instanceof Fraction);
        return (Fraction) call.argument(index);
    }

    private static void require(boolean isExact) {
        if (!isExact) {
            throw Instructions.floating();
        }
    }
}
