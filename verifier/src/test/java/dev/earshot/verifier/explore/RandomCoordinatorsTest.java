package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Pid;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random protocols ask for coordinators by random numbers, wherever code can ask. The explorer, with all its reductions
 * and no bound, must agree with the reference, which takes each list of coordinators by itself.
 */
class RandomCoordinatorsTest {
    private static final int N = 2;
    private static final int ROUNDS = 4;

    /** The largest number is the phase after the last round, plus 2. */
    private static final int NUMBERS = ROUNDS + 3;

    private static final String SOURCE = """
            import dev.earshot.specs.*;
            import dev.earshot.specs.lockstep.Protocol;
            import java.util.List;

            public final class NAME extends DecidingProcess<Boolean, Boolean> {
                boolean a;
                boolean b;
                int ts;

                protected void init(Boolean input) { %s }

                protected List<Round<?>> rounds() { return List.of(%s); }

                final class First extends Round<Boolean> {
                    public void send(Outbox<Boolean> out) { %s }
                    public void update(Mailbox<Boolean> in) { %s }
                }

                final class Second extends Round<Boolean> {
                    public void send(Outbox<Boolean> out) { out.broadcast(true); }
                    public void update(Mailbox<Boolean> in) { %s }
                }

                public static Protocol<NAME> protocol() {
                    return Protocol.of(NAME::new, spec -> {
            %s
                    });
                }
            }
            """;

    @TempDir
    Path folder;

    @Tag("medium")
    @Test
    void some_protocols_have_the_verdicts_of_the_reference() throws Exception {
        compare(0, 8);
    }

    @Test
    @Tag("heavy")
    void many_protocols_have_the_verdicts_of_the_reference() throws Exception {
        compare(8, 400);
    }

    private void compare(int firstSeed, int end) throws Exception {
        List<Path> sources = new ArrayList<>();
        for (int seed = firstSeed; seed < end; seed++) {
            String source = new Author(seed).source().replace("NAME", "Seed" + seed);
            sources.add(Files.writeString(folder.resolve("Seed" + seed + ".java"), source));
        }
        ClassLoader loader = Compilers.javac(sources, folder);
        Set<ClaimResult.Outcome> met = EnumSet.noneOf(ClaimResult.Outcome.class);
        SoftAssertions all = new SoftAssertions();
        for (int seed = firstSeed; seed < end; seed++) {
            Protocol<?> protocol = (Protocol<?>)
                    loader.loadClass("Seed" + seed).getMethod("protocol").invoke(null);
            all.assertThatCode(() -> compare(protocol, met))
                    .as("%s", Files.readString(sources.get(seed - firstSeed)))
                    .doesNotThrowAnyException();
        }
        all.assertAll();
        assertThat(met)
                .contains(ClaimResult.Outcome.HOLDS, ClaimResult.Outcome.REFUTED, ClaimResult.Outcome.NOT_REFUTED);
    }

    private static void compare(Protocol<?> protocol, Set<ClaimResult.Outcome> met) {
        ExplorationOptions options = ExplorationOptions.of(N);
        Map<String, Integer> depths = new TreeMap<>();
        IntStream.range(0, 1 << NUMBERS)
                .forEach(list -> ReferenceExplorer.explore(
                                protocol,
                                options.withRounds(ROUNDS),
                                Set.of(Keeps.ROUND_NUMBER, Keeps.INITIAL_STATE),
                                k -> Pid.of(list >> k & 1))
                        .depths()
                        .forEach((claim, depth) -> depths.merge(claim, depth, Math::min)));
        for (Claim<?> claim : protocol.spec().claims()) {
            ClaimResult found = Explorer.explore(protocol, options.withClaims(claim.name()))
                    .summary()
                    .claims()
                    .get(0);
            met.add(found.outcome());
            assertThat(Math.min(found.rounds().orElse(ROUNDS + 1), ROUNDS + 1))
                    .as("rounds until %s", found)
                    .isEqualTo(depths.getOrDefault(claim.name(), ROUNDS + 1));
        }
    }

    /** Writes one protocol. It keeps to two kinds of numbers, so that the reductions often apply. */
    static final class Author {
        private final SplittableRandom random;
        private final String[] numbers;
        private final boolean comparesPhases;

        Author(int seed) {
            random = new SplittableRandom(seed);
            String[] all = {
                "0", "0", "1", "2", "PHASE", "PHASE", "PHASE", "PHASE + 1", "PHASE + 1", "PHASE + 2", "PHASE % 2"
            };
            numbers = new String[] {any(all), any(all)};
            comparesPhases = random.nextInt(3) == 0;
        }

        private String any(String... texts) {
            return texts[random.nextInt(texts.length)];
        }

        private String coordinator(String process, String state) {
            return process + ".rotating(" + any(numbers).replace("PHASE", any(process, state, state) + ".phase()")
                    + ")";
        }

        private String leads(String state) {
            return "p.id() == " + coordinator("p", state);
        }

        private String own() {
            return coordinator("NAME.this", "NAME.this");
        }

        private String statement(boolean asks) {
            String leads = asks ? "id() == " + own() : "!in.isEmpty()";
            String plain = any(
                    "a = " + leads + ";",
                    "a |= " + leads + ";",
                    "b = a; a = " + leads + ";",
                    "b |= a && !(" + leads + ");",
                    "b |= !in.isEmpty();");
            return comparesPhases
                    ? any(
                            plain,
                            "if (phase() > 0) { " + plain + " }",
                            "if (phase() == 0) { " + plain + " }",
                            "if (" + leads + ") { b = ts > 0; ts = phase() + 1; }")
                    : plain;
        }

        String source() {
            boolean asks = random.nextInt(3) > 0;
            List<String> spec = List.of(
                    any(
                            "",
                            "",
                            "spec.given(\"given\", g -> g.exists(p -> p.id() == p.rotating(" + any("0", "1", "2")
                                    + ") && " + leads("g") + "));"),
                    any(
                            "",
                            "spec.assume(\"assumed\", g -> g.forAll(p -> g.heardCount(p) == 0 || " + leads("g")
                                    + "));"),
                    "spec.property(\"few\", g -> g.exists(p -> " + any("!p.a", "!p.b", "p.ts == 0") + "));",
                    "spec.property(\"leads\", g -> g.forAll(p -> " + any("!p.a", "!p.b") + " || " + leads("g") + "));",
                    "spec.step(\"stays\", (before, after) -> before.forAll(p -> " + any("", "!p.b || ")
                            + coordinator("p", "before") + " == " + coordinator("after.at(p)", "after") + "));",
                    "spec.property(\"as at first\", (first, now) -> now.forAll(p -> " + any("", "!p.a || ")
                            + coordinator("p", "now") + " == " + coordinator("first.at(p)", "first") + "));");
            return SOURCE.formatted(
                    any("", "", "a = input;", asks ? "a = id() == " + own() + ";" : ""),
                    any("new First()", "new First()", "new First(), new Second()"),
                    asks && random.nextBoolean() ? "out.send(" + own() + ", true);" : "out.broadcast(true);",
                    statement(asks),
                    statement(asks),
                    String.join("\n", spec));
        }
    }
}
