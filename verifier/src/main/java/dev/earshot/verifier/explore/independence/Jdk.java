package dev.earshot.verifier.explore.independence;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The methods and fields of the JDK that are known to be deterministic, whatever machine and process they run on. All
 * others could read a clock, an identity, a setting, or an order that each JVM chooses anew, so anything unlisted
 * counts as unknown.
 *
 * <p>Left out on purpose: hash codes and string forms of objects, which may be identities; locale-dependent
 * methods; and parallel streams. {@link IterationOrderAnalysis} answers for the order of sets and maps that hash.
 */
final class Jdk {
    private static final String NUMBER =
            " valueOf intValue longValue shortValue byteValue doubleValue floatValue compareTo"
                    + " equals compare toString hashCode sum max min signum parseInt parseLong MAX_VALUE MIN_VALUE bitCount"
                    + " highestOneBit lowestOneBit numberOfLeadingZeros numberOfTrailingZeros reverse rotateLeft rotateRight"
                    + " compareUnsigned divideUnsigned remainderUnsigned toUnsignedInt toUnsignedLong toBinaryString toHexString";
    private static final String FLOATING = NUMBER + " isNaN isInfinite isFinite doubleToLongBits"
            + " longBitsToDouble floatToIntBits intBitsToFloat parseDouble parseFloat NaN"
            + " POSITIVE_INFINITY NEGATIVE_INFINITY";
    private static final String EXACT = " abs max min addExact subtractExact multiplyExact negateExact incrementExact"
            + " decrementExact absExact toIntExact floorDiv floorMod signum sqrt floor ceil round rint multiplyHigh"
            + " multiplyFull";
    private static final String BIG = " <init> valueOf add subtract multiply divide remainder pow negate abs signum"
            + " compareTo equals min max intValue longValue doubleValue intValueExact longValueExact toString hashCode sqrt"
            + " ZERO ONE TWO TEN";

    private static final Map<String, Set<String>> WITHOUT_EFFECT = table(
            "java/lang/Object <init> equals",
            "java/lang/Record <init> equals",
            "java/lang/Enum <init> ordinal name compareTo equals getDeclaringClass valueOf toString",
            "java/lang/Class desiredAssertionStatus",
            // newer compilers name the interface at hand where they call equals of Object
            "java/lang/Comparable compareTo equals",
            "java/lang/Number intValue longValue shortValue byteValue doubleValue floatValue",
            "java/lang/Integer" + NUMBER,
            "java/lang/Long" + NUMBER,
            "java/lang/Short" + NUMBER,
            "java/lang/Byte" + NUMBER,
            "java/lang/Double" + FLOATING,
            "java/lang/Float" + FLOATING,
            "java/lang/Character valueOf charValue compareTo equals compare toString hashCode isDigit isLetter"
                    + " getNumericValue MAX_VALUE MIN_VALUE",
            "java/lang/Boolean valueOf booleanValue compareTo equals compare toString hashCode parseBoolean logicalAnd"
                    + " logicalOr logicalXor TRUE FALSE",
            "java/lang/Math" + EXACT + " PI E",
            "java/lang/StrictMath" + EXACT + " PI E pow exp log sin cos tan",
            "java/lang/String charAt length isEmpty isBlank equals compareTo concat substring contains startsWith endsWith"
                    + " indexOf lastIndexOf equalsIgnoreCase compareToIgnoreCase strip trim repeat replace toString hashCode"
                    + " valueOf",
            "java/lang/CharSequence charAt length isEmpty subSequence",
            "java/math/BigInteger" + BIG
                    + " mod modPow modInverse gcd bitLength bitCount testBit shiftLeft shiftRight and" + " or xor not",
            "java/util/Objects equals deepEquals requireNonNull requireNonNullElse requireNonNullElseGet isNull nonNull"
                    + " compare checkIndex",
            "java/util/Optional of ofNullable empty isPresent isEmpty get orElse orElseThrow orElseGet map flatMap filter"
                    + " ifPresent ifPresentOrElse or stream equals",
            "java/util/OptionalInt of empty isPresent isEmpty getAsInt orElse orElseThrow orElseGet ifPresent equals",
            "java/util/OptionalLong of empty isPresent isEmpty getAsLong orElse orElseThrow orElseGet ifPresent equals",
            "java/util/Comparator compare comparing comparingInt comparingLong comparingDouble naturalOrder reverseOrder"
                    + " reversed thenComparing thenComparingInt thenComparingLong nullsFirst nullsLast");

