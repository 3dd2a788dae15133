package dev.earshot.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Pid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LaterRoundsTest {
    private static final int N = 4;

    @Test
    void a_round_opens_with_what_a_map_has_kept_for_it() {
        for (long seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int ahead = 1 + random.nextInt(9);
            LaterRounds later = new LaterRounds(N, ahead);
            for (int instance = 0; instance < 2; instance++) {
                compare(later, ahead, random, seed);
                later.clear();
            }
        }
    }

    private static void compare(LaterRounds later, int ahead, SplittableRandom random, long seed) {
        Map<List<Integer>, Object> map = new HashMap<>();
        for (int current = 0; current < 30; current++) {
            Inbox inbox = new Inbox(N);
            later.open(current, inbox);
            for (int from = 0; from < N; from++) {
                Pid sender = Pid.of(from);
                Object heard = inbox.mailbox().has(sender)
                        ? inbox.mailbox().from(sender)
                        : inbox.heard().contains(sender) ? NullMessage.SENT : null;
                assertThat(heard).as("seed %d", seed).isEqualTo(map.get(List.of(current, from)));
            }

            for (int left = random.nextInt(5); left > 0; left--) {
                int round = current + 1 + random.nextInt(ahead);
                int from = random.nextInt(N);
                Object payload = random.nextInt(4) == 0 ? NullMessage.SENT : random.nextLong();
                assertThat(later.keep(round, from, payload))
                        .as("seed %d", seed)
                        .isEqualTo(map.putIfAbsent(List.of(round, from), payload) == null);
            }
        }
    }
}
