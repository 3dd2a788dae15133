package dev.earshot.log.clock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All clocks are right, and all machines stop again and again with frames on their way. The leader is p0. */
class SuspendsTest {
    private static final long STEP = 50;
    private static final long[] STOPS = {400, 3000, 12_000, 3_600_000};

    @Tag("medium")
    @Test
    void a_new_key_counts_from_the_date_and_the_leader_goes_on() {
        for (int seed = 0; seed < 600; seed++) {
            new Run(seed).play();
        }
    }

    private static final class Run {
        private record Frame(long reading, String echo) {}

        private final int seed;
        private final SplittableRandom random;
        private final List<ArrayDeque<String>> echoes = new ArrayList<>();
        private final List<ArrayDeque<Frame>> frames = new ArrayList<>();
        private final MemberClocks clocks;
        private final LogClock clock;
        private long date = 1_700_000_000_000L;
        private long monotonic;
        private long time = date;
        private int up;

        Run(int seed) {
            this.seed = seed;
            random = new SplittableRandom(seed);
            up = 1 + 2 * random.nextInt(3);
            List<ConfiguredMember> voters = IntStream.range(0, up)
                    .mapToObj(p -> new ConfiguredMember("p" + p, "", 1, ConfiguredMember.Role.VOTER))
                    .toList();
            for (int p = 0; p < up; p++) {
                echoes.add(new ArrayDeque<>());
                frames.add(new ArrayDeque<>());
                for (int delay = random.nextInt(8); delay > 0; delay--) {
                    echoes.get(p).add("");
                    frames.get(p).add(new Frame(date, ""));
                }
            }
            clocks = new MemberClocks("p0", 1, () -> monotonic * 1_000_000, () -> date, notice -> {}, 1_000_000_000);
            clock = new LogClock(clocks, () -> voters);
            clock.restored(time);
        }

        void play() {
            pass(100);
            up -= random.nextInt(up / 2 + 1);
            boolean areCounted = random.nextInt(3) == 0;
            for (int stops = random.nextInt(1, 8); stops > 0; stops--) {
                long stop = STOPS[random.nextInt(STOPS.length)];
                date += stop;
                monotonic += areCounted ? stop : 0;
                pass(random.nextInt(1, 50));
            }
            pass(100);
            assertThat(clock.isKnown()).as("seed %d", seed).isTrue();
            assertThat(time + clock.doubt() - date).as("seed %d", seed).isBetween(-500L, 500L);
        }

        private void pass(int steps) {
            for (int step = 0; step < steps; step++) {
                date += STEP;
                monotonic += STEP;
                propose();
                for (int p = 1; p < up; p++) {
                    exchange(p);
                    propose();
                }
            }
        }

        private void exchange(int p) {
            String name = "p" + p;
            echoes.get(p).add(clocks.wantsEcho(name) ? clocks.echo() : "");
            frames.get(p).add(new Frame(date, echoes.get(p).remove()));
            Frame frame = frames.get(p).remove();
            clocks.answered(name, frame.echo(), frame.reading());
        }

        private void propose() {
            if (clocks.isRoundOver()) {
                clock.update();
                clocks.nextRound();
            }
            if (clock.isKnown()) {
                long proposed = clock.propose();
                time = Math.max(time, proposed);
                clock.applied(new LogBatch(proposed, 0, "p0", List.of()), time);
                if (time > date || time + clock.doubt() < date - 500) {
                    throw new AssertionError("seed " + seed + ": the log is " + (date - time)
                            + " ms behind, with a doubt of " + clock.doubt());
                }
            }
        }
    }
}
