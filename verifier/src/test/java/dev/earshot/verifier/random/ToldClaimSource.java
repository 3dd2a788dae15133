package dev.earshot.verifier.random;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/**
 * Writes a small algorithm whose result is 7, with claims that mix that result, the fields and the round. Many of the
 * claims are false. The true ones follow from the invariant {@link #SHAPE}, which is exempt from telling.
 *
 * <p>The source has a subclass too, which shows the result that it is given as an {@code IntConsumer}.
 */
@NullMarked
final class ToldClaimSource {
    static final String SHAPE = "shape";

    /** How the names of the random claims begin. */
    static final String DRAWN = "drawn ";

    private static final int CLAIMS = 24;

    private static final String TEMPLATE = """
            import dev.earshot.specs.*;
            import dev.earshot.specs.heardof.PerRound;
            import java.util.*;

            public class NAME extends PARENT<Integer, Integer> {
                int limit;
                int price;
                int ticks;
                boolean done;

                protected void init(Integer input) { limit = input; }

                OUTPUT

                Optional<Integer> result() { return output(); }

                boolean isPriced() { return price > 0; }

                protected List<Round<?>> openingRounds() { return List.of(OPENING); }

                protected List<Round<?>> rounds() { return List.of(ROUNDS); }

                class Tick extends Round<Integer> {
                    public void send(Outbox<Integer> out) { out.broadcast(0); }

                    public void update(Mailbox<Integer> in) { ticks = Math.min(ticks, 2) + 1; }
                }

                final class Open extends Tick {}

                final class Wait extends Tick {}

                final class Buy extends Tick {
                    public void update(Mailbox<Integer> in) {
                        super.update(in);
                        if (round() >= FIRST - 1 && GUARD) {
                            done = true;
                            price = 7;
                            DECIDE
                        }
                    }
                }

                public static class Told extends NAME implements java.util.function.IntConsumer {
                    TELLING
                }

                static class Claims implements Specification<NAME> {
                    public void specify(Spec<NAME> spec) {
                        ASSUMPTION
                        spec.invariant("shape", g -> g.forAll(p -> p.result().isPresent() == p.done
                                && (!p.done || p.result().get() == 7)
                                && p.price == (p.done ? 7 : 0)
                                && p.ticks == Math.min(p.round(), 3)
                                && WHEN_DONE));
                        STATEMENTS
                        spec.allowTelling("shape");
                    }
                }
            }
            """;

    /** Where the result comes from. */
    private enum Output {
        DECISION,
        FIELDS,
        ROUND
    }

    private final SplittableRandom random;
    private final String name;
    private final Output output;
    private final boolean waitsForAll;
    private final boolean hasOpening;
    private final boolean hasTwoRounds;

    /** The first round at whose start a process may have a result. */
    private final int first;

    /** Six consecutive seeds have each kind of output, with and without waiting. */
    ToldClaimSource(long seed) {
        this.random = new SplittableRandom(seed);
        this.name = "Buyer" + seed;
        this.output = Output.values()[Math.floorMod(seed, 3)];
        this.waitsForAll = Math.floorMod(seed, 2) == 1;
        this.hasOpening = random.nextInt(3) == 0;
        this.hasTwoRounds = random.nextBoolean();
        this.first = (hasOpening ? 1 : 0) + (hasTwoRounds ? 2 : 1) * (1 + random.nextInt(2));
    }

    String name() {
        return name;
    }

    /** Whether it assumes that all hear all. */
    boolean waitsForAll() {
        return waitsForAll;
    }

