package dev.earshot.verifier.random;

import static dev.earshot.verifier.random.FoldSource.rule;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Random protocols that store, send, share and change collections and helper objects. They throw only where they change
 * what is immutable or shared.
 */
final class OwnerSource {
    private static final String TEMPLATE = """
    import dev.earshot.specs.*; import java.util.*;
    public final class NAME extends RoundProcess<Integer, Integer> {
        record M(Set<Integer> s, List<Integer> l) {}
        static final class H { Set<Integer> s = new HashSet<>(); int v; void put(int w) { s.add(w); v = w; } }
        int x; boolean c; Set<Integer> s = new HashSet<>(), t = new TreeSet<>(Set.of(1)); H h = new H(), k = new H();
        List<Integer> l = new ArrayList<>(); Map<Boolean, Set<Integer>> m = new HashMap<>(); int[] a = new int[2], b = {0, 1};
        protected void init(Integer input) { x = input; c = input > 0; START }
        protected List<Round<?>> rounds() { return List.of(new Step()); }
        protected Optional<Integer> output() { return Optional.empty(); }
        final class Step extends Round<M> {
            public void send(Outbox<M> out) { out.broadcast(new M(VALUE, LIST)); }
            public void update(Mailbox<M> in) { UPDATE c = TEST; }
        }
        static final class Claims implements Specification<NAME> {
            public void specify(Spec<NAME> spec) {
                spec.invariant("own", g -> g.forAll(p -> p.FIELD.stream().allMatch(v -> v == p.x)));
                spec.invariant("alike", g -> g.forAll(p -> g.forAll(q -> p.l.equals(q.l))));
                spec.step("grows", (f, g) -> f.forAll(p -> g.at(p).s.containsAll(p.s)));
                spec.step("map stays", (f, g) -> f.forAll(p -> g.at(p).m.equals(p.m)));
                spec.step("numbers stay", (f, g) -> f.forAll(p -> g.at(p).h.v == p.h.v && Arrays.equals(g.at(p).a, p.a)));
            }
        }
    }
    """;

