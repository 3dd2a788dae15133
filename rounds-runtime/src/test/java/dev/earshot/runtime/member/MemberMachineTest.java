package dev.earshot.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.faults.Clocks;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members in virtual time: one thread, batches in a queue, ticks when nothing else happens. */
class MemberMachineTest {
    private static final Protocol<ToyLastVoting<Integer>> PROTOCOL = Protocol.of(() -> new ToyLastVoting<Integer>());
    private static final RoundPolicy POLICY = RoundPolicy.timeout(Duration.ofMillis(10));
    private static final long SECOND = 1_000_000_000L;

    private record Sent(int from, int to, Batch batch) {}

    private final Faults faults = Faults.seeded(3);
    private final Deque<Sent> mail = new ArrayDeque<>();
    private final List<MemberMachine<ToyLastVoting<Integer>>> members = new ArrayList<>();
    private long now;
    private int mostLive = 1000;

    private MemberMachine.Builder<ToyLastVoting<Integer>> builder(
            int n, int p, RoundPolicy policy, Transport transport) {
        return MemberMachine.builder(ProcessContext.of(PROTOCOL, n, Pid.of(p), policy), transport)
                .faults(faults.from(Pid.of(p), n))
                .seed(0)
                .noticesAfter(1_000_000)
                .overseen();
    }

    private void group(int n, RoundPolicy policy) {
        for (int p = 0; p < n; p++) {
            int self = p;
            members.add(builder(n, p, policy, (to, batch) -> mail.add(new Sent(self, to, batch)))
                    .limits(mostLive, 64)
                    .build());
        }
    }

    /** What the processes tell of one instance. */
    private static class Told implements Instance<ToyLastVoting<Integer>> {
        final Object[] outputs;
        final Object[] learned;
        final boolean[] absent;
        int tellings;
        Recorder<ToyLastVoting<Integer>> recorder;

        Told(int n) {
            outputs = new Object[n];
            learned = new Object[n];
            absent = new boolean[n];
        }

        @Override
        public void output(int process, int round, Object value) {
            outputs[process] = value;
            tellings++;
        }

        @Override
        public void learned(int process, int from, Object value) {
            learned[process] = value;
            tellings++;
        }

        @Override
        public void failed(int process, ProcessFailure failure) {
            throw failure;
        }

        @Override
        public void failedLater(int process, ProcessFailure failure) {
            throw failure;
        }

        @Override
        public void absent(int process) {
            absent[process] = true;
            tellings++;
        }

        @Override
        public RunObserver<? super ToyLastVoting<Integer>> observer() {
            return recorder;
        }
    }

    private Told start(long number) {
        Told told = new Told(members.size());
        for (int p = 0; p < members.size(); p++) {
            members.get(p).start(number, p, told, now);
        }
        return told;
    }

    private void flushAll() {
        members.forEach(MemberMachine::flush);
    }

    /** Delivers everything, flushing after each batch, without letting time pass. */
    private void deliver() {
        flushAll();
        while (!mail.isEmpty()) {
            Sent sent = mail.poll();
            members.get(sent.to()).receive(sent.from(), sent.batch(), now);
            flushAll();
        }
    }

    /** Delivers and ticks until this time. */
    private void runUntil(long end) {
        deliver();
        while (next() <= end) {
            now = Math.max(now, next());
            members.forEach(member -> member.tick(now));
            deliver();
        }
        now = end;
    }

    @Test
    void a_computing_process_keeps_its_rate_if_its_ticks_come_late() {
        faults.clocks(Clocks.exact(3).withComputing(0, Duration.ofMillis(4)));
        group(3, RoundPolicy.timeout(Duration.ofSeconds(10)));
        for (int number = 1; number <= 50; number++) {
            start(number);
        }
        deliver();
        MemberMachine<?> coordinator = members.get(0);
        assertThat(coordinator.held()).isEqualTo(100);

        for (long time = 0; time <= 200_000_000; time += 10_000_000) {
            while (coordinator.nextTick() <= time) {
                coordinator.tick(time);
            }
        }

        assertThat(coordinator.held()).isEqualTo(50);
    }

    private long next() {
        return members.stream().mapToLong(MemberMachine::nextTick).min().orElse(Long.MAX_VALUE);
    }

    @Test
    void an_instance_decides_everywhere_and_is_forgotten_once_all_have_been_told() {
        group(3, POLICY);
        Told told = start(1);

        runUntil(SECOND);

        assertThat(told.outputs).containsOnly(told.outputs[0]).doesNotContainNull();
        assertThat(told.tellings).isEqualTo(3);
        assertThat(members).allSatisfy(member -> assertThat(member.live()).isZero());
        assertThat(next()).isEqualTo(Long.MAX_VALUE);
    }

