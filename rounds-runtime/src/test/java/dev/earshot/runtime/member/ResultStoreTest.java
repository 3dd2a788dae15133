package dev.earshot.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ResultStoreTest {
    private final ResultStore store = new ResultStore(5);

    private void decide(long... numbers) {
        LongStream.of(numbers).forEach(it -> store.put(it, "v" + it));
    }

    private void fetch(long... numbers) {
        LongStream.of(numbers).forEach(it -> store.putFetched(it, "v" + it));
    }

    private List<Long> oldestFirst() {
        return store.recent().stream().map(ResultStore.Stored::number).toList();
    }

    @Test
    void a_fetched_result_is_as_old_as_the_next_lower_one() {
        decide(1, 2, 9);

        fetch(4, 3, 10);

        assertThat(oldestFirst()).containsExactly(2L, 3L, 4L, 9L, 10L);
    }

    @Test
    void results_of_barred_instances_go_first_whatever_their_numbers() {
        store.bar(it -> it >= 100);
        decide(7, 3);

        fetch(103, 102, 101, 100);

        assertThat(oldestFirst()).containsExactly(101L, 102L, 103L, 7L, 3L);
    }

    @Test
    void results_that_were_read_in_the_order_of_their_arrival_are_dated_by_the_bar() {
        LongStream.of(9, 1, 2, 3, 4, 5).forEach(it -> store.add(it, "v" + it, 0, store.nextDate()));

        store.bar(it -> it < 9);
        store.evict();

        assertThat(oldestFirst()).containsExactly(2L, 3L, 4L, 5L, 9L);
        assertThat(store.between(5, 9)).extracting(ResultStore.Stored::value).containsExactly("v5", "v9");
    }

    @Test
    void a_low_number_that_ended_late_does_not_let_fetched_results_evict_recent_ones() {
        decide(100, 101, 102, 103, 1);

        fetch(2, 3, 4, 5, 6);

        assertThat(oldestFirst()).containsExactly(100L, 101L, 102L, 103L, 1L);
    }

    @Test
    void a_range_may_reach_the_extreme_numbers() {
        decide(Long.MAX_VALUE, 0, Long.MIN_VALUE);

        assertThat(store.between(Long.MIN_VALUE, Long.MAX_VALUE))
                .extracting(ResultStore.Stored::number)
                .containsExactly(Long.MIN_VALUE, 0L, Long.MAX_VALUE);
    }
}