    private static final Map<String, List<String>> GRAMMAR = Map.ofEntries(
            rule("START", "", "CHANGE", "MOVE", "m.put(c, new HashSet<>()); CHANGE"),
            rule(
                    "UPDATE",
                    "CHANGE CHANGE MOVE",
                    "s.EDIT; MOVE s = VALUE;",
                    "s.EDIT; FIELD = s;",
                    "m.computeIfAbsent(KEY, z -> new HashSet<>()).EDIT; m.put(KEY, VALUE);",
                    "STEP STEP STEP",
                    "if (TEST) { STEP } else { STEP }",
                    "Set<Integer> u = PLACE; STEP u.EDIT;",
                    "Set<Integer> u = VALUE; STEP FIELD = u; STEP",
                    "H u = HELPER; STEP u.put(NUMBER);"),
            rule("STEP", "CHANGE", "CHANGE", "MOVE", "MOVE", "RECEIVE", "if (TEST) { STEP }"),
            rule(
                    "CHANGE",
                    "PLACE.EDIT;",
                    "PLACE.EDIT;",
                    "HELPER.put(NUMBER);",
                    "m.remove(KEY);",
                    "REORDER",
                    "OTHER",
                    "l.add(NUMBER);",
                    "if (!l.isEmpty()) l.remove(0);",
                    "ARRAY[c ? 0 : 1] = NUMBER;"),
            rule(
                    "MOVE",
                    "FIELD = VALUE;",
                    "FIELD = VALUE;",
                    "m.put(KEY, VALUE);",
                    "m = new HashMap<>(m);",
                    "h = HELPER;",
                    "k = h; h = new H();",
                    "l = LIST;",
                    "a = ARRAY;",
                    "b = ARRAY.clone();"),
            rule(
                    "RECEIVE",
                    "for (M r : in) FIELD.addAll(r.s());",
                    "if (in.has(id())) FIELD = in.from(id()).s();",
                    "if (in.has(id())) l.addAll(in.from(id()).l());",
                    "for (M r : in) if (r.l().size() > l.size()) l = r.l();"),
            rule("FIELD", "s", "s", "t", "h.s", "k.s"),
            rule("PLACE", "FIELD", "FIELD", "(c ? FIELD : FIELD)", "m.computeIfAbsent(KEY, z -> new HashSet<>())"),
            rule(
                    "VALUE",
                    "FIELD",
                    "new HashSet<>(FIELD)",
                    "new TreeSet<>(FIELD)",
                    "Set.copyOf(FIELD)",
                    "Set.of(NUMBER)",
                    "m.getOrDefault(KEY, new HashSet<>())"),
            rule("LIST", "l", "List.copyOf(l)", "new ArrayList<>(l)", "List.of(NUMBER)"),
            rule("EDIT", "add(NUMBER)", "add(NUMBER)", "remove(NUMBER)", "clear()"),
            rule(
                    "REORDER",
                    "l.add(0, NUMBER);",
                    "l.remove(Integer.valueOf(NUMBER));",
                    "l.subList(l.indexOf(NUMBER) + 1, l.size()).clear();",
                    "l.subList(0, l.lastIndexOf(NUMBER) + 1).clear();",
                    "l.replaceAll(z -> Math.max(z, NUMBER));",
                    "if (l.size() > 1) Collections.swap(l, 0, 1);",
                    "{ Deque<Integer> d = new ArrayDeque<>(l); d.ENQUEUE(NUMBER); x = d.DEQUEUE(); l = new ArrayList<>(d); }"),
            rule(
                    "OTHER",
                    "m.keySet().remove(KEY);",
                    "m.values().clear();",
                    "m.remove(KEY, VALUE);",
                    "Collections.addAll(FIELD, NUMBER, NUMBER);",
                    "{ var w = m.getOrDefault(c, new HashSet<>()); w.EDIT; m.put(c, w); c = w.isEmpty(); }",
                    "for (Boolean y : m.keySet()) m.put(y, new HashSet<>(FIELD));",
                    "{ var w = new HashMap<>(Map.of(KEY, NUMBER)); for (var y : w.entrySet()) y.setValue(NUMBER); x = w.getOrDefault(c, 0); }",
                    "{ Integer w = new TreeSet<>(FIELD).NEIGHBOUR; if (w != null) x = w; }",
                    "System.arraycopy(ARRAY, 0, ARRAY, 1, 1);",
                    "Arrays.setAll(ARRAY, z -> z);",
                    "a = Arrays.copyOfRange(ARRAY, 1, 3);",
                    "{ int[][] w = new int[2][2]; w[c ? 0 : 1][1] = NUMBER; b = w[0].clone(); }"),
            rule("ENQUEUE", "offer", "push"),
            rule("DEQUEUE", "poll", "pollLast", "peek", "removeLast"),
            rule("NEIGHBOUR", "floor(x)", "lower(x)", "ceiling(x)", "higher(x)", "pollFirst()", "pollLast()"),
            rule("HELPER", "h", "k", "(c ? h : k)"),
            rule("ARRAY", "a", "b"),
            rule("KEY", "c", "!c", "true"),
            rule("NUMBER", "x", "x", "1", "HELPER.v", "ARRAY[1]"),
            rule("TEST", "!c", "in.has(id())", "FIELD.contains(NUMBER)", "FIELD.equals(VALUE)", "l.contains(x)"));

    private OwnerSource() {}

    static GeneratedProtocol subject(long seed) {
        String name = "Owner" + seed;
        String text = FoldSource.expand(GRAMMAR, TEMPLATE.replace("NAME", name), new SplittableRandom(seed));
        return new GeneratedProtocol(seed, name, text, List.of(), Optional.empty());
    }
}
