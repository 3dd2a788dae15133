package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.earshot.runtime.wire.CatchUpMessage;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.HelloTrailer;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.LookupMessage;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts and replaced disks, at the worst moments, neither change a result nor lose it. */
class LostAndWrongResultsTest {
    private final ScriptedGroup group = new ScriptedGroup();

    private boolean has(ScriptedGroup.Mail mail, Class<? extends Frame.Part> kind) {
        return group.blueprint.wire().read(mail.frame(), (p, token) -> true).parts().stream()
                .anyMatch(kind::isInstance);
    }

    private List<InstanceState> read(int p, long instance) {
        List<InstanceState> states = new ArrayList<>();
        group.get(p).begin();
        group.get(p).read(0, instance, states::add);
        group.wake(p);
        return states;
    }

    private InstanceState readNow(int p, long instance) {
        List<InstanceState> states = read(p, instance);
        while (states.isEmpty()) {
            group.run(1);
        }
        return states.get(0);
    }

    private boolean allReady() {
        return LongStream.range(0, 3).allMatch(p -> group.get((int) p).status().isReady());
    }

    private void awaitAllReady() {
        for (int millis = 0; !allReady(); millis++) {
            assertThat(millis).isLessThan(60_000);
            group.run(1);
        }
    }

    private void replaceDisk(int p) {
        awaitAllReady();
        group.loseJournal(p);
        group.start(p);
        awaitAllReady();
    }

    @Test
    void the_answer_to_a_question_of_an_earlier_start_is_not_taken_for_another_instance() {
        group.start(0, 1, 2);
        group.crash(0);
        group.decide(5, 7);
        group.decide(6, 8);
        group.run(30_000);
        group.start(0);
        // the question about instance 5 is slow
        List<ScriptedGroup.Mail> slow = new ArrayList<>();
        group.lost = mail -> has(mail, LookupMessage.Question.class) && (mail.to() == 2 || slow.add(mail));
        read(0, 5);
        group.run(1);
        group.lost = mail -> true;
        group.start(0);
        List<InstanceState> read = read(0, 6);
        // it arrives once, just before the hello with which p1 adopts the new start
        group.lost = mail -> {
            if (mail.from() == 0 && mail.to() == 1 && !slow.isEmpty() && confirms(mail)) {
                group.deliver(slow.remove(0));
            }
            return false;
        };
        group.run(3000);

        assertThat(List.of(read, group.decide(6, 9)))
                .containsExactly(List.of(InstanceState.decided(8)), List.of(8, 8, 8));
    }

    private boolean confirms(ScriptedGroup.Mail mail) {
        return group.blueprint.wire().read(mail.frame(), (p, token) -> true).parts().stream()
                .anyMatch(it -> it instanceof HelloTrailer trailer
                        && trailer.confirmed().isPresent());
    }

    private void leaveP2WithOldResults() {
        group.start(0, 1, 2);
        LongStream.rangeClosed(1, 64).forEach(i -> group.decide(i, 7));
        group.run(3000);
        group.crash(2);
        group.run(3000);
        LongStream.rangeClosed(65, 128).forEach(i -> group.decide(i, 7));
        group.run(30_000);
        group.start(2);
        assertThat(readNow(0, 128)).isEqualTo(InstanceState.decided(7));
    }

