package dev.earshot.verifier.random;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/** Random protocols whose update is made of loops, streams and collections. */
final class FoldSource {
    private static final String TEMPLATE = """
    import dev.earshot.specs.*; import java.util.*; import java.util.stream.*;
    public final class NAME extends RoundProcess<Integer, Integer> {
        record M(int v, int t, boolean c) {}
        int x; int t; int k; boolean c; Integer z; PidSet g = PidSet.empty(); FIELDS
        protected void init(Integer input) { x = input; c = input > 0; }
        protected List<Round<?>> rounds() { return List.of(new Step()); }
        protected Optional<Integer> output() { return Optional.empty(); }
        final class Step extends Round<M> {
            public void send(Outbox<M> out) { SEND }
            public void update(Mailbox<M> in) { k = 0; UPDATE }
        }
        static final class Claims implements Specification<NAME> {
            public void specify(Spec<NAME> spec) {
                spec.invariant("inputs", (a, b) -> b.forAll(p -> a.exists(q -> q.x == p.x)));
                spec.step("rises", (a, b) -> a.forAll(p -> b.at(p).x >= p.x));
                spec.step("falls", (a, b) -> a.forAll(p -> b.at(p).x <= p.x));
                spec.step("few", (a, b) -> b.forAll(p -> p.k < b.n()));
                spec.step("flag stays", (a, b) -> a.forAll(p -> b.at(p).c == p.c));
                spec.step("members", (a, b) -> b.forAll(p -> p.g.stream().allMatch(q -> a.at(q).x >= p.x)));
            }
        }
    }
    """;

