package dev.earshot.runtime.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundOrder;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SentMessageArchiveTest {
    private static final int ROUNDS = 5_000;

    /** The other process of two stays in this round. */
    private record Stuck(int round) implements PeerRounds {
        @Override
        public int quorum() {
            return 2;
        }

        @Override
        public int reached(int process) {
            return round;
        }

        @Override
        public boolean isDone(int process) {
            return false;
        }

        @Override
        public int target() {
            return 0;
        }
    }

    /** With one opening round, and two in a phase. */
    private static SentMessageArchive of(int stuckIn, IntUnaryOperator sent) {
        SentMessageArchive archive =
                new SentMessageArchive(2, new RoundOrder(1, 2), new MessageRetention(2, 0, 64, new Stuck(stuckIn)));
        IntStream.range(0, ROUNDS).forEach(round -> archive.offer(round, to -> sent.applyAsInt(round) + " for " + to));
        return archive;
    }

    @Test
    void rounds_that_repeat_the_phase_before_are_all_kept() {
        SentMessageArchive archive = of(0, round -> round == 0 ? 7 : round % 2);

        assertThat(archive.sent(0, 1)).isEqualTo("7 for 1");
        assertThat(IntStream.range(1, ROUNDS)).allMatch(round -> (round % 2 + " for 1").equals(archive.sent(round, 1)));
    }

    @Test
    void of_rounds_that_differ_it_keeps_the_oldest_that_are_wanted() {
        SentMessageArchive archive = of(10, round -> round);

        assertThat(IntStream.range(0, ROUNDS).filter(round -> archive.sent(round, 1) != null))
                .containsExactlyElementsOf(IntStream.range(10, 266).boxed().toList());
    }

    @Test
    void it_never_gives_the_message_of_another_round() {
        for (int seed = 0; seed < 10; seed++) {
            int[] sent = new SplittableRandom(seed)
                    .ints(ROUNDS, 0, 9)
                    .map(it -> it / 8)
                    .toArray();
            SentMessageArchive archive = of(0, round -> sent[round]);

            assertThat(IntStream.range(0, ROUNDS).filter(round -> archive.sent(round, 1) != null))
                    .as("seed %d", seed)
                    .hasSizeGreaterThan(256)
                    .allMatch(round -> (sent[round] + " for 1").equals(archive.sent(round, 1)));
        }
    }
}