    @Test
    void the_old_results_of_a_member_that_was_down_do_not_evict_the_latest_ones() {
        leaveP2WithOldResults();

        replaceDisk(0);
        replaceDisk(1);

        assertThat(LongStream.rangeClosed(65, 128)
                        .filter(i -> readNow(0, i).result() == null)
                        .count())
                .as("lost among the last 64")
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void old_instances_that_wait_for_an_absent_member_do_not_evict_the_latest_results(boolean restarts) {
        group.mostInstances = 200;
        group.start(0, 1, 2);
        for (int instance = 1; instance <= 100; instance++) {
            group.propose(0, 0, instance, 7);
            group.propose(1, 0, instance, 7);
        }
        group.run(20);
        LongStream.rangeClosed(101, 130).forEach(i -> group.decide(i, 7));
        group.run(20);
        if (restarts) {
            group.start(0, 1);
        }

        replaceDisk(2);
        group.run(30_000);

        assertThat(group.get(0).results()).hasSize(64).allMatch(it -> it.instance() > 66);
    }

    @Test
    void old_results_that_come_late_fill_only_the_room_that_is_left() {
        group.start(0, 1, 2);
        group.crash(1);
        group.run(3000);
        LongStream.rangeClosed(1, 64).forEach(i -> group.decide(i, 7));
        group.run(30_000);
        group.start(1);
        group.crash(2);
        group.run(3000);
        LongStream.rangeClosed(65, 120).forEach(i -> group.decide(i, 7));
        group.run(30_000);
        group.start(2);
        awaitAllReady();
        group.loseJournal(0);
        group.lost = mail -> mail.from() == 2 && has(mail, CatchUpMessage.class);
        group.start(0);
        group.run(8000);
        group.lost = mail -> false;
        awaitAllReady();

        assertThat(group.get(0).results()).hasSize(64).allMatch(it -> it.instance() > 56);
    }

    @Test
    void results_are_learned_while_a_cut_link_keeps_an_old_instance_open() {
        group.start(0, 1, 2);
        LongStream.rangeClosed(1, 20).forEach(i -> group.decide(i, 7));
        group.run(3000);
        group.lost = mail -> mail.from() + mail.to() == 3;
        group.crash(0);
        group.propose(1, 0, 21, 7);
        group.run(5000);
        group.loseJournal(0);
        group.lost = mail -> mail.from() + mail.to() == 3 || (mail.from() == 0 && has(mail, CatchUpMessage.class));
        group.start(0);
        group.run(500);
        group.lost = mail -> mail.from() + mail.to() == 3;
        group.run(45_000);

        assertThat(group.get(0).results()).hasSize(20);
        assertThat(group.get(0).status().isLearning()).isTrue();
    }

    @Test
    void a_peer_that_answers_late_evicts_no_higher_result_with_its_old_ones() {
        leaveP2WithOldResults();
        group.loseJournal(0);
        group.lost = mail -> mail.from() == 2 && has(mail, CatchUpMessage.class);
        group.start(0);
        group.run(8000);
        group.lost = mail -> false;
        awaitAllReady();

        assertThat(group.get(0).results()).hasSize(64).allMatch(it -> it.instance() > 64);
    }

    @Test
    void a_barred_instance_that_the_peers_decide_after_fifteen_seconds_is_learned() {
        group.start(0, 1, 2);
        group.lost = mail -> mail.from() + mail.to() == 3;
        group.crash(0);
        group.propose(1, 0, 1, 7);
        group.propose(2, 0, 1, 7);
        group.run(100);
        group.loseJournal(0);
        group.start(0);
        group.run(15_000);
        group.lost = mail -> false;
        group.run(30_000);

        assertThat(group.decide(1, 9)).containsExactly(7, 7, 7);
    }

    @Test
    void a_reported_decision_survives_replacements_while_one_link_is_cut() {
        group.start(0, 1, 2);
        group.lost = mail -> mail.from() + mail.to() == 3;
        group.run(10_000);
        // p0 stops right after it has reported the decision
        group.outcomes = (reply, p) -> group.lost = mail -> mail.from() + mail.to() == 3 || mail.from() == 0;
        var reported = group.propose(0, 0, 1, 7);
        group.propose(1, 0, 1, 7);
        group.propose(2, 0, 1, 7);
        while (reported.isEmpty()) {
            group.run(1);
        }
        group.outcomes = (reply, p) -> {};
        assertThat(allReady()).isTrue();
        group.loseJournal(0);
        group.lost = mail -> mail.from() + mail.to() == 3;
        group.start(0);
        group.run(45_000);
        assertThat(group.get(0).status().isLearning()).isTrue();
        group.lost = mail -> false;
        replaceDisk(1);

        assertThat(readNow(0, 1)).isEqualTo(InstanceState.decided(7));
    }

    @ParameterizedTest
    @CsvSource({"200, false", "200, true", "5, false", "5, true"})
    void a_decision_made_while_learning_outlasts_the_learned_results(long recent, boolean restarts) {
        group.start(0, 1, 2);
        LongStream.rangeClosed(101, 170).forEach(i -> group.decide(i, 7));
        group.loseJournal(2);
        group.lost = mail -> has(mail, CatchUpMessage.class);
        group.start(2);
        group.crash(1);
        assertThat(group.decide(recent, 8)).containsExactly(8, 8);
        group.run(30_000);
        group.lost = mail -> false;
        group.start(1);
        awaitAllReady();
        if (restarts) {
            group.start(2);
        }
        LongStream.rangeClosed(201, 230).forEach(i -> group.decide(i, 7));

        replaceDisk(0);

        assertThat(readNow(0, recent)).isEqualTo(InstanceState.decided(8));
    }

    @Test
    void old_results_that_are_read_evict_no_newer_one() {
        group.start(0, 1, 2);
        group.crash(2);
        group.run(3000);
        LongStream.rangeClosed(1, 60).forEach(i -> group.decide(i, 7));
        group.run(30_000);
        group.start(2);
        group.decide(61, 8);
        group.run(1000);

        LongStream.rangeClosed(1, 60).forEach(i -> readNow(2, i));
        LongStream.rangeClosed(62, 90).forEach(i -> group.decide(i, 7));
        group.start(2);
        group.run(1000);

        assertThat(group.get(2).results()).hasSize(64).allMatch(it -> it.instance() > 26);
    }

    private void decideAll(long first, long last, int... members) {
        for (long i = first; i <= last; i++) {
            for (int p : members) {
                group.propose(p, 0, i, 7);
            }
            if (i % 256 == 0) {
                group.run(20);
            }
        }
        group.run(30_000);
    }

    @Tag("medium")
    @Test
    void with_the_default_sizes_the_latest_results_survive_too() {
        group.results = 2 * 16_384; // the two groups share them
        group.mostInstances = 4096;
        group.start(0, 1, 2);
        decideAll(1, 16_384, 0, 1, 2);
        group.crash(2);
        group.run(3000);
        decideAll(16_385, 32_768, 0, 1);
        group.start(2);
        assertThat(group.get(0).results().size()).isEqualTo(16_384);

        replaceDisk(0);
        replaceDisk(1);

        assertThat(LongStream.rangeClosed(16_385, 32_768)
                        .filter(i -> readNow(0, i).result() == null)
                        .count())
                .isZero();
    }

    @Tag("medium")
    @Test
    void a_restart_while_learning_scattered_results_skips_none() {
        group.results = 2 * 16_384;
        group.mostInstances = 4096;
        group.start(0, 1, 2);
        group.crash(1);
        group.decide(1, 7);
        group.run(30_000);
        group.start(1);
        for (long i = 1; i <= 4200; i++) {
            for (int p = 0; p < 3; p++) {
                group.propose(p, 0, 10 + 2 * i, 7);
            }
            group.run(i % 256 == 0 ? 20 : 0);
        }
        group.run(3000);
        group.loseJournal(0);
        // p2 is out of reach from the admission until the restart
        group.lost = mail -> mail.from() == 2 && group.get(0).status().admitted();
        group.start(0);
        group.run(3000);
        group.lost = mail -> false;
        group.start(0);

        replaceDisk(2);

        assertThat(readNow(0, 1)).isEqualTo(InstanceState.decided(7));
    }

    /** Unlike time, this measure of work does not depend on the machine. */
    private static long bytesAllocatedBy(Runnable work) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Tag("medium")
    @Test
    void learning_results_costs_less_than_deciding_them_did() {
        group.results = 2 * 32_768;
        group.mostInstances = 4096;
        group.start(0, 1, 2);

        long deciding = bytesAllocatedBy(() -> decideAll(1, 32_768, 0, 1, 2));
        long learning = bytesAllocatedBy(() -> replaceDisk(2));

        assertThat(group.get(2).results().size()).isEqualTo(32_768);
        assertThat(learning).isLessThan(deciding);
    }
}