    private MemberMachine.Builder<ToyLastVoting<Integer>> builder(int p) {
        return MemberMachine.builder(
                ProcessContext.of(PROTOCOL, 3, Pid.of(p), POLICY), (to, batch) -> mail.add(new Sent(p, to, batch)));
    }

    @Test
    void instances_start_in_any_order_unless_the_driver_oversees_the_group() {
        members.addAll(List.of(builder(0).build(), builder(1).overseen().build()));

        members.forEach(member -> member.start(5, 0, new Told(3), now));

        assertThat(members).extracting(member -> member.hasUsed(4)).containsExactly(false, true);
    }

    @Test
    void a_member_says_that_it_has_left_the_instances_that_it_bars() {
        members.addAll(List.of(builder(0).build(), builder(1).build()));
        members.get(1).start(5, 1, new Told(3), now);
        deliver();

        members.get(0).bar(4, 6);
        deliver();

        assertThat(members.get(1).isDeserted(5)).isTrue();
        assertThat(members.get(0).hasUsed(3)).isFalse();
    }

    @Test
    void a_result_outlasts_the_archive_until_it_is_over_if_the_driver_wishes() {
        members.add(builder(0).limits(10, 1).overseen().retainUntilOver().build());
        members.add(builder(1).limits(10, 1).overseen().build());
        members.add(builder(2).build());
        members.get(2).crash();
        for (int number = 1; number <= 2; number++) {
            start(number);
            runUntil(number * SECOND);
        }

        assertThat(members.get(0).result(1)).isNotNull();
        assertThat(members.get(1).result(1)).isNull();
        members.get(0).over(1);
        assertThat(members.get(0).result(1)).isNull();
    }

    @Test
    void nothing_leaves_during_a_sync() {
        MemberMachine<ToyLastVoting<Integer>> member =
                builder(1).syncTime(() -> 7).build();
        member.start(1, 1, new Told(3), 100);

        member.flush();
        member.tick(106);
        assertThat(mail).isEmpty();
        assertThat(member.nextTick()).isEqualTo(107);

        member.tick(107);
        assertThat(mail).hasSize(1);
    }

    @Test
    void a_member_refuses_a_pause_without_faults_and_suspects_only_its_peers() {
        MemberMachine<ToyLastVoting<Integer>> member = builder(1).build();

        assertThatThrownBy(() -> member.pause(1, now))
                .hasMessage("a pause is a simulated fault; build the machine with faults");
        for (int p : new int[] {1, 3}) {
            assertThatThrownBy(() -> member.suspect(PidSet.of(Pid.of(p)), now))
                    .hasMessage("p1 cannot suspect " + PidSet.of(Pid.of(p)) + "; it suspects only others of p0..p2");
        }
    }

    @Test
    void a_crash_ends_every_instance_once_and_the_lowest_first() {
        group(3, POLICY);
        List<Long> numbers = LongStream.rangeClosed(1, 500).boxed().toList();
        List<Long> ended = new ArrayList<>();
        for (long number : numbers) {
            Told told = new Told(3) {
                @Override
                public void absent(int process) {
                    ended.add(number);
                }
            };
            members.get(0).start(number, 0, told, now);
        }

        members.get(0).crash();

        assertThat(ended).isEqualTo(numbers);
        assertThat(members.get(0).live()).isZero();
    }

    @Test
    void an_instance_that_has_ended_is_not_found_behind_the_one_that_started_before_it() {
        group(3, POLICY);
        MemberMachine<?> member = members.get(0);
        start(1);
        start(2);

        member.abandon(2);
        assertThat(LongStream.of(1, 2).filter(it -> member.machine(it).isPresent()))
                .containsExactly(1L);

        start(3);
        assertThat(LongStream.of(1, 2, 3).filter(it -> member.machine(it).isPresent()))
                .containsExactly(1L, 3L);
    }

    @Test
    void messages_of_many_instances_to_one_process_go_together() {
        group(3, POLICY);
        for (long number = 1; number <= 50; number++) {
            start(number);
        }

        flushAll();

        assertThat(mail).hasSize(2).allSatisfy(sent -> {
            assertThat(sent.to()).isZero();
            assertThat(sent.batch().size()).isEqualTo(50);
        });
    }

    @Test
    void a_message_that_comes_before_its_instance_starts_here_is_kept_for_it() {
        group(3, POLICY);
        Told told = new Told(3);
        members.get(1).start(1, 1, told, now);
        members.get(2).start(1, 2, told, now);
        deliver();

        members.get(0).start(1, 0, told, now);
        deliver();

        assertThat(told.outputs).doesNotContainNull();
    }

