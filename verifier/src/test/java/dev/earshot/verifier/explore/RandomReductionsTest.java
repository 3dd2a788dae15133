package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.independence.Phases;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.SearchScale;
import dev.earshot.verifier.explore.search.Searches;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random algorithms with dead fields, decisions, timestamps and ballots: each reduction against the reference explorer. */
class RandomReductionsTest {
    private static final int ROUNDS = 6;

    @TempDir
    Path folder;

    private final Map<String, Integer> used = new TreeMap<>();

    /** What the numbers t and u of an algorithm are. */
    private enum Numbers {
        SMALL,
        TIMESTAMPS,
        BALLOTS
    }

    /** Writes an algorithm of two rounds. */
    private static final class Writer {
        private final Random random;
        private final Numbers numbers;

        Writer(int seed) {
            this.random = new Random(new SplittableRandom(seed).nextLong());
            this.numbers = Numbers.values()[seed % 3];
        }

        private String one(String... choices) {
            return choices[random.nextInt(choices.length)];
        }

        String source() {
            return """
                import dev.earshot.specs.*;
                import java.util.*;
                public class SELF extends CoordinatedProcess<Integer, Integer> {
                    record M(int x, int t) {}
                    int x; int y; int t = %s; int u = %s; boolean f;
                    protected void init(Integer input) { x = input; %s }
                    protected List<Round<?>> rounds() { return List.of(new A(), new B()); }
                    class A extends Round<M> { %s }
                    class B extends Round<M> { %s }
                    static final class Claims implements Specification<SELF> {
                        public void specify(Spec<SELF> spec) { %s %s }
                    }
                }
                """.formatted(
                            one("0", "-1"),
                            one("0", "-1"),
                            one("", "t = -1; u = -1;"),
                            round(),
                            round(),
                            claim("first"),
                            claim("second"));
        }

        private String round() {
            return "public void send(Outbox<M> out) { if (%s) out.broadcast(new M(%s, t)); }\n"
                            .formatted(one("true", "true", "f", "id() == coord()"), one("x", "x", "y"))
                    + "public void update(Mailbox<M> in) { if (%s) { %s } if (%s) { %s %s } }"
                            .formatted(guard(), number(), guard(), statement(), statement());
        }

        private String guard() {
            return one(
                    "true",
                    "f",
                    "!f",
                    "in.isEmpty()",
                    "in.isComplete()",
                    "in.size() == 1",
                    "id() == coord()",
                    "in.exists(m -> m.t() > t)",
                    numbers == Numbers.TIMESTAMPS
                            ? one("t == phase()", "t == phase() + 1", "t < 0")
                            : one("t == u", "t < 0"));
        }

        private String number() {
            String own = switch (numbers) {
                case SMALL -> "t = in.size() == 1 ? 1 : 0;";
                case TIMESTAMPS -> one("t = phase();", "t = phase() + 1;");
                case BALLOTS -> one("t++;", "t++;", "t = u + 1;", "u = t + 1;");
            };
            return one(own, own, own, "u = t;", "if (!in.isEmpty()) t = in.maxBy(M::t).t();");
        }

        private String statement() {
            return one(
                    "y = x;",
                    "y = 1;",
                    "x = y;",
                    "f = true;",
                    "f = false;",
                    "f = in.isEmpty();",
                    "u = t;",
                    "if (!in.isEmpty()) y = in.maxBy(M::t).x();",
                    "if (in.isComplete()) decide(in.min(M::x));",
                    "if (in.isComplete()) decide(0);",
                    "if (f) decide(y);");
        }

        private String claim(String name) {
            return one(
                            "spec.property(NAME, Consensus.agreement());",
                            "spec.step(NAME, Consensus.irrevocability());",
                            "spec.property(NAME, Consensus.validity(p -> p.x));",
                            "spec.property(NAME, g -> g.forAll(p -> !p.f || p.y == p.x));",
                            "spec.property(NAME, g -> g.forAll(p -> p.u <= p.t || !p.f));",
                            "spec.property(NAME, g -> g.forAll(p -> g.forAll(q -> p.t != q.u || p.t == q.t || p.x == q.x)));",
                            "spec.step(NAME, (b, a) -> b.forAll(p -> p.t <= a.at(p).t));",
                            "spec.step(NAME, (b, a) -> b.forAll(p -> b.forAll(q -> p.t >= q.t || a.at(p).t != q.t)));",
                            "spec.reachable(NAME, g -> g.exists(p -> p.f && p.y == 1));")
                    .replace("NAME", '"' + name + '"');
        }
    }

    @Tag("medium")
    @Test
    void every_reduction_finds_what_the_reference_finds() throws Exception {
        compare(0, 18);

        assertThat(used).containsKeys("fields", "decision", "ranks", "ballots", "held", "broken");
    }

    @Tag("heavy")
    @Test
    void so_it_does_of_many_algorithms() throws Exception {
        compare(Integer.getInteger("seeds.first", 18), Integer.getInteger("seeds.count", 300));

        assertThat(used)
                .hasSize(6)
                .allSatisfy((what, times) -> assertThat(times).as(what).isGreaterThan(3));
    }

    private void compare(int first, int count) throws Exception {
        List<String> sources = IntStream.range(first, first + count)
                .mapToObj(seed -> new Writer(seed).source())
                .toList();
        List<Protocol<?>> protocols = Sketch.compiledSources(sources, folder);
        for (int i = 0; i < count; i++) {
            compare(protocols.get(i), "seed " + (first + i) + "\n" + sources.get(i));
        }
    }

    private <P extends RoundProcess<?, ?>> void compare(Protocol<P> protocol, String what) {
        Map<String, Integer> expected = Sketch.depthsOfReference(protocol, 2, ROUNDS, Keeps.COORDINATOR);

        Searches.Done<P> done = new Searches<>(
                        Setup.of(protocol, Sketch.among(2)), new SearchScale(0, Long.MAX_VALUE, 500, 40_000))
                .run();

        int covered = done.search().bounded() ? Math.min(ROUNDS, done.search().bound()) : ROUNDS;
        for (int i = 0; i < protocol.spec().claims().size(); i++) {
            int depth = expected.getOrDefault(protocol.spec().claims().get(i).name(), Findings.NEVER);
            assertThat(Math.min(covered + 1, done.findings().depth(i)))
                    .as("claim %d of %s", i, what)
                    .isEqualTo(Math.min(covered + 1, depth));
            count(depth == Findings.NEVER ? "held" : "broken", true);
        }
        count("fields", done.plan().forgetsFields());
        count("decision", done.plan().decision() >= 0);
        count("ballots", done.plan().ballots() != null);
        count(
                "ranks",
                done.plan().clocks() != null
                        && !done.plan()
                                .clocks()
                                .equals(Phases.of(
                                                protocol, 2, done.plan().setup().names(), () -> {})
                                        .clocks()));
    }

    private void count(String what, boolean isUsed) {
        if (isUsed) {
            used.merge(what, 1, Integer::sum);
        }
    }
}
