package dev.earshot.runtime.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/** The view of p0 in a group of five. Rounds 5 to 14 are the first block. */
class MajorityPaceTest {
    private static final TimedPhaseSchedule BLOCKS = new TimedPhaseSchedule(new RoundOrder(0, 1), 5, 10);

    private final int[] reached = {-1, -1, -1, -1, -1};
    private final PeerRounds others = new PeerRounds() {
        @Override
        public int quorum() {
            return 3;
        }

        @Override
        public int reached(int process) {
            return reached[process];
        }

        @Override
        public boolean isDone(int process) {
            return false;
        }

        @Override
        public int target() {
            return Arrays.stream(reached).max().orElseThrow();
        }
    };
    private final MajorityPace pace = new MajorityPace(5, 0, others, BLOCKS);

    /** The round in which p0 is after it has heard of p1 to p4 in these rounds. */
    private int after(int round, IntPredicate isSilent, int... rounds) {
        System.arraycopy(rounds, 0, reached, 1, 4);
        return pace.leaps(round, pace.meetingRound(round, isSilent), isSilent) ? pace.goal() : round;
    }

    @Test
    void it_goes_to_the_lowest_round_in_which_a_majority_can_meet() {
        assertThat(after(3, q -> false, 3, 10, 40, 90)).isEqualTo(10);
        assertThat(after(3, q -> q == 1, 3, 10, 40, 90)).isEqualTo(40);
    }

    @Test
    void leaps_to_the_meeting_round_do_not_put_off_joining_the_nearest_process() {
        int round = 0;
        while (round < 16) {
            round = after(round, q -> false, round, round + 2, 500, 900);
            round = after(round, q -> false, round, round, 500, 900);
        }

        assertThat(round).isEqualTo(500);
    }

    @Test
    void the_wait_for_a_process_that_it_has_reached_does_not_count_for_the_next() {
        assertThat(after(0, q -> false, 0, 0, 500, 900)).isZero();
        assertThat(after(13, q -> false, 500, 13, 500, 900)).isEqualTo(500);

        assertThat(after(500, q -> false, 500, 500, 500, 900)).isEqualTo(500);
        assertThat(after(513, q -> false, 513, 513, 513, 950)).isEqualTo(513);
        assertThat(after(514, q -> false, 514, 514, 514, 960)).isEqualTo(960);
    }

    @Test
    void nor_does_the_wait_before_a_far_leap_to_the_meeting_round() {
        assertThat(after(0, q -> q > 3, 0, 0, 900, -1)).isZero();
        assertThat(after(1, q -> q > 3, 100, 1, 900, -1)).isEqualTo(100);

        assertThat(after(100, q -> q > 3, 100, 100, 950, -1)).isEqualTo(100);
    }

    @Test
    void without_a_majority_it_follows_any_process_between_the_blocks() {
        assertThat(after(14, q -> q > 1, 15, -1, -1, -1)).isEqualTo(14);
        assertThat(after(15, q -> q > 1, 16, -1, -1, -1)).isEqualTo(16);
    }

    /** Round 6 has begun at time 0, with a timeout of 800. The others are in round 5. */
    private TimedFallback timedRound() {
        ProgressRules rules =
                new ProgressRules(5, ProgressRules.Timing.AS_FALLBACK, RuleSet.RELEASE_0_8, false, 0, false);
        TimedFallback timed =
                new TimedFallback(rules, BLOCKS, others, 0, 0, new SilenceDetector(5, 10_000, PidSet.empty(), 0), null);
        Arrays.fill(reached, 1, 5, 5);
        timed.opened(6, 0);
        timed.arm(800, 0);
        return timed;
    }

    /** When the timeout is over, if p1 to p4 are heard to be in these rounds at time 250, and timers come so early. */
    private long endOfTimeout(long early, int... rounds) {
        TimedFallback timed = timedRound();
        long now = 0;
        for (int timers = 0; timers < 20; timers++) {
            long next = now + timed.interval(now) - early;
            if (now < 250 && next >= 250) {
                System.arraycopy(rounds, 0, reached, 1, 4);
                assertThat(timed.isOvertaken(250) || timed.isComplete(q -> false, 250))
                        .isFalse();
            }
            now = next;
            if (timed.tick(now)) {
                return timed.awaitsQuorum(now) ? Long.MAX_VALUE : now;
            }
        }
        throw new AssertionError("the timers do not end");
    }

    @Test
    void a_round_outlasts_its_timeout_while_the_majority_is_behind() {
        assertThat(endOfTimeout(0, 6, 5, 5, 5)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void the_timeout_counts_from_the_arrival_of_the_majority() {
        assertThat(endOfTimeout(0, 6, 6, 5, 5)).isEqualTo(250 + 800);
    }

    @Test
    void half_of_it_is_left_when_the_majority_has_gone_on() {
        assertThat(endOfTimeout(0, 7, 7, 7, 5)).isEqualTo(250 + 400);
    }

    @Test
    void a_last_timer_that_is_a_little_early_ends_it_too() {
        assertThat(endOfTimeout(1, 6, 6, 5, 5)).isEqualTo(250 + 800 - 1);
    }
}