    @Test
    void what_comes_early_for_many_instances_is_counted_and_each_gets_its_own_and_what_never_starts_is_dropped() {
        group(3, POLICY);
        List<Told> all = new ArrayList<>();
        for (long number = 1; number <= 200; number++) {
            Told told = new Told(3);
            members.get(1).start(number, 1, told, now);
            members.get(2).start(number, 2, told, now);
            all.add(told);
        }
        deliver();
        assertThat(members.get(0).held()).isEqualTo(400);

        for (long number = 2; number <= 200; number++) {
            members.get(0).start(number, 0, all.get((int) number - 1), now);
        }
        assertThat(members.get(0).held()).isZero();
        deliver();

        assertThat(all.subList(1, 200))
                .allSatisfy(told -> assertThat(told.outputs).doesNotContainNull());
        assertThat(members.get(0).unclaimed()).isPositive();
    }

    @Test
    void what_is_delayed_or_comes_in_a_pause_is_held() {
        group(3, POLICY);
        members.get(0).pause(SECOND, now);
        start(1);
        deliver();

        assertThat(members.get(0).held()).isEqualTo(2);
        runUntil(2 * SECOND);
        assertThat(members.get(0).held()).isZero();
    }

    @Tag("medium")
    @Test
    void messages_that_are_lost_repeated_and_delayed_change_nothing_but_when_it_decides() {
        faults.loss(0.3).repetition(0.3).delay(Delay.uniform(Duration.ZERO, Duration.ofMillis(12)));
        group(5, POLICY);
        List<Told> all = new ArrayList<>();
        // no more than the archive holds, from which a latecomer is told
        for (long number = 1; number <= 64; number++) {
            Told told = new Told(5);
            told.recorder = new Recorder<>(PROTOCOL, List.of(0, 1, 2, 3, 4));
            for (int p = 0; p < 5; p++) {
                members.get(p).start(number, p, told, now);
            }
            all.add(told);
        }

        runUntil(20 * SECOND);

        assertThat(all).allSatisfy(told -> {
            assertThat(told.tellings).isEqualTo(5);
            assertThat(Arrays.stream(told.outputs)
                            .filter(value -> value != null)
                            .distinct())
                    .hasSize(1);
            Conformance.check(PROTOCOL, told.recorder.record(), "virtual time");
        });
        assertThat(members).allSatisfy(member -> assertThat(member.live()).isZero());
    }

    @Test
    void a_crashed_process_hears_nothing_and_says_nothing_and_the_others_leave_after_their_linger() {
        group(3, POLICY);
        Told told = start(1);
        members.get(2).crash();

        runUntil(SECOND);

        assertThat(told.absent).containsExactly(false, false, true);
        assertThat(told.outputs[0]).isEqualTo(told.outputs[1]).isNotNull();
        assertThat(members).allSatisfy(member -> assertThat(member.live()).isZero());
    }

    @Test
    void a_process_that_comes_back_takes_part_in_later_instances_only() {
        group(3, POLICY);
        Told old = start(1);
        members.get(1).crash();
        members.get(1).restart(1);

        runUntil(SECOND);
        Told later = start(2);
        runUntil(2 * SECOND);

        assertThat(old.outputs[1]).isNull();
        assertThat(old.outputs[0]).isNotNull();
        assertThat(later.outputs).doesNotContainNull();
        assertThat(members.get(1).unclaimed()).isPositive();
    }

    @Test
    void who_comes_too_late_is_told_the_result() {
        group(3, POLICY.withLinger(0));
        faults.isolate(3, Pid.of(2));
        Told told = start(1);
        runUntil(SECOND);
        assertThat(members.get(0).live()).isZero();
        assertThat(told.outputs[2]).isNull();

        faults.heal();
        runUntil(2 * SECOND);

        assertThat(told.learned[2]).isEqualTo(told.outputs[0]);
        assertThat(members.get(2).live()).isZero();
    }

    @Test
    void when_there_are_too_many_those_that_linger_leave_and_their_results_are_still_told() {
        mostLive = 4;
        group(3, POLICY);
        faults.isolate(3, Pid.of(2));
        List<Told> all = new ArrayList<>();
        for (long number = 1; number <= 20; number++) {
            all.add(start(number));
            deliver();
        }
        assertThat(members.get(0).live()).isEqualTo(4);

        faults.heal();
        runUntil(5 * SECOND);

        assertThat(all)
                .allSatisfy(told -> assertThat(told.outputs[2] == null ? told.learned[2] : told.outputs[2])
                        .isEqualTo(told.outputs[0]));
    }

    @Test
    void an_instance_that_was_taken_away_is_told_as_absent() {
        group(3, POLICY);
        Told told = start(1);

        members.forEach(member -> member.abandon(1));
        runUntil(SECOND);

        assertThat(told.absent).containsOnly(true);
        assertThat(told.tellings).isEqualTo(3);
    }