    /** Those that compare by an equality that is finer than the order, or the other way round. */
    private static final Map<String, Set<String>> OF_OWN_ORDER = table(
            "java/math/BigDecimal" + BIG + " setScale scale precision unscaledValue stripTrailingZeros movePointLeft"
                    + " movePointRight toPlainString",
            // they tell apart NaNs, which compare as equal
            "java/lang/Double doubleToRawLongBits",
            "java/lang/Float floatToRawIntBits",
            "java/math/RoundingMode valueOf UP DOWN CEILING FLOOR HALF_UP HALF_DOWN HALF_EVEN UNNECESSARY");

    private static final String COLLECTION = " add addAll remove removeAll retainAll removeIf contains containsAll size"
            + " isEmpty clear iterator forEach stream toArray equals";
    private static final String LIST = COLLECTION + " get set indexOf lastIndexOf listIterator subList sort replaceAll";
    private static final String SORTED_SET =
            COLLECTION + " first last floor ceiling higher lower headSet tailSet subSet"
                    + " descendingSet descendingIterator pollFirst pollLast";
    private static final String MAP = " get put containsKey containsValue getOrDefault merge compute computeIfAbsent"
            + " computeIfPresent putIfAbsent putAll remove replace replaceAll size isEmpty clear keySet values entrySet"
            + " forEach equals";
    private static final String SORTED_MAP =
            MAP + " firstKey lastKey firstEntry lastEntry floorKey floorEntry ceilingKey"
                    + " ceilingEntry higherKey higherEntry lowerKey lowerEntry headMap tailMap subMap descendingMap"
                    + " descendingKeySet navigableKeySet pollFirstEntry pollLastEntry";
    private static final String DEQUE =
            COLLECTION + " addFirst addLast offer offerFirst offerLast poll pollFirst pollLast"
                    + " peek peekFirst peekLast push pop element removeFirst removeLast getFirst getLast descendingIterator";
    private static final String STREAM = " of empty concat iterate filter map mapToInt mapToLong mapToObj flatMap boxed"
            + " asLongStream sorted limit skip takeWhile dropWhile sum count max min reduce anyMatch allMatch noneMatch"
            + " findFirst findAny forEach distinct collect peek average flatMapToInt mapToDouble forEachOrdered toArray toList iterator";

    private static final Map<String, Set<String>> CHANGING = table(
            "java/lang/StringBuilder <init> append insert length charAt setCharAt setLength deleteCharAt reverse toString"
                    + " isEmpty",
            "java/util/Collection" + COLLECTION,
            "java/util/List of copyOf" + LIST,
            "java/util/ArrayList <init>" + LIST,
            "java/util/Collections emptyList emptySet emptyMap singletonList singleton singletonMap unmodifiableList"
                    + " unmodifiableSet unmodifiableMap unmodifiableCollection sort reverse max min nCopies swap fill"
                    + " frequency addAll reverseOrder disjoint binarySearch rotate",
            "java/util/Arrays fill copyOf copyOfRange sort equals deepEquals asList stream setAll binarySearch compare",
            "java/util/Iterator hasNext next remove forEachRemaining",
            "java/util/ListIterator hasNext next hasPrevious previous nextIndex previousIndex add set remove",
            "java/util/Set of copyOf" + COLLECTION,
            "java/util/HashSet <init>" + COLLECTION,
            "java/util/LinkedHashSet <init>" + COLLECTION,
            "java/util/HashMap <init>" + MAP,
            "java/util/LinkedHashMap <init>" + MAP,
            "java/util/LinkedList <init>" + LIST + DEQUE,
            "java/lang/System arraycopy",
            "java/util/stream/Collectors toList toSet toMap toCollection toUnmodifiableList toUnmodifiableSet"
                    + " toUnmodifiableMap groupingBy partitioningBy counting mapping filtering summingInt summingLong"
                    + " maxBy minBy reducing collectingAndThen",
            "java/util/SortedSet" + SORTED_SET,
            "java/util/NavigableSet" + SORTED_SET,
            "java/util/TreeSet <init>" + SORTED_SET,
            "java/util/Map of ofEntries copyOf entry" + MAP,
            "java/util/Map$Entry getKey getValue setValue equals comparingByKey comparingByValue",
            "java/util/SortedMap" + SORTED_MAP,
            "java/util/NavigableMap" + SORTED_MAP,
            "java/util/TreeMap <init>" + SORTED_MAP,
            "java/util/EnumMap <init>" + MAP,
            "java/util/EnumSet noneOf allOf of copyOf range complementOf" + COLLECTION,
            "java/util/BitSet <init> set get clear flip cardinality nextSetBit nextClearBit previousSetBit"
                    + " previousClearBit and or xor andNot intersects isEmpty length equals",
            "java/util/Queue" + DEQUE,
            "java/util/Deque" + DEQUE,
            "java/util/ArrayDeque <init>" + DEQUE,
            "java/util/stream/Stream" + STREAM,
            "java/util/stream/IntStream range rangeClosed" + STREAM,
            "java/util/stream/LongStream range rangeClosed" + STREAM);

