package dev.earshot.protocols.values;

import java.util.List;
import java.util.SplittableRandom;

/** Draws types from the shapes, each with a value and with a use that shows all of it and tries to change it. */
final class RandomRows {
    /**
     * A shape around another. In its texts {@code $T} is the inner type, {@code $1} and {@code $2} are two inner values,
     * {@code $V} is the whole value, and {@code $F} is a function that uses an inner one.
     */
    private record Layer(String type, String value, String use) {}

    private record Atom(String type, String first, String second) {}

    private static final List<Atom> ATOMS = List.of(
            new Atom("Integer", "17", "-1"),
            new Atom("Long", "1L << 40", "2L"),
            new Atom("String", "\"b\"", "\"\\ud800\""),
            new Atom("Double", "-0.0", "Double.NaN"),
            new Atom("Mode", "Mode.LOUD", "Mode.QUIET"),
            new Atom("Pid", "Pid.of(1)", "Pid.of(0)"),
            new Atom("UUID", "new UUID(2, 1)", "new UUID(1, 2)"),
            new Atom("Duration", "Duration.ofMillis(5)", "Duration.ZERO"),
            new Atom("Vote", "new Vote(2, 1)", "new Vote(1, 2)"));

    private static final String ORDERED = "probe($V, true, $F)";
    private static final String UNORDERED = "probe($V, false, $F)";

    private static final List<Layer> LAYERS = List.of(
            new Layer("Optional<$T>", "Optional.<$T>of($1)", "$V.map($F).orElseThrow()"),
            new Layer("Pair<String, $T>", "new Pair<String, $T>(\"a\", $1)", "($F).apply($V.second())"),
            new Layer("Reply<$T>", "(Reply<$T>) new Ack<$T>($1)", "($F).apply(((Ack<$T>) $V).content())"),
            new Layer("PidMap<$T>", "PidMap.<$T>of(2, $Q -> $1)", "probe($V.values(), true, $F)"),
            new Layer("List<$T>", "new ArrayList<$T>(List.<$T>of($1, $2))", ORDERED),
            new Layer("List<$T>", "new LinkedList<$T>(List.<$T>of($1, $2))", ORDERED),
            new Layer("List<$T>", "List.<$T>of($1, $2)", ORDERED),
            new Layer(
                    "List<$T>",
                    "Collections.<$T>singletonList($1)",
                    "probe(List.copyOf($V), true, $F) + $V.contains(null)"),
            new Layer("List<$T>", "Arrays.<$T>asList($1, $2)", ORDERED),
            new Layer("List<$T>", "Collections.<$T>unmodifiableList(new ArrayList<$T>(List.<$T>of($1, $2)))", ORDERED),
            new Layer("List<$T>", "Collections.<$T>unmodifiableList(List.<$T>of($1, $2))", ORDERED),
            new Layer("Collection<$T>", "new ArrayDeque<$T>(List.<$T>of($1, $2))", ORDERED),
            new Layer("Map<Integer, $T>", "with(with(new HashMap<Integer, $T>(), 32, $1), 1, $2)", UNORDERED),
            new Layer("Map<Integer, $T>", "with(with(new LinkedHashMap<Integer, $T>(), 32, $1), 1, $2)", ORDERED),
            new Layer(
                    "Map<String, $T>",
                    "with(with(new TreeMap<String, $T>(Comparator.reverseOrder()), \"a\", $1), \"b\", $2)",
                    ORDERED),
            new Layer("Map<Mode, $T>", "with(new EnumMap<Mode, $T>(Mode.class), Mode.LOUD, $1)", ORDERED),
            new Layer("Map<Integer, $T>", "Map.<Integer, $T>of(32, $1, 1, $2)", UNORDERED),
            new Layer(
                    "Map<Integer, $T>",
                    "Collections.<Integer, $T>unmodifiableMap(with(new HashMap<Integer, $T>(), 3, $1))",
                    UNORDERED));

    /** Only atoms are elements of sets, since the use of an element may change it. */
    private static final List<Layer> SETS = List.of(
            new Layer("Set<$T>", "new HashSet<$T>(List.<$T>of($1, $2))", UNORDERED),
            new Layer("Set<$T>", "new LinkedHashSet<$T>(List.<$T>of($1, $2))", ORDERED),
            new Layer("Set<$T>", "Set.<$T>of($1, $2)", UNORDERED),
            new Layer("Set<$T>", "Collections.<$T>unmodifiableSet(Set.<$T>of($1, $2))", UNORDERED));

    private RandomRows() {}

    /** A row with up to three layers around an atom. */
    static ValueRow of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Atom atom = ATOMS.get(random.nextInt(ATOMS.size()));
        String type = atom.type();
        String first = atom.first();
        String second = atom.second();
        String use = "String.valueOf(v0)";
        int layers = 1 + random.nextInt(3);
        for (int level = 1; level <= layers; level++) {
            List<Layer> choices = level == 1 && random.nextInt(3) == 0 ? SETS : LAYERS;
            Layer layer = choices.get(random.nextInt(choices.size()));
            String function = "(java.util.function.Function<$T, String>) v" + (level - 1) + " -> " + use;
            use = layer.use().replace("$F", function).replace("$V", "v" + level).replace("$T", type);
            String value = layer.value().replace("$T", type).replace("$Q", "q" + level);
            String swapped = value.replace("$1", second).replace("$2", first);
            first = value.replace("$1", first).replace("$2", second);
            second = swapped;
            type = layer.type().replace("$T", type);
        }
        return new ValueRow("seed " + seed, type, first, use.replace("v" + layers, "v"));
    }
}
