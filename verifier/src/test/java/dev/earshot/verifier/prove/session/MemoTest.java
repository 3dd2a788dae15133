package dev.earshot.verifier.prove.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MemoTest {
    private static final int MANY = 8;

    @Test
    void what_many_ask_at_once_is_found_out_once() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        CountDownLatch all = new CountDownLatch(MANY);
        Memo<Integer, Integer> squares = new Memo<>(number -> {
            asked.incrementAndGet();
            return number * number;
        });

        ExecutorService threads = Executors.newFixedThreadPool(MANY);
        List<Future<Integer>> answers = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            answers.add(threads.submit(() -> {
                all.countDown();
                all.await();
                return squares.of(7);
            }));
        }

        for (Future<Integer> answer : answers) {
            assertThat(answer.get()).isEqualTo(49);
        }
        assertThat(asked).hasValue(1);
        threads.shutdown();
    }

    /** Inside a map's own lock this would end in an exception or never. */
    @Test
    void an_answer_may_need_the_answers_to_other_questions() {
        List<Memo<Integer, Long>> self = new ArrayList<>();
        Memo<Integer, Long> fibonacci = new Memo<>(
                n -> n < 2 ? (long) n : self.get(0).of(n - 1) + self.get(0).of(n - 2));
        self.add(fibonacci);

        assertThat(fibonacci.of(80)).isEqualTo(23_416_728_348_467_685L);
    }
}