    private static final Set<Class<?>> PLAIN_TEXT = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class);

    private static final Pattern MUTATOR = Pattern.compile(
            "(add|remove|retain|set|put|compute|replace|poll|offer).*|clear|sort|merge|push|pop|reverse|swap|fill"
                    + "|rotate|arraycopy|flip|and|or|xor|andNot");

    private Jdk() {}

    private static Map<String, Set<String>> table(String... lines) {
        Map<String, Set<String>> table = new HashMap<>();
        for (String line : lines) {
            List<String> words = List.of(line.split(" "));
            table.put(words.get(0), new HashSet<>(words.subList(1, words.size())));
        }
        return table;
    }

    /** Whether the class belongs to the JDK or is an array. */
    static boolean owns(String internalName) {
        return internalName.startsWith("[") || internalName.startsWith("java/") || internalName.startsWith("jdk/");
    }

    /** What a call of a method, or a field that is read, makes code depend on. */
    static Known.Use use(String owner, String name, String descriptor) {
        if (owner.startsWith("[")) {
            return name.equals("clone") ? Known.Use.NOTHING : Known.Use.ANYTHING;
        }
        boolean iterates = name.equals("iterator") || name.equals("spliterator") || name.equals("forEach");
        if (owner.equals("java/lang/Iterable") && iterates) {
            return Known.Use.NUMBER_OF_PROCESS;
        }
        if (descriptor.contains("Ljava/lang/Iterable;") || isTextOfObject(owner, descriptor)) {
            return Known.Use.ANYTHING;
        }
        if (isIn(WITHOUT_EFFECT, owner, name)
                || owner.startsWith("java/util/function/")
                || isThrowable(owner) && name.equals("<init>")) {
            return Known.Use.NOTHING;
        }
        if (isIn(OF_OWN_ORDER, owner, name)) {
            return Known.Use.OWN_ORDER;
        }
        return isIn(CHANGING, owner, name) ? Known.Use.CHANGES : Known.Use.ANYTHING;
    }

    /** Whether a listed method of this name may change a collection or an array. */
    static boolean mutates(String name) {
        return MUTATOR.matcher(name).matches();
    }

    private static boolean isIn(Map<String, Set<String>> table, String owner, String name) {
        return table.getOrDefault(owner, Set.of()).contains(name);
    }

    /** Whether an arbitrary object is converted to a string, which may show its identity instead of its content. */
    private static boolean isTextOfObject(String owner, String descriptor) {
        return (owner.equals("java/lang/String") || owner.equals("java/lang/StringBuilder"))
                && descriptor.startsWith("(")
                && descriptor.substring(0, descriptor.indexOf(')')).contains("Ljava/lang/Object;")
                && !descriptor.equals("(Ljava/lang/Object;)Z");
    }

    private static boolean isThrowable(String owner) {
        return owner.startsWith("java/") && (owner.endsWith("Exception") || owner.endsWith("Error"))
                || owner.equals("java/lang/Throwable");
    }

    /** Whether a value of this type is written in a text as what it holds. */
    static boolean isPlainText(Class<?> type) {
        return type.isPrimitive() || PLAIN_TEXT.contains(type);
    }
}