    @Test
    void an_instance_that_is_taken_away_before_it_starts_here_never_does() {
        group(3, POLICY);
        members.get(0).pause(SECOND / 2, now);
        Told paused = start(1);
        members.forEach(member -> member.abandon(1));
        runUntil(SECOND);

        assertThat(paused.absent).containsOnly(true);
        assertThat(paused.tellings).isEqualTo(3);
        assertThat(members).allSatisfy(member -> assertThat(member.live()).isZero());
        assertThat(members.get(0).posted()).isZero();
    }

    @Test
    void members_that_are_told_that_an_instance_is_over_leave_it_without_a_word() {
        group(3, POLICY);
        Told told = start(1);
        deliver();
        assertThat(told.outputs).doesNotContainNull();
        long sent = members.stream().mapToLong(MemberMachine::posted).sum();

        members.forEach(member -> member.over(1));
        runUntil(SECOND);

        assertThat(members).allSatisfy(member -> assertThat(member.live()).isZero());
        assertThat(members.stream().mapToLong(MemberMachine::posted).sum()).isEqualTo(sent);
    }

    /** What happened, in order. */
    private final List<String> log = new ArrayList<>();

    private final class Logged implements Journal<ToyLastVoting<Integer>> {
        boolean broken;

        @Override
        public void state(long instance, int round, ToyLastVoting<Integer> process) {
            log.add("state of p" + process.id().index() + " in round " + round);
        }

        @Override
        public void result(long instance, int round, Object value) {}

        @Override
        public void ended(long instance) {
            log.add("ended");
        }

        @Override
        public void keep() {
            if (broken) {
                throw new IllegalStateException("the disk is full (thrown by a test)");
            }
            log.add("kept");
        }
    }

    /** One of a group of one, or of three, with this journal. */
    private MemberMachine<ToyLastVoting<Integer>> kept(int n, Journal<ToyLastVoting<Integer>> journal) {
        return builder(n, 0, POLICY, (to, batch) -> log.add("sent to p" + to))
                .limits(10, 10)
                .journal(journal)
                .build();
    }

    private final class Learning extends Told {
        Learning() {
            super(3);
        }

        @Override
        public void output(int process, int round, Object value) {
            super.output(process, round, value);
            log.add("told " + value);
        }
    }

    @Test
    void state_is_kept_before_anybody_learns_what_rests_on_it() {
        MemberMachine<ToyLastVoting<Integer>> alone = kept(1, new Logged());

        alone.start(1, 7, new Learning(), now);
        assertThat(log).last().isEqualTo("ended");
        assertThat(alone.gathered()).isEqualTo(1);
        alone.flush();

        assertThat(log)
                .containsExactly(
                        "state of p0 in round 0",
                        "state of p0 in round 1",
                        "state of p0 in round 2",
                        "state of p0 in round 3",
                        "state of p0 in round 4",
                        "ended",
                        "kept",
                        "told 7");
    }

    @Test
    void what_cannot_be_kept_is_neither_told_nor_sent() {
        Logged journal = new Logged();
        journal.broken = true;
        Told told = new Learning();
        MemberMachine<ToyLastVoting<Integer>> alone = kept(1, journal);
        MemberMachine<ToyLastVoting<Integer>> coordinator = kept(3, journal);
        alone.start(1, 7, told, now);
        coordinator.start(1, 7, new Learning(), now);
        Batch batch = new Batch(1);
        batch.add(Batch.ROUND, 1, 0, new ToyLastVoting.Stamped<>(7, 0));
        coordinator.receive(1, batch, now);
        assertThat(coordinator.gathered()).isPositive();

        for (MemberMachine<?> member : List.of(alone, coordinator)) {
            assertThatThrownBy(member::flush).hasMessage("the disk is full (thrown by a test)");
            member.crash();
        }

        assertThat(told.absent[0]).isTrue();
        assertThat(told.tellings).isEqualTo(1);
        assertThat(log).noneMatch(it -> it.startsWith("told") || it.startsWith("sent") || it.equals("kept"));
    }

    @Test
    void a_process_joins_what_others_have_begun_with_an_input_of_its_own_as_soon_as_it_hears_of_it() {
        Told told = new Told(3);
        for (int p = 0; p < 3; p++) {
            int self = p;
            members.add(builder(3, p, POLICY, (to, batch) -> mail.add(new Sent(self, to, batch)))
                    .limits(10, 10)
                    .joining((member, instance, time) -> member.start(instance, 10 + self, told, time))
                    .build());
        }

        members.get(1).start(5, 1, told, now);
        runUntil(SECOND);

        assertThat(told.outputs).doesNotContainNull().containsOnly(told.outputs[0]);
        assertThat(members).allSatisfy(member -> assertThat(member.live()).isZero());
    }
}
