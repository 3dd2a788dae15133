package dev.earshot.verifier.random;

import java.util.SplittableRandom;

/**
 * A protocol that computes near the ends of int, with null and with empty mailboxes. Its claims are often true of
 * mathematical integers, and false once a sum wraps around.
 */
final class ExtremeSource {
    private static final String TEXT = """
            import dev.earshot.specs.*;
            import dev.earshot.specs.heardof.*;
            import java.util.*;

            public class NAME extends DecidingProcess<Integer, Integer> {
                record Box(int value) {}
                record Note(int value, Optional<Integer> more) {}
                int x;
                int y;
                int best = Integer.MIN_VALUE;
                boolean sane = true;
                Box box;
                Optional<Integer> maybe = Optional.empty();
                protected void init(Integer input) { x = %s; %s %s }
                protected List<Round<?>> rounds() { return List.of(%s); }
                class Rest extends Round<Integer> {
                    public void send(Outbox<Integer> out) { out.broadcast(0); }
                    public void update(Mailbox<Integer> in) {}
                }
                class Offer extends Round<Note> {
                    public void send(Outbox<Note> out) { if (%s) { out.broadcast(new Note(%s, %s)); } }
                    public void update(Mailbox<Note> in) { %s }
                }
                public static final class Claims implements Specification<NAME> {
                    public void specify(Spec<NAME> spec) {
                        %s
                        spec.invariant("sane", g -> g.forAll(p -> p.sane));
                    }
                }
            }
            """;

    private final SplittableRandom random;

    ExtremeSource(long seed) {
        this.random = new SplittableRandom(seed);
    }

    String text(String name) {
        String x = pick("input", "input", "Math.max(input, 1)", "Math.min(Math.max(input, 1), 1000)");
        return TEXT.formatted(
                        x,
                        initialising(),
                        pick("", initialising()),
                        pick("new Offer()", "new Rest(), new Offer()"),
                        pick("true", "true", bound("x"), "box != null"),
                        pick("x", "x", sum("x"), "2 * x"),
                        pick(
                                "maybe",
                                "Optional.empty()",
                                bound("x") + " ? Optional.of(" + sum("x") + ") : Optional.empty()"),
                        updating(),
                        statements(!x.equals("input")))
                .replace("NAME", name);
    }

    private String pick(String... options) {
        return options[random.nextInt(options.length)];
    }

    private String sum(String number) {
        return pick("(# + 1)", "(# - 1)", "(2 * #)", "(-#)", "Math.abs(#)", "(# + n())")
                .replace("#", number);
    }

    /** True unless it overflows. */
    private String truism(String number) {
        return pick("# + 1 > #", "# - 1 < #", "Math.abs(#) >= 0", "# + 1 > # - 1")
                .replace("#", number);
    }

    private String bound(String number) {
        return pick(
                        "# > 0",
                        "# < Integer.MAX_VALUE",
                        "# > Integer.MIN_VALUE",
                        "(# > 0 && # <= 1000)",
                        "(# > 0 && # < 9)")
                .replace("#", number);
    }

    private String initialising() {
        return pick(
                "",
                "box = new Box(x);",
                "y = " + sum("x") + ";",
                "sane = " + truism("x") + ";",
                "if (" + truism("x") + ") { box = new Box(x); } else { sane = false; }",
                "maybe = " + truism("x") + " ? maybe : null; sane = maybe != null;",
                "if (" + bound("x") + ") { maybe = Optional.of(" + sum("x") + "); }");
    }

    private String updating() {
        String largest = "best = in.max(Note::value);";
        return pick(
                "",
                "if (!in.isEmpty()) { " + largest + " }",
                "if (!in.isEmpty()) { " + largest + " }",
                pick(largest, "y = box.value();", "y = maybe.get();"),
                "if (" + bound("x") + ") { sane = " + truism("x") + "; }",
                "sane = in.forAll(m -> !(" + bound("m.value()") + ") || " + truism("m.value()") + ");",
                "if (!in.isEmpty()) { int low = in.min(m -> m.more().orElse(1)); sane = " + truism("low") + "; }");
    }

    private String given() {
        return pick(
                        "#",
                        "#",
                        "p.box == null || #",
                        "p.maybe == null || #",
                        "!p.sane || #",
                        "!(" + truism("p.x") + ") || #",
                        "p.box.value() == p.x && #")
                .replace("#", bound(pick("p.x", "p.x", "p.x", "p.y")));
    }

    private String statements(boolean isPositive) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(3); i > 0; i--) {
            text.append("spec.given(\"given %d\", g -> g.forAll(p -> %s));\n".formatted(i, given()));
        }
        if (random.nextInt(4) == 0) {
            text.append("spec.assume(ValueFaults.atMostAltered(p -> %s));\n".formatted(pick("0", "1")));
            text.append(
                    "spec.termination(\"ends\").when(ValueFaults.noneAltered()).then(\"below\", g -> g.forAll(p -> %s));\n"
                            .formatted(pick("p.x < Integer.MAX_VALUE", "p.x <= Integer.MAX_VALUE")));
        } else if (isPositive) {
            text.append(
                    "spec.invariant(\"positive\", g -> g.forAll(p -> p.x > 0 && (p.best == Integer.MIN_VALUE || p.best > 0)));\n");
        }
        return text.toString();
    }
}
