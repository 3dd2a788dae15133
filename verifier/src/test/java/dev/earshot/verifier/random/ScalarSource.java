package dev.earshot.verifier.random;

import static dev.earshot.verifier.random.FoldSource.rule;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** Random protocols on process indices, options, fractions, strings and ordered records. */
final class ScalarSource {
    private static final String TEMPLATE = """
    import dev.earshot.specs.*; import java.util.*;
    public final class NAME extends RoundProcess<Integer, Integer> {
        record M(int v, long w, String s, OptionalInt a) implements Comparable<M> {
            public int compareTo(M other) { return Integer.compare(v, other.v); }
        }
        int x; int k; long w; boolean c; String s = "Aa"; Pid who; Optional<Integer> o = Optional.empty();
        OptionalInt a = OptionalInt.empty(); OptionalLong b = OptionalLong.of(0);
        protected void init(Integer input) { x = input; c = input > 0; }
        protected List<Round<?>> rounds() { return List.of(new Step()); }
        protected Optional<Integer> output() { return Optional.empty(); }
        final class Step extends Round<M> {
            public void send(Outbox<M> out) { out.broadcast(new M(x, w, s, a)); }
            public void update(Mailbox<M> in) { STATEMENT STATEMENT STATEMENT }
        }
        static final class Claims implements Specification<NAME> {
            public void specify(Spec<NAME> spec) {
                spec.invariant("few", g -> g.forAll(p -> 0 <= p.k && p.k < g.n()));
                spec.invariant("text", g -> g.forAll(p -> "Aa".equals(p.s)));
                spec.invariant("option", g -> g.forAll(p -> p.a.orElse(0) <= p.b.orElse(-1)));
                spec.invariant("first", g -> g.forAll(p -> p.who == null || p.who.index() == 0));
                spec.step("rises", (a, b) -> a.forAll(p -> b.at(p).x >= p.x));
                spec.step("flag stays", (a, b) -> a.forAll(p -> b.at(p).c == p.c));
            }
        }
    }
    """;

    /** By nonterminal, its alternatives. "Aa" and "BB" have the same hash, by which a switch begins. */
    private static final Map<String, List<String>> GRAMMAR = Map.ofEntries(
            rule(
                    "STATEMENT",
                    "k = NUMBER;",
                    "k = (int) Math.ROUND(REAL);",
                    "c = TEST;",
                    "w = WIDE;",
                    "s = TEXT;",
                    "who = PROCESS;",
                    "a = OPTION;",
                    "b = TEST ? OptionalLong.of(WIDE) : OptionalLong.empty();",
                    "OPTION.ifPresent(u -> k = u);",
                    "b.ifPresentOrElse(u -> w = u, () -> c = !c);",
                    "o.ifPresentOrElse(u -> x = u, () -> o = Optional.of(x));",
                    "o = o.filter(u -> TEST).or(() -> Optional.of(x));",
                    "switch (TEXT) { case \"Aa\" -> k = 1; case \"BB\" -> c = !c; default -> s = TEXT; }",
                    "if (!in.isEmpty()) { M m = BEST; x = m.v(); s = m.s(); a = m.a(); }",
                    "if (TEST) { STATEMENT }"),
            rule(
                    "BEST",
                    "in.min()",
                    "in.max()",
                    "in.maxByLong(M::w)",
                    "in.stream().max(Comparator.comparing(M::s).thenComparingLong(M::w)).get()",
                    "in.stream().min(Comparator.comparingLong(M::w).thenComparing((u, v) -> v.compareTo(u))).get()"),
            rule("SMALL", "n()", "in.size()", "id().index()", "(in.size() - n())"),
            rule(
                    "NUMBER",
                    "SMALL",
                    "PROCESS.index()",
                    "(int) (REAL)",
                    "(int) (WIDE % 5)",
                    "Math.toIntExact(WIDE)",
                    "x % n()",
                    "Math.floorMod(x, n())",
                    "Math.floorMod(WIDE, DIVISOR)",
                    "Math.floorDiv(x, DIVISOR)",
                    "Long.signum(WIDE)",
                    "Boolean.compare(c, TEST)",
                    "OPTION.orElse(-1)",
                    "TEXT.length()"),
            rule("DIVISOR", "2", "3", "-3"),
            rule("WIDE", "w", "(long) x", "(long) phase()", "b.orElseGet(() -> 1)", "Math.round(SMALL / 4.0)"),
            rule(
                    "REAL",
                    "SMALL / 2.0",
                    "2.0 * SMALL / 3",
                    "2.0 / 3 * SMALL",
                    "0.75 * SMALL - 0.5",
                    "1 - SMALL / 3.0",
                    "-(x / 7.0)"),
            rule("ROUND", "floor", "ceil"),
            rule(
                    "PROCESS",
                    "id()",
                    "Pid.of(0)",
                    "Pid.of(phase() % n())",
                    "Pid.of(n() - 1)",
                    "Pid.of(Math.floorMod(id().index() - 1, n()))",
                    "Objects.requireNonNullElse(who, id())"),
            rule("OPTION", "a", "OptionalInt.empty()", "OptionalInt.of(SMALL)", "in.stream().mapToInt(M::v).max()"),
            rule("TEXT", "s", "s", "\"Aa\"", "\"BB\"", "(c ? \"\" : \"Aa b\")"),
            rule(
                    "TEST",
                    "SMALL ORDER REAL",
                    "NUMBER ORDER 1",
                    "in.has(PROCESS)",
                    "id().index() == phase() % n()",
                    "TEXT.equals(TEXT)",
                    "TEXT.compareTo(TEXT) ORDER 0",
                    "OPTION.equals(a)",
                    "b.isPresent()"),
            rule("ORDER", "<", "<=", "==", ">", ">="));

    private ScalarSource() {}

    static GeneratedProtocol subject(long seed) {
        String name = "Scalars" + seed;
        String source = FoldSource.expand(GRAMMAR, TEMPLATE.replace("NAME", name), new SplittableRandom(seed));
        return new GeneratedProtocol(seed, name, source, List.of(), Optional.empty());
    }
}