    /** The source; call this once. */
    String text() {
        List<String> statements = new ArrayList<>();
        for (int i = 0; i < CLAIMS; i++) {
            statements.add(statement('"' + DRAWN + i + '"'));
        }
        boolean isPunctual = waitsForAll || output == Output.ROUND;
        return TEMPLATE.replace("PARENT", output == Output.DECISION ? "DecidingProcess" : "RoundProcess")
                .replace("OUTPUT", outputMethod())
                .replace("TELLING", tellingMethods())
                .replace("DECIDE", output == Output.DECISION ? "decide(7);" : "")
                .replace("OPENING", hasOpening ? "new Open()" : "")
                .replace("ROUNDS", hasTwoRounds ? "new Wait(), new Buy()" : "new Buy()")
                .replace("GUARD", output == Output.ROUND ? "true" : "2 * in.size() > n()")
                .replace("ASSUMPTION", waitsForAll ? "spec.assume(PerRound.complete());" : "")
                .replace("WHEN_DONE", isPunctual ? "p.done == p.round() >= FIRST" : "(!p.done || p.round() >= FIRST)")
                .replace("STATEMENTS", String.join("\n            ", statements))
                .replace("FIRST", Integer.toString(first))
                .replace("NAME", name);
    }

    private String outputMethod() {
        String method = "protected Optional<Integer> output() { return %s : Optional.empty(); }";
        return switch (output) {
            case DECISION -> "";
            case FIELDS -> method.formatted("done ? Optional.of(price)");
            case ROUND -> method.formatted("round() >= FIRST ? Optional.of(7)");
        };
    }

    private String tellingMethods() {
        return output == Output.DECISION ? "public void accept(int result) { decide(result); }" : """
                Optional<Integer> told = Optional.empty();

                        public void accept(int result) { told = Optional.of(result); }

                        protected Optional<Integer> output() { return told.isPresent() ? told : super.output(); }""";
    }

    private String statement(String claim) {
        String scope = random.nextInt(3) == 0 ? "(" + someRound() + ".class)" : "";
        return switch (random.nextInt(6)) {
            case 0 -> "spec.property(%s, g -> %s);".formatted(claim, ofState("g"));
            case 1 ->
                "spec.%s(%s, (before, after) -> %s)%s;"
                        .formatted(oneOf("step", "lemma"), claim, ofStep(), scope.isEmpty() ? "" : ".in" + scope);
            default ->
                "spec.invariant(%s, g -> %s)%s;"
                        .formatted(claim, ofState("g"), scope.isEmpty() ? "" : ".after" + scope);
        };
    }

    private String someRound() {
        return oneOf(hasOpening ? "Open" : "Buy", hasTwoRounds ? "Wait" : "Buy", "Buy");
    }

    private String ofState(String g) {
        String formula = switch (random.nextInt(8)) {
            case 0 -> "G.count(p -> %s) %s G.count(q -> %s)".formatted(result("p"), oneOf("==", "<="), fact("q"));
            case 1 -> "!G.forAll(p -> %s) || G.forAll(q -> %s)".formatted(result("p"), fact("q"));
            case 2 ->
                "G.forAll(p -> !%s || G.%s(q -> %s))".formatted(result("p"), oneOf("forAll", "exists"), fact("q"));
            case 3 ->
                "G.forAll(p -> !%s || G.exists(q -> q.id().equals(p.id()) && %s))".formatted(result("p"), fact("q"));
            case 4 -> "G.forAll(p -> %s == %s)".formatted(result("p"), fact("p"));
            case 5 -> "G.forAll(p -> p.result().orElse(0) %s)".formatted(oneOf("<= 7", "!= 3", "== p.price", "== 0"));
            default -> "G.forAll(p -> !%s || %s)".formatted(result("p"), fact("p"));
        };
        return formula.replace("G.", g + ".");
    }

    private String ofStep() {
        String gain = "before.forAll(p -> %s || !%s || %s)";
        return random.nextBoolean()
                ? ofState("after")
                : gain.formatted(result("p"), result("after.at(p)"), oneOf("false", fact("after.at(p)"), fact("p")));
    }

    private String result(String p) {
        return p + oneOf(".result().isPresent()", ".result().equals(Optional.of(7))");
    }

    private String fact(String p) {
        int bound = 1 + random.nextInt(first);
        String fact = oneOf(
                "P.done",
                "P.price == 7",
                "P.isPriced()",
                "P.ticks >= " + Math.min(bound, 3),
                "P.round() >= " + bound,
                "P.round() >= " + first,
                "P.phase() >= 1",
                "P.round() % 2 == " + first % 2,
                "P.limit > 0 || P.position() < P.n()");
        return "(" + fact.replace("P.", p + ".") + ")";
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
