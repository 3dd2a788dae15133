package dev.earshot.verifier.validation;

import dev.earshot.specs.ProcessHost.Limits;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The integers, values and sizes of one case: a few integers that come again and again, so that some are equal, taken
 * from those that matter to the code, from powers of two and their neighbours, and from the ends of types.
 */
final class Drawing {
    static final int LARGEST_SMALL_N = 6;
    private static final int LARGEST_EXTREME_N = 3;
    private static final int LARGEST_N = 300;
    private static final int FEW = 4;
    private static final long[] ENDS = {
        Long.MIN_VALUE,
        Integer.MIN_VALUE,
        Short.MIN_VALUE,
        Byte.MIN_VALUE,
        0,
        Byte.MAX_VALUE,
        Short.MAX_VALUE,
        Integer.MAX_VALUE,
        Long.MAX_VALUE
    };

    /** Where types end. */
    private static final int[] POWERS = {7, 8, 15, 16, 31, 32};

    private enum Style {
        SMALL,
        AIMED,
        POWERS,
        ENDS,
        MIXED
    }

    private final RandomGenerator random;
    private final Aims aims;
    private final Style style;
    private final List<Long> recurring = new ArrayList<>();
    /** For each look at the integers of the aims, whether other aims would have given the same. */
    private final List<Predicate<Aims>> looks = new ArrayList<>();

    private boolean plain;

    Drawing(Aims aims, RandomGenerator random) {
        this.aims = aims;
        this.random = random;
        int kind = random.nextInt(20);
        this.style = aims.isExtreme() && random.nextBoolean()
                ? Style.ENDS
                : kind < 9
                        ? Style.SMALL
                        : kind < 14 ? Style.AIMED : kind < 16 ? Style.POWERS : kind < 17 ? Style.ENDS : Style.MIXED;
        int size = 1 + random.nextInt(FEW);
        for (int i = 0; i < size; i++) {
            recurring.add(basic(style));
        }
    }

    /** Whether to draw small integers only, for records that accept no others. */
    void plain(boolean only) {
        plain = only;
    }

    /** The integers that come again and again in this case. */
    List<Long> recurring() {
        return Collections.unmodifiableList(recurring);
    }

    private long basic(Style wanted) {
        return switch (wanted) {
            case SMALL -> random.nextInt(FEW) - 1L;
            case AIMED -> aimed();
            case POWERS -> (random.nextBoolean() ? 1 : -1) * (1L << power());
            case ENDS -> ENDS[random.nextInt(ENDS.length)];
            case MIXED -> basic(Style.values()[random.nextInt(Style.MIXED.ordinal())]);
        };
    }

    private long aimed() {
        int count = aims.integers().size();
        looks.add(other -> other.integers().size() == count);
        if (count == 0) {
            return random.nextInt(FEW);
        }
        int index = random.nextInt(count);
        long drawn = aims.integers().get(index);
        looks.add(other -> other.integers().get(index) == drawn);
        return drawn;
    }

    /**
     * Whether these aims would have given the same numbers from the same seed. Once the size, phase and parameters of a case
     * are drawn, that holds of all its further values too.
     */
    boolean isSameFor(Aims other) {
        for (Predicate<Aims> look : looks) {
            if (!look.test(other)) {
                return false;
            }
        }
        return other.isExtreme() == aims.isExtreme() && other.texts().equals(aims.texts());
    }

    private int power() {
        return random.nextBoolean() ? POWERS[random.nextInt(POWERS.length)] : random.nextInt(Long.SIZE - 1);
    }

    /**
     * How many processes: few, or so many that what is written for few shows.
     *
     * @param hasCollections whether states hold some; a case then costs far more
     */
    int n(boolean large, boolean hasCollections) {
        if (!large) {
            return 1 + random.nextInt(aims.isExtreme() ? LARGEST_EXTREME_N : LARGEST_SMALL_N);
        }
        List<Long> mentioned = largeSizes(aims, hasCollections);
        looks.add(other -> largeSizes(other, hasCollections).equals(mentioned));
        if (!mentioned.isEmpty() && random.nextBoolean()) {
            return (int) (mentioned.get(random.nextInt(mentioned.size())) + random.nextInt(3));
        }
        int most = hasCollections ? LARGEST_SMALL_N + 1 : random.nextInt(FEW) == 0 ? LARGEST_N / 2 : LARGEST_N / 6;
        return LARGEST_SMALL_N + 1 + random.nextInt(most);
    }

