package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.SearchScale;
import dev.earshot.verifier.explore.search.Searches;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random algorithms with a claim that a told result may break: the reductions against the reference explorer. */
class RandomToldResultsTest {
    private static final int ROUNDS = 7;
    private static final String CLAIM = "claim";

    @TempDir
    Path folder;

    private final Set<String> seen = new TreeSet<>();

    /** Writes an algorithm whose field {@code done} is set exactly where it computes its result. */
    private static final class Writer {
        private final Random random;
        private final boolean hasOwnOutput;

        Writer(int seed) {
            this.random = new Random(new SplittableRandom(seed).nextLong());
            this.hasOwnOutput = seed % 2 == 0;
        }

        private String one(String... choices) {
            return choices[random.nextInt(choices.length)];
        }

        String source() {
            String output = """
                    int chosen;
                    protected Optional<Integer> output() { return done ? Optional.of(chosen) : Optional.empty(); }
                    void decide(int value) { chosen = value; }
                    """;
            return """
                import dev.earshot.specs.*;
                import java.util.*;
                public class SELF extends %s<Integer, Integer> {
                    int x; int t; boolean f; boolean done;
                    %s
                    protected void init(Integer input) { x = input; }
                    protected List<Round<?>> rounds() { return List.of(new Step()); }
                    class Step extends Round<Integer> {
                        public void send(Outbox<Integer> out) { out.broadcast(x); }
                        public void update(Mailbox<Integer> in) {
                            if (!done && %s) { done = true; decide(%s); } else if (%s) { %s }
                            %s
                        }
                    }
                    static final class Claims implements Specification<SELF> {
                        public void specify(Spec<SELF> spec) { %s spec.allowTelling(); }
                    }
                }
                """.formatted(
                            hasOwnOutput ? "RoundProcess" : "DecidingProcess",
                            hasOwnOutput ? output : "",
                            one("in.isComplete()", "in.countOf(x) == n()"),
                            one("in.min()", "in.max()"),
                            one("true", "in.isEmpty()"),
                            one("t++;", "t++;", "t = phase();", "f = true;"),
                            one("", "if (!in.isEmpty()) x = in.min();", "f = in.size() == 1;"),
                            claim());
        }

        /** It holds of computed results, since it only speaks of a process that has a result without being done. */
        private String claim() {
            String unlessTold = "p.output().isEmpty() || p.done || ";
            String ofState = one("p.t < 4", "p.t < 5", "p.t != 3", "!p.f", "p.round() < 5", "p.output().get() <= p.x");
            String ofStart = one(
                    "p.output().get() >= init.at(p).x",
                    "init.exists(q -> p.output().get() == q.x)",
                    "init.exists(q -> p.output().get() != q.x)",
                    "init.forAll(q -> p.output().get() <= q.x)");
            return one(
                            "spec.property(NAME, g -> g.forAll(p -> " + unlessTold + ofState + "));",
                            "spec.property(NAME, g -> g.forAll(p -> " + unlessTold + ofState + "));",
                            "spec.step(NAME, (b, a) -> a.forAll(p -> " + unlessTold + ofState + "));",
                            "spec.property(NAME, (init, now) -> now.forAll(p -> " + unlessTold + ofStart + "));",
                            "spec.property(NAME, (init, now) -> now.forAll(p -> " + unlessTold + ofStart + "));")
                    .replace("NAME", '"' + CLAIM + '"');
        }
    }

    @Tag("medium")
    @Test
    void the_reductions_see_what_a_told_result_breaks() throws Exception {
        compare(0, 24);

        assertThat(seen).containsExactly("ballots", "broken", "clocks", "held");
    }

    @Tag("heavy")
    @Test
    void so_they_do_in_many_algorithms() throws Exception {
        compare(Integer.getInteger("seeds.first", 24), Integer.getInteger("seeds.count", 300));

        assertThat(seen).contains("broken", "held");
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
        Map<String, Integer> expected = Sketch.depthsOfReference(protocol, 2, ROUNDS, Keeps.TOLD_RESULTS);

        Searches.Done<P> done = new Searches<>(
                        Setup.of(protocol, Sketch.among(2)).telling(true),
                        new SearchScale(0, Long.MAX_VALUE, 500, 40_000))
                .run();

        int covered = done.search().bounded() ? Math.min(ROUNDS, done.search().bound()) : ROUNDS;
        int depth = expected.getOrDefault(CLAIM, Findings.NEVER);
        assertThat(Math.min(covered + 1, done.findings().depth(0))).as(what).isEqualTo(Math.min(covered + 1, depth));
        seen.add(depth == Findings.NEVER ? "held" : "broken");
        if (done.plan().ballots() != null) {
            seen.add("ballots");
        }
        if (done.plan().clocks() != null) {
            seen.add("clocks");
        }
    }
}
