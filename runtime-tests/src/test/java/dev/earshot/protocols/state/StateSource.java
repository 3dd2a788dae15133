package dev.earshot.protocols.state;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Random protocols that store collections, aliases and views, and look at them or change them in later rounds. */
final class StateSource {
    private static final String TEMPLATE = """
    import dev.earshot.specs.*; import java.util.*;
    public final class NAME extends DecidingProcess<Integer, Boolean> {
        static final class Item { int value; }
        record Box(List<Integer> content) {}
        record Guarded(List<Integer> content) { Guarded { content = new ArrayList<>(content); } }
        List<Integer> a = new ArrayList<>(List.of(1, 2)), b = List.of(3);
        Integer[] array = {0, 1};
        Set<Integer> s = new HashSet<>(), t = Set.of();
        Map<Integer, Integer> m = new TreeMap<>(), k = Map.of();
        Box box = new Box(List.of()); Item item = new Item(); List<Item> items = new ArrayList<>();
        Guarded guarded; TreeSet<Integer> sorted = new TreeSet<>();
        enum Bit { ZERO, ONE } Set<Bit> bits = EnumSet.noneOf(Bit.class), shown = Set.of();
        record Held(List<Item> all) { Held { all = new ArrayList<>(all); } } Held held;
        Integer none; int x; boolean c, d;
        protected void init(Integer input) { x = input > 0 ? 1 : 0; START }
        protected List<Round<?>> rounds() { return List.of(new One(), new Two()); }
        final class One extends Round<List<Integer>> {
            public void send(Outbox<List<Integer>> out) { out.broadcast(SENT); }
            public void update(Mailbox<List<Integer>> in) { STEP c = LOOK; if (in.has(id())) { RECEIVE } }
        }
        final class Two extends Round<Integer> {
            public void send(Outbox<Integer> out) { out.broadcast(x); }
            public void update(Mailbox<Integer> in) { STEP d = LOOK; if (phase() == 3) decide(c == d); }
        }
        static final class Claims implements Specification<NAME> {
            public void specify(Spec<NAME> spec) { spec.invariant("a bit", g -> g.forAll(p -> p.x == 0 || p.x == 1)); }
        }
    }
    """;

    private static final Map<String, List<String>> GRAMMAR = Map.of(
            "START", List.of("", "STORE", "STORE", "STORE STORE"),
            "STEP", List.of("CHANGE", "CHANGE", "STORE", "CHANGE if (phase() == 1) { STORE }", "CHANGE CHANGE"),
            "STORE",
                    List.of(
                            "b = LIST;",
                            "b = LIST;",
                            "b = LIST;",
                            "box = new Box(LIST);",
                            "guarded = new Guarded(a); a = guarded.content();",
                            "held = new Held(List.of(item)); items = held.all();",
                            "t = KEYS;",
                            "shown = Collections.unmodifiableSet(bits);",
                            "k = TABLE;",
                            "items.add(item);",
                            "items.add(new Item());",
                            "a = new LinkedList<>(a);",
                            "s = new TreeSet<>(s);"),
            "LIST",
                    List.of(
                            "a",
                            "box.content()",
                            "new ArrayList<>(a)",
                            "List.copyOf(a)",
                            "a.stream().toList()",
                            "Collections.singletonList(x)",
                            "Collections.<Integer>emptyList()",
                            "Collections.nCopies(2, x)",
                            "Collections.unmodifiableList(a)",
                            "Collections.unmodifiableList(Collections.singletonList(x))",
                            "Arrays.asList(array)",
                            "Arrays.asList(array.clone())",
                            "Arrays.asList(array).subList(0, 1)",
                            "a.subList(0, 0)",
                            "new ArrayList<>(new ArrayList<>(a).subList(0, 1))"),
            "KEYS",
                    List.of(
                            "s",
                            "Set.copyOf(s)",
                            "Collections.singleton(x)",
                            "Collections.unmodifiableSet(s)",
                            "m.keySet()",
                            "sorted.headSet(1)",
                            "new TreeSet<>(new TreeSet<>(sorted).headSet(1))",
                            "new HashSet<>(new HashMap<>(m).keySet())"),
            "TABLE",
                    List.of(
                            "m",
                            "Map.copyOf(m)",
                            "Collections.emptyMap()",
                            "Collections.unmodifiableMap(m)",
                            "m instanceof TreeMap<Integer, Integer> z ? z.headMap(1) : m",
                            "new TreeMap<>(new TreeMap<>(m).headMap(1))"),
            "CHANGE",
                    List.of(
                            "a.add(x);",
                            "a.add(0, 1 - x);",
                            "array[0] = x;",
                            "array[1] = 1 - x;",
                            "s.add(x); sorted.add(x); bits.add(x == 0 ? Bit.ZERO : Bit.ONE);",
                            "m.put(x, 1);",
                            "item.value = x;",
                            "x = 1 - x;",
                            "if (phase() == 2) b.add(x);"),
            "LOOK",
                    List.of(
                            "b.contains(x)",
                            "b.equals(a)",
                            "b.size() > 2",
                            "b.contains(none)",
                            "box.content().contains(x)",
                            "guarded != null && guarded.content().equals(a)",
                            "t.contains(x)",
                            "t.contains(x) && t.contains(none)",
                            "k.containsKey(x)",
                            "items.contains(item)",
                            "!items.isEmpty() && items.get(0).value == x"),
            "SENT", List.of("a", "b", "a.stream().toList()", "List.of(x)"),
            "RECEIVE", List.of("", "", "b = in.from(id());", "c = in.from(id()).contains(x);"));

    private static final Pattern NONTERMINAL = Pattern.compile(String.join("|", GRAMMAR.keySet()));

    private StateSource() {}

    static String name(long seed) {
        return "State" + seed;
    }

    static String of(long seed) {
        return expanded(TEMPLATE, new SplittableRandom(seed)).replace("NAME", name(seed));
    }

    private static String expanded(String text, SplittableRandom random) {
        return NONTERMINAL.matcher(text).replaceAll(found -> {
            List<String> options = GRAMMAR.get(found.group());
            return Matcher.quoteReplacement(expanded(options.get(random.nextInt(options.size())), random));
        });
    }
}
