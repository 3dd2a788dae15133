package dev.earshot.verifier.explore.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.verifier.explore.state.Refinement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every order of the distinct messages is given, or none. */
class MailboxContentOrdersTest {
    private static List<String> orders(int... mailbox) {
        List<String> orders = new ArrayList<>();
        MailboxContentOrders.each(
                mailbox, order -> orders.add(Arrays.toString(order).replaceAll("\\D", "")));
        return orders;
    }

    @Test
    void each_order_holds_each_message_as_often_as_it_came() {
        assertThat(orders(7, 0, 3, 7, 5))
                .containsExactlyInAnyOrder("35770", "37750", "53770", "57730", "77350", "77530");
        assertThat(orders(0, 0)).containsExactly("00");
    }

    @Test
    void too_many_orders_are_refused_and_not_sampled() {
        assertThat(orders(1, 2, 3, 4, 5, 6, 6)).hasSize(720).doesNotHaveDuplicates();
        assertThatThrownBy(() -> orders(1, 2, 3, 4, 5, 6, 7))
                .isInstanceOfSatisfying(
                        Refinement.class, need -> assertThat(need.what()).isEqualTo(Refinement.What.SENDERS));
    }
}
