package dev.earshot.runtime.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Pid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommonRandomNumbersTest {
    private static Faults.Sender sender(boolean aligned, double loss) {
        return Faults.seeded(3)
                .aligned(aligned)
                .loss(loss)
                .delay(Delay.uniform(Duration.ZERO, Duration.ofDays(1)))
                .from(Pid.of(0), 3);
    }

    private static long fate(Faults.Sender sender, int to, long instance, int round) {
        sender.align(to, 0, instance, round);
        return sender.fate(to, 0, 0);
    }

    private static List<Long> fates(Faults.Sender sender, boolean chatty) {
        List<Long> fates = new ArrayList<>();
        for (int instance = 0; instance < 5000; instance++) {
            if (chatty) {
                fate(sender, 1, instance, 0);
                fate(sender, 1, instance, 0);
                fate(sender, 2, instance, 1);
            }
            fates.add(fate(sender, 1, instance, 1));
        }
        return fates;
    }

    @Test
    void a_message_has_the_same_fate_whatever_else_is_sent() {
        assertThat(fates(sender(true, 0.2), true)).isEqualTo(fates(sender(true, 0.2), false));
        assertThat(fates(sender(false, 0.2), true)).isNotEqualTo(fates(sender(false, 0.2), false));
    }

    @Test
    void loss_has_its_rate_and_leaves_the_other_delays_as_they_are() {
        List<Long> arrived = fates(sender(true, 0.2), false).stream()
                .filter(fate -> fate != Faults.Sender.LOST)
                .toList();

        assertThat(arrived).hasSizeBetween(3900, 4100).allMatch(new HashSet<>(fates(sender(true, 0), false))::contains);
    }

    @Test
    void a_message_that_is_sent_again_has_a_new_fate_even_much_later() {
        Faults.Sender sender = sender(true, 0);
        Set<Long> all = new HashSet<>();
        for (int i = 0; i < 3; i++) {
            all.addAll(fates(sender, false));
        }

        assertThat(all).hasSize(15_000);
    }
}