    private static List<Long> largeSizes(Aims aims, boolean hasCollections) {
        return aims.integers().stream()
                .filter(each -> each >= LARGEST_SMALL_N && each < (hasCollections ? LARGEST_N / 10 : LARGEST_N))
                .toList();
    }

    /** A number of the phase, such that there is a next round. */
    int phase(int rounds) {
        int largest = Limits.ROUNDS / rounds - 2;
        long phase = switch (random.nextInt(6)) {
            case 0 -> recurring.get(random.nextInt(recurring.size()));
            case 1 -> basic(Style.AIMED) / (random.nextBoolean() ? rounds : 1) + random.nextInt(3) - 1;
            default -> random.nextInt(FEW);
        };
        return phase < 0 || phase > largest ? random.nextInt(FEW) : (int) phase;
    }

    /** The value of a parameter in a group of n. */
    int parameter(int n) {
        long value = switch (random.nextInt(8)) {
            case 0 -> basic(Style.MIXED) + random.nextInt(3) - 1;
            case 1 -> basic(Style.AIMED) + random.nextInt(3) - 1;
            case 2 -> n / (1 + random.nextInt(FEW)) + random.nextInt(3) - 1;
            default -> random.nextInt(n + 2);
        };
        return (int) Math.max(-Limits.PARAMETER, Math.min(Limits.PARAMETER, value));
    }

    /** An integer of the type, near one of the recurring ones or near the given one. */
    long integer(Class<?> type, long near) {
        if (plain || style == Style.SMALL || random.nextInt(FEW) == 0) {
            return within(type, (random.nextBoolean() ? 0 : near) - 1 + random.nextInt(FEW));
        }
        long base = recurring.get(random.nextInt(recurring.size()));
        return within(type, random.nextInt(3) == 0 ? saturated(base, random.nextInt(3) - 1) : base);
    }

    private static long saturated(long value, int more) {
        return more > 0 && value == Long.MAX_VALUE || more < 0 && value == Long.MIN_VALUE ? value : value + more;
    }

    /** The integer of the type that is nearest to the value. */
    static long within(Class<?> type, long value) {
        if (type == long.class || type == Long.class || type == BigInteger.class) {
            return value;
        }
        if (type == short.class || type == Short.class) {
            return Math.max(Short.MIN_VALUE, Math.min(Short.MAX_VALUE, value));
        }
        if (type == byte.class || type == Byte.class) {
            return Math.max(Byte.MIN_VALUE, Math.min(Byte.MAX_VALUE, value));
        }
        return Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, value));
    }

    /**
     * So many values in increasing order, of the class that the sort is named for; of any, if it is a type variable.
     */
    List<Object> values(String sort, int size) {
        int kind = random.nextInt(FEW);
        if (sort.equals("String") || kind == 0) {
            return texts(size);
        }
        TreeSet<BigInteger> numbers = new TreeSet<>();
        while (numbers.size() < size) {
            BigInteger number = BigInteger.valueOf(integer(Integer.class, numbers.size()));
            numbers.add(numbers.contains(number) ? numbers.last().add(BigInteger.ONE) : number);
        }
        if (numbers.last().bitLength() >= Integer.SIZE) {
            return numbers.stream().<Object>map(number -> number).toList();
        }
        return numbers.stream().<Object>map(BigInteger::intValueExact).toList();
    }

    private List<Object> texts(int size) {
        TreeSet<String> texts = new TreeSet<>();
        for (int i = 0; texts.size() < size; i++) {
            List<String> known = aims.texts();
            texts.add(known.isEmpty() || random.nextBoolean() ? "v" + i : known.get(random.nextInt(known.size())));
        }
        return texts.stream()
                .sorted(Comparator.naturalOrder())
                .<Object>map(text -> text)
                .toList();
    }

    /** Another object that is equal to it, where the class has such. */
    static Object copy(Object object) {
        if (object instanceof String text) {
            return new String(text.toCharArray());
        }
        return object instanceof BigInteger number ? new BigInteger(number.toByteArray()) : object;
    }
}
