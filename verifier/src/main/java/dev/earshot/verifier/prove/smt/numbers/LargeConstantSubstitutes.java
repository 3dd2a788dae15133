package dev.earshot.verifier.prove.smt.numbers;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * Small substitutes for numbers that are too large to search, such as the largest int, which code uses for "nothing
 * yet". Adjacency and order are preserved; sums and multiples are not. So a model found with them is only a guess, to
 * be checked with the real numbers, and finding none proves nothing.
 */
public final class LargeConstantSubstitutes {
    /** Numbers from here on are too far away: sums of them do not fit the solver's. */
    public static final long FAR = 1L << 20;
    /** Numbers no further apart than this are side by side. */
    private static final long SIDE = 8;
    /** How far the first stand-in is from the numbers that stay, and each from the one before. */
    private static final long GAP = 64;

    private static final List<BigInteger> ENDS = LongStream.of(
                    Integer.MIN_VALUE, Integer.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE)
            .mapToObj(BigInteger::valueOf)
            .toList();

    /** The first of some far numbers side by side, without its sign, by the first that stands in for them. */
    private final NavigableMap<Long, BigInteger> first = new TreeMap<>();

    private LargeConstantSubstitutes(Sequent sequent) {
        TreeSet<BigInteger> far = new TreeSet<>();
        long[] near = {0};
        for (Term formula : formulas(sequent)) {
            Rewriting.visit(formula, part -> {
                if (part instanceof Literal literal && literal.sort() == Sort.INT) {
                    if (isFar(literal)) {
                        far.add(BigInteger.valueOf(literal.value()).abs());
                    } else {
                        near[0] = Math.max(near[0], Math.abs(literal.value()));
                    }
                }
            });
        }
        long next = near[0] + GAP;
        BigInteger last = null;
        for (BigInteger number : far) {
            if (last == null || number.subtract(last).compareTo(BigInteger.valueOf(SIDE)) > 0) {
                first.put(next, number);
                next += GAP;
            }
            last = number;
        }
    }

    /** What stands in for the far numbers of the sequent. */
    public static LargeConstantSubstitutes of(Sequent sequent) {
        return new LargeConstantSubstitutes(sequent);
    }

    private static List<Term> formulas(Sequent sequent) {
        List<Term> formulas = new ArrayList<>();
        sequent.hypotheses().forEach(hypothesis -> formulas.add(hypothesis.formula()));
        formulas.add(sequent.goal().formula());
        return formulas;
    }

    private static boolean isFar(Literal literal) {
        return literal.value() >= FAR || literal.value() <= -FAR;
    }

    /**
     * The sequent as it is among small integers, where a comparison with a far number has a known answer. Code guards against
     * an overflow so. Empty if that changes nothing, or leaves a far number, such as a sentinel.
     */
    public static Optional<Sequent> withoutFarBounds(Sequent sequent) {
        UnaryOperator<Labelled> decided =
                it -> new Labelled(it.label(), Rewriting.rewrite(it.formula(), LargeConstantSubstitutes::amongSmall));
        return Optional.of(sequent)
                .filter(it -> !of(it).isEmpty())
                .map(it -> new Sequent(
                        it.name(), it.hypotheses().stream().map(decided).toList(), decided.apply(it.goal())))
                .filter(it -> of(it).isEmpty());
    }

    private static Term amongSmall(Term part) {
        if (!(part instanceof Apply comparison && (comparison.is(Operator.LE) || comparison.is(Operator.LT)))) {
            return part;
        }
        Term left = comparison.argument(0);
        Term right = comparison.argument(1);
        if (right instanceof Literal bound && isFar(bound) && !hasFar(left)) {
            return bound.value() > 0 ? Literal.TRUE : Literal.FALSE;
        }
        if (left instanceof Literal bound && isFar(bound) && !hasFar(right)) {
            return bound.value() < 0 ? Literal.TRUE : Literal.FALSE;
        }
        return part;
    }

    private static boolean hasFar(Term term) {
        return Rewriting.contains(term, part -> part instanceof Literal literal && isFar(literal));
    }

    /** Whether the sequent has no far numbers. */
    public boolean isEmpty() {
        return first.isEmpty();
    }

    /** The sequent with the stand-ins. */
    public Sequent nearer(Sequent sequent) {
        List<Labelled> hypotheses =
                sequent.hypotheses().stream().map(this::nearer).toList();
        return new Sequent(sequent.name(), hypotheses, nearer(sequent.goal()));
    }

    /** The formula need not be one of the sequent: an inferred lemma may have a number beside a sentinel. */
    public Labelled nearer(Labelled labelled) {
        return new Labelled(labelled.label(), Rewriting.rewrite(labelled.formula(), this::nearer));
    }

    private Term nearer(Term part) {
        if (!(part instanceof Literal literal) || literal.sort() != Sort.INT || !isFar(literal)) {
            return part;
        }
        BigInteger number = BigInteger.valueOf(literal.value()).abs();
        BigInteger reach = number.add(BigInteger.valueOf(SIDE));
        Map.Entry<Long, BigInteger> side = null;
        for (Map.Entry<Long, BigInteger> entry : first.entrySet()) {
            side = entry.getValue().compareTo(reach) <= 0 ? entry : side;
        }
        if (side == null) {
            return part;
        }
        long stands = side.getKey() + number.subtract(side.getValue()).longValueExact();
        return Literal.of(literal.value() < 0 ? -stands : stands);
    }

    /** The structure with the numbers that others stood in for. */
    public Structure further(Structure nearer) {
        Structure.Builder further = nearer.withoutFunctions();
        TreeSet<Long> integers = new TreeSet<>();
        for (Value value : nearer.domain(Sort.INT)) {
            integers.add(further(((Value.Int) value).value()));
        }
        further.integers(integers);
        nearer.functions()
                .forEach(function -> nearer.table(function)
                        .forEach((arguments, value) -> further.set(
                                function, arguments.stream().map(this::further).toList(), further(value))));
        return further.build();
    }

    private Value further(Value value) {
        if (value instanceof Value.Int number) {
            return new Value.Int(further(number.value()));
        }
        if (value instanceof Value.Structured record) {
            return new Value.Structured(
                    record.sort(),
                    record.components().stream().map(this::further).toList());
        }
        return value instanceof Value.Option option
                ? new Value.Option(option.sort(), option.value().map(this::further))
                : value;
    }

    private long further(long number) {
        Map.Entry<Long, BigInteger> side = first.floorEntry(Math.abs(number) + GAP / 2);
        if (side == null) {
            return number;
        }
        BigInteger away = side.getValue().add(BigInteger.valueOf(Math.abs(number) - side.getKey()));
        return inType(number < 0 ? away.negate() : away).longValueExact();
    }

    /** The end of int or long in the place of a number right behind it, which is hardly of that type. */
    private static BigInteger inType(BigInteger number) {
        for (BigInteger end : ENDS) {
            BigInteger behind = number.abs().subtract(end.abs());
            if (end.signum() == number.signum()
                    && behind.signum() > 0
                    && behind.compareTo(BigInteger.valueOf(SIDE)) <= 0) {
                return end;
            }
        }
        return number;
    }
}