    /** By nonterminal, its alternatives. */
    private static final Map<String, List<String>> GRAMMAR = Map.ofEntries(
            rule(
                    "SEND",
                    "out.broadcast(new M(x, t, c));",
                    "out.broadcast(new M(x, t, c));",
                    "for (Pid q : PidSet.all(n())) if (!g.contains(q)) out.send(q, new M(x, t, q == id()));"),
            rule(
                    "UPDATE",
                    "LOOP",
                    "LOOP",
                    "QUERY",
                    "LOOP QUERY",
                    "LOCALS FILL USE",
                    "LOCALS FILL EDIT USE",
                    "LOCALS EDIT FILL USE"),
            rule(
                    "LOCALS",
                    "Set<Integer> s = new KIND<>(); Map<Integer, Integer> h = new TABLE<>(); List<Integer> l = new ArrayList<>(); int[] a = new int[2];"),
            rule("KIND", "HashSet", "TreeSet"),
            rule("TABLE", "HashMap", "TreeMap", "LinkedHashMap"),
            rule(
                    "FILL",
                    "for (M m : in) { ENTER }",
                    "for (M m : in) if (TEST) { ENTER }",
                    "ELEMENTS.forEach(m -> { ENTER });"),
            rule(
                    "ENTER",
                    "s.add(KEY); PUT l.add(KEY); a[m.c() ? 1 : 0] = KEY;",
                    "if (s.add(KEY)) { PUT } a[0] = Math.max(a[0], KEY);",
                    "PUT if (m.c()) s.add(KEY); else l.add(KEY);"),
            rule(
                    "PUT",
                    "h.merge(KEY, 1, Integer::sum);",
                    "h.put(KEY, KEY);",
                    "h.putIfAbsent(m.t(), m.v());",
                    "h.merge(m.t(), m.v(), Math::EXTREME);"),
            rule(
                    "EDIT",
                    "s.add(x); h.put(t, 1); l.add(t);",
                    "s.remove(x); h.remove(t);",
                    "if (c) { s.clear(); h.clear(); l.clear(); }",
                    "s.addAll(h.keySet());",
                    "s.removeIf(v -> v ORDER t); h.put(phase(), 1);",
                    "s.retainAll(l);"),
            rule(
                    "USE",
                    "if (!ALL.isEmpty()) c = !c;",
                    "x = ALL.stream().EXTREME(Integer::compare).orElse(x);",
                    "c = ALL.contains(t);",
                    "c = s.size() ORDER 2;",
                    "for (int v : ALL) if (v ORDER x) { x = v; break; }",
                    "for (var e : h.entrySet()) if (e.getValue() ORDER t) { t = e.getValue(); x = e.getKey(); }",
                    "x = h.getOrDefault(t, a[1]);",
                    "c = s.equals(h.keySet());",
                    "if (l.size() > 1) x = l.get(1);"),
            rule("ALL", "s", "h.keySet()", "h.values()", "l"),
            rule(
                    "LOOP",
                    "for (M m : in) { BODY EXIT }",
                    "for (M m : in) { EXIT BODY }",
                    "for (M m : ELEMENTS.toList()) { BODY }",
                    "ELEMENTS.forEach(m -> { BODY });",
                    "for (Pid q : in.senders()) { M m = in.from(q); BODY if (TEST) g = g.with(q); }",
                    "for (int i = n() - 1; i >= 0; i--) { if (!in.has(inTurn(i))) continue; M m = in.from(inTurn(i)); BODY EXIT }",
                    "for (int i = 0; i < 2; i++) for (M m : in) if (m.t() != i) { ACTION }"),
            rule("BODY", "ACTION", "ACTION ACTION", "if (TEST) { ACTION }", "if (TEST) { ACTION } else { ACTION }"),
            rule("EXIT", "", "", "if (TEST) break;", "if (TEST) { x = m.v(); return; }", "if (k > 1) break;"),
            rule(
                    "ACTION",
                    "k++;",
                    "k += TEST ? 2 : -1;",
                    "c |= TEST;",
                    "c &= TEST;",
                    "x = m.v();",
                    "x = Math.EXTREME(x, m.v());",
                    "if (m.t() ORDER t) { t = m.t(); x = m.v(); }",
                    "if (z == null || KEY ORDER z) z = m.v();",
                    "if (m.t() > t || m.t() == t && m.v() ORDER x) { t = m.t(); x = m.v(); }",
                    "if (z == null) z = m.v(); else if (z != m.v()) c = false;",
                    "if (m.v() ORDER x) { x = m.v(); k = 1; } else if (m.v() == x) k++;"),
            rule(
                    "QUERY",
                    "x = ELEMENTS.EXTREME(COMPARATOR).map(M::v).orElse(x);",
                    "x = ELEMENTS.map(M::v).findFirst().orElse(x);",
                    "c = ELEMENTS.MATCH(m -> TEST);",
                    "c = ELEMENTS.map(m -> KEY).distinct().count() ORDER 2;",
                    "k = ELEMENTS.mapToInt(m -> TEST ? 1 : 0).sum();",
                    "x = ELEMENTS.mapToInt(M::v).reduce(x, Math::EXTREME);"),
            rule(
                    "ELEMENTS",
                    "in.stream()",
                    "in.stream()STAGE",
                    "in.senders().stream().map(in::from)STAGE",
                    "in.stream()STAGE STAGE",
                    "Stream.concat(Stream.of(new M(x, t, c)), in.stream())STAGE"),
            rule(
                    "STAGE",
                    ".filter(m -> TEST)",
                    ".filter(m -> TEST)",
                    ".sorted(COMPARATOR)",
                    ".distinct()",
                    ".limit(2)"),
            rule(
                    "COMPARATOR",
                    "Comparator.comparingInt(M::v)",
                    "Comparator.comparing(M::c).reversed()",
                    "Comparator.comparing(M::t).thenComparing(M::v)",
                    "(u, w) -> Integer.compare(w.t(), u.t())"),
            rule(
                    "TEST",
                    "m.c()",
                    "!m.c()",
                    "KEY ORDER 1",
                    "m.v() ORDER m.t()",
                    "2 * in.count(o -> o.v() == m.v()) > n()"),
            rule("KEY", "m.v()", "m.v()", "m.t()"),
            rule("ORDER", "<", "<=", ">", ">="),
            rule("EXTREME", "min", "max"),
            rule("MATCH", "anyMatch", "allMatch", "noneMatch"));

    private static final Pattern NONTERMINAL = Pattern.compile("[A-Z]{3,}");

    private FoldSource() {}

    static GeneratedProtocol subject(long seed) {
        String name = "Folds" + seed;
        SplittableRandom random = new SplittableRandom(seed);
        boolean stores = random.nextInt(4) == 0;
        String text = TEMPLATE.replace("NAME", name)
                .replace("FIELDS", stores ? "LOCALS" : "")
                .replace("UPDATE", stores ? "FILL EDIT USE" : "UPDATE");
        return new GeneratedProtocol(seed, name, expand(GRAMMAR, text, random), List.of(), Optional.empty());
    }

    static Map.Entry<String, List<String>> rule(String name, String... alternatives) {
        return Map.entry(name, List.of(alternatives));
    }

    static String expand(Map<String, List<String>> grammar, String text, SplittableRandom random) {
        return NONTERMINAL.matcher(text).replaceAll(found -> {
            List<String> alternatives = grammar.get(found.group());
            return expand(grammar, alternatives.get(random.nextInt(alternatives.size())), random);
        });
    }
}
