package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.search.GoodRoundSearches;
import dev.earshot.verifier.explore.search.LassoCheck;
import dev.earshot.verifier.explore.termination.TerminationFindings;
import dev.earshot.verifier.explore.termination.Trial;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import dev.earshot.verifier.verdict.TerminationDiagnosis.Answer;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random algorithms with coordinators, coins and counters: the answers on their terminations against a plain search. */
class RandomGoodRoundsTest {
    @TempDir
    Path folder;

    private final Set<Answer> seen = EnumSet.noneOf(Answer.class);
    private boolean hasSeenCrash;

    private static final class Writer {
        private final Random random;

        Writer(int seed) {
            this.random = new Random(new SplittableRandom(seed).nextLong());
        }

        private String one(String... choices) {
            return choices[random.nextInt(choices.length)];
        }

        String source() {
            return """
                import dev.earshot.specs.*;
                import dev.earshot.specs.heardof.*;
                import java.util.*;
                public class SELF extends CoordinatedProcess<Integer, Integer> {
                    int x; int c;
                    protected void init(Integer input) { x = input; }
                    protected List<Round<?>> rounds() { return List.of(new A(), new B()); }
                    class A extends Round<Integer> {
                        public void send(Outbox<Integer> out) { if (%s) out.broadcast(x); }
                        public void update(Mailbox<Integer> in) { if (%s) { %s } else { %s } }
                    }
                    class B extends Round<Integer> {
                        public void send(Outbox<Integer> out) { out.broadcast(x); }
                        public void update(Mailbox<Integer> in) { if (%s && %s) decide(x); }
                    }
                    static final class Claims implements Specification<SELF> {
                        public void specify(Spec<SELF> spec) {
                            spec.termination("ends")%s.then("done", Consensus.allDecided());
                        }
                    }
                }
                """.formatted(
                    one("true", "true", "id() == coord()"),
                    one("!in.isEmpty()", "!in.isEmpty()", "in.isComplete()", "in.has(coord())"),
                    one("x = in.min();", "x = in.min(); if (c < 2) c++;", "c = (c + 1) % 3;", "x = coin() ? 1 : 0;"),
                    one("", "", "c = 0;", "if (c == 0) c = 3;"),
                    one("in.countOf(x) == n()", "in.countOf(x) == in.size()", "in.has(coord())"),
                    one("true", "true", "c == 2", "c != 3"),
                    one(when(), when() + ".then()" + when(), when() + ".then()" + when()));
        }

        private String when() {
            return ".when(PerRound."
                    + one("complete()", "complete()", "nonEmpty()", "coordinatorHeardByAll(p -> p.coord())") + ")";
        }
    }

    @Tag("medium")
    @Test
    void each_answer_is_that_of_the_plain_search() throws Exception {
        compare(0, 40);

        assertThat(seen).containsExactlyElementsOf(EnumSet.complementOf(EnumSet.of(Answer.UNDECIDED)));
        assertThat(hasSeenCrash).isTrue();
    }

    @Tag("heavy")
    @Test
    void so_it_is_for_many_algorithms() throws Exception {
        compare(Integer.getInteger("seeds.first", 40), Integer.getInteger("seeds.count", 400));

        assertThat(seen).contains(Answer.TOO_FEW, Answer.TOO_WEAK, Answer.BLOCKS);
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
        ReferenceGoodRounds<P> reference = new ReferenceGoodRounds<>(protocol);
        OptionalInt times = reference.times();
        Optional<Integer> crashes = times.isPresent() ? Optional.empty() : reference.crashesThatBlock();

        TerminationFindings findings =
                new TerminationFindings(protocol.spec().terminations().get(0));
        findings.search(protocol, Sketch.among(2));
        TerminationDiagnosis found = findings.diagnosis(new Trial.None());

        assertThat(found.times()).as(what).isEqualTo(times);
        assertThat(Optional.of(found.crashed().size()).filter(any -> found.answer() == Answer.BLOCKS))
                .as(what)
                .isEqualTo(crashes);
        assertThat(found.answer()).as(what).isNotEqualTo(Answer.UNDECIDED);
        assertThat(found.lasso().isPresent()).as(what).isEqualTo(times.isEmpty());
        found.lasso()
                .ifPresent(lasso -> assertThat(LassoCheck.of(
                                        protocol, lasso.schedule(), lasso.loop().orElseThrow())
                                .doubt())
                        .as(what)
                        .isEmpty());
        assertThat(GoodRoundSearches.refutation(protocol, Sketch.among(2), "ends")
                        .isEmpty())
                .as(what)
                .isEqualTo(times.equals(OptionalInt.of(1)));
        seen.add(found.answer());
        hasSeenCrash |= !found.crashed().isEmpty();
    }
}
