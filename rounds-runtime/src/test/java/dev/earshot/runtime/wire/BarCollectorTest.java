package dev.earshot.runtime.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.instances.GroupHistories;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BarCollectorTest {
    private static final long INCARNATION = 11;

    private final InstanceBar bar = new InstanceBar();
    private final BarCollector collector = new BarCollector(INCARNATION, bar);

    private static BarMessage.Page page(long incarnation, int group, int next, long instance) {
        InstanceBar heard = new InstanceBar();
        heard.add(group, InstanceSet.exact(instance, instance));
        return new BarMessage.Page(incarnation, group, next, heard);
    }

    @Test
    void a_page_for_another_incarnation_or_out_of_turn_is_ignored() {
        collector.demand(1, InstanceSet.upTo(9));

        collector.receive(1, page(13, 0, 0, 3));
        collector.receive(1, page(INCARNATION, 1, 0, 5));
        collector.receive(2, page(INCARNATION, 0, 0, 7));

        assertThat(collector.isComplete()).isFalse();
        assertThat(bar.numbers()).hasToString("none");
    }

    @Test
    void what_a_peer_has_heard_of_since_its_demand_is_not_barred() {
        collector.demand(1, InstanceSet.upTo(9));

        collector.receive(1, page(INCARNATION, 0, 1, 3));
        collector.receive(1, page(INCARNATION, 1, 0, 10));

        assertThat(collector.isComplete()).isTrue();
        assertThat(bar.numbers()).hasToString("3");
    }

    @Test
    void the_demand_of_a_peer_that_is_replaced_amid_its_pages_is_barred_whole() {
        collector.demand(1, InstanceSet.upTo(9));
        collector.receive(1, page(INCARNATION, 0, 1, 3));

        collector.demand(1, InstanceSet.exact());
        collector.receive(1, page(INCARNATION, 0, 0, 30));

        assertThat(collector.isComplete()).isTrue();
        assertThat(bar.of(7)).hasToString("up to 9");
    }

    @Test
    void pages_cover_all_groups_and_the_bar_of_a_group_has_a_bounded_size() {
        var histories = new GroupHistories(PidSet.empty(), 1, null, group -> null, 64, history -> null);
        int[] counts = {4000, 4000, 4000, 20_000, 1};
        for (int group = 0; group < counts.length; group++) {
            for (long i = 1; i <= counts[group]; i++) {
                histories.started(group, 2 * i, 2 * i);
            }
        }
        collector.demand(1, histories.heard());
        List<BarMessage> requests = new ArrayList<>();

        while (!collector.isComplete()) {
            collector.request(false, (request, to) -> requests.add(request));
            var last = (BarMessage.Request) requests.get(requests.size() - 1);
            collector.receive(1, histories.page(INCARNATION, last.firstGroup()));
        }

        assertThat(requests).hasSizeBetween(3, 4);
        assertThat(bar.of(2).runs()).isEqualTo(4000);
        assertThat(bar.of(3).runs()).isBetween(4097, InstanceBar.MOST_RUNS);
        for (int group = 0; group < counts.length; group++) {
            InstanceSet barred = bar.of(group);
            for (long i = 1; i <= counts[group]; i++) {
                assertThat(barred.contains(2 * i, 2 * i)).isTrue();
            }
        }
    }
}
