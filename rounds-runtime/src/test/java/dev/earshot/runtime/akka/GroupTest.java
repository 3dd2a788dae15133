package dev.earshot.runtime.akka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.core.Thrower;
import dev.earshot.runtime.faults.Clocks;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyBenOr;
import dev.earshot.specs.toy.ToyCounting;
import dev.earshot.specs.toy.ToyFloodMin;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.specs.toy.ToyUniformVoting;
import dev.earshot.specs.toy.Waiting;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class GroupTest {
    /** Grows until rounds fit. Under a low cap, all rounds of a slow machine would time out for ever. */
    private static final RoundPolicy QUICK =
            RoundPolicy.of(TimeoutPolicy.linear(Duration.ofMillis(3), Duration.ofMillis(1), Duration.ofMinutes(1)));

    private static final RoundPolicy LONG = RoundPolicy.timeout(Duration.ofMinutes(1));
    private static final Protocol<ToyLastVoting<Integer>> LAST_VOTING = Protocol.of(() -> new ToyLastVoting<Integer>());

    private static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(5, TimeUnit.MINUTES);
        } catch (Exception e) {
            throw new AssertionError("no result: " + e, e);
        }
    }

    @Test
    void rounds_stop_waiting_for_a_process_that_is_down_and_wait_for_it_once_it_is_back() {
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(LONG).recorded().start()) {
            group.crash(Pid.of(0));
            Decisions<Integer> without = await(group.propose(List.of(0, 1, 2)));
            group.restart(Pid.of(0));
            while (group.suspected(1).join().or(group.suspected(2).join()).contains(0)) {
                // until its first heartbeat has arrived
                Thread.onSpinWait();
            }
            Decisions<Integer> with = await(group.propose(List.of(0, 1, 2)));

            assertThat(without.record().orElseThrow().processes().get(1).rounds())
                    .hasSizeGreaterThanOrEqualTo(8);
            assertThat(with.outcomes())
                    .allSatisfy(outcome -> assertThat(outcome.value()).isPresent());
            assertThat(with.record()
                            .orElseThrow()
                            .processes()
                            .get(1)
                            .rounds()
                            .get(1)
                            .heardOf())
                    .contains(Pid.of(0));
        }
    }

    @Test
    void journals_and_a_negative_silence_are_refused() {
        GroupBuilder<Integer, Integer> builder =
                Group.of(3, LAST_VOTING).faults(Faults.seeded(0).journals(Delay.of(Duration.ofMillis(1))));

        assertThatThrownBy(builder::start)
                .hasMessage(
                        "a group in one JVM has no journals; simulate crash-recovery with Simulation, or deploy members");
        assertThatThrownBy(() -> builder.suspectAfter(Duration.ofSeconds(-1)))
                .hasMessage("suspectAfter = -1s; expected zero or longer");
    }

    @Test
    void a_group_decides_one_of_its_inputs_and_all_agree() {
        try (Group<String, String> group =
                Group.of(3, () -> new ToyLastVoting<String>()).policy(LONG).start()) {
            Decisions<String> decisions = await(group.propose(List.of("a", "b", "c")));

            assertThat(decisions.value()).isIn("a", "b", "c");
            assertThat(decisions.outcomes()).allSatisfy(outcome -> {
                assertThat(outcome.value()).contains(decisions.value());
                assertThat(outcome.round()).isEqualTo(3);
            });
            assertThat(decisions.toString())
                    .matches("instance 1 \\[p0: . in round 3, p1: . in round 3, p2: . in round 3]");
        }
    }

    /** What the stage was completed with; from JDK 19 on, join() wraps that. */
    private static Throwable thrownBy(CompletionStage<?> stage) {
        return await(stage.handle((value, thrown) -> thrown));
    }

    @Test
    void one_process_alone_is_a_group() {
        try (Group<Integer, Integer> group = Group.of(1, LAST_VOTING).start()) {
            assertThat(await(group.propose(List.of(7))).value()).isEqualTo(7);
        }
    }

    @Test
    void many_instances_share_the_processes_and_leave_nothing_behind() {
        try (Group<Integer, Integer> group = Group.of(3, LAST_VOTING)
                .policy(RoundPolicy.of(TimeoutPolicy.backoff(Duration.ofMillis(50), 1.5, Duration.ofMinutes(1))))
                .start()) {
            List<CompletionStage<Decisions<Integer>>> stages = new ArrayList<>();
            for (int i = 0; i < 5_000; i++) {
                stages.add(group.propose(List.of(i, i + 1, i + 2)));
            }

            for (int i = 0; i < stages.size(); i++) {
                assertThat(await(stages.get(i)).value()).isBetween(i, i + 2);
            }
            assertThat(group.inFlight()).isZero();
            awaitNothingLive(group);
        }
    }

    /** What is left ends by itself, without further proposals. */
    private static void awaitNothingLive(Group<?, ?> group) {
        while (await(group.status()).stream().anyMatch(process -> process.live() > 0)) {
            Thread.onSpinWait();
        }
    }

    @Test
    void with_a_fifth_of_the_messages_lost_delays_and_a_crashed_minority_all_others_decide_and_agree() {
        Faults faults = Faults.seeded(1)
                .loss(0.2)
                .repetition(0.1)
                .delay(Delay.exponential(Duration.ZERO, Duration.ofMillis(1)));
        try (Group<Integer, Integer> group = Group.of(5, LAST_VOTING)
                .policy(QUICK)
                .faults(faults)
                .recorded()
                .watched()
                .start()) {
            List<CompletionStage<Decisions<Integer>>> stages = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                stages.add(group.propose(List.of(i, i + 1, i + 2, i + 3, i + 4)));
                if (i == 50) {
                    group.crash(Pid.of(0));
                    group.crash(Pid.of(3));
                }
            }

            for (CompletionStage<Decisions<Integer>> stage : stages) {
                Decisions<Integer> decisions = await(stage);
                assertThat(decisions.values()).hasSize(1);
                for (int p : List.of(1, 2, 4)) {
                    assertThat(decisions.of(Pid.of(p)).value()).contains(decisions.value());
                }
                Conformance.check(LAST_VOTING, decisions.record().orElseThrow(), decisions.toString());
            }
        }
    }

    /** Runs instances under changing faults and holds each against lock-step; half as many more over bytes. */
    private static <I, O, P extends RoundProcess<I, O>> List<RunRecord> conform(
            Protocol<P> protocol, int n, RoundPolicy policy, List<? extends I> inputs, int instances) {
        GroupBuilder<I, O> builder =
                Group.of(n, protocol).policy(policy).threads(2).seed(5);
        List<RunRecord> records = conform(protocol, n, builder, inputs, instances);
        records.addAll(conform(protocol, n, builder.serialised(Integer.class), inputs, instances / 2));
        return records;
    }

    private static <I, O, P extends RoundProcess<I, O>> List<RunRecord> conform(
            Protocol<P> protocol, int n, GroupBuilder<I, O> builder, List<? extends I> inputs, int instances) {
        List<RunRecord> records = new ArrayList<>();
        try (Group<I, O> group = builder.recorded().watched().start()) {
            List<CompletionStage<Decisions<O>>> stages = new ArrayList<>();
            for (int i = 0; i < instances; i++) {
                switch (i % 5) {
                    case 0 -> group.faults().loss(0.3);
                    case 1 -> group.faults().delay(Delay.uniform(Duration.ZERO, Duration.ofMillis(2)));
                    case 2 -> group.faults().isolate(n, Pid.of(i % n));
                    case 3 -> group.faults().repetition(0.5);
                    default -> group.faults().heal();
                }
                stages.add(group.propose(inputs));
                if (i % 10 == 9) {
                    group.faults().heal();
                    stages.forEach(GroupTest::await);
                }
            }
            for (CompletionStage<Decisions<O>> stage : stages) {
                Decisions<O> decisions = await(stage);
                Conformance.check(protocol, decisions.record().orElseThrow(), decisions.toString());
                records.add(decisions.record().orElseThrow());
            }
        }
        return records;
    }

    @Tag("medium")
    @Test
    void every_run_on_actors_conforms_whatever_the_algorithm_and_the_rule_for_catching_up() {
        List<RunRecord> records = new ArrayList<>();
        records.addAll(conform(LAST_VOTING, 3, QUICK, List.of(3, 1, 2), 100));
        records.addAll(conform(
                Protocol.of(() -> new ToyOneThirdRule<Integer>()),
                4,
                QUICK.withCatchUp(CatchUp.after(2)),
                List.of(3, 1, 2, 2),
                100));
        records.addAll(conform(Protocol.of(() -> new ToyUniformVoting<Integer>()), 3, QUICK, List.of(3, 1, 2), 100));
        records.addAll(conform(Protocol.of(ToyBenOr::new), 3, QUICK, List.of(true, false, false), 100));

        assertThat(records).hasSize(600);
        for (Cause cause : Cause.values()) {
            assertThat(records.stream()
                            .mapToLong(record -> record.closings(cause))
                            .sum())
                    .as("rounds closed by " + cause)
                    .isPositive();
        }
    }

    @Test
    void a_waiting_algorithm_blocks_without_a_majority_and_goes_on_when_it_is_back() {
        try (Group<Integer, Integer> group = Group.of(3, Protocol.of(() -> new ToyUniformVoting<Integer>()))
                .policy(QUICK)
                .recorded()
                .start()) {
            group.faults().partition(PidSet.of(Pid.of(0)), PidSet.of(Pid.of(1)), PidSet.of(Pid.of(2)));
            CompletionStage<Decisions<Integer>> stage = group.propose(List.of(1, 2, 3));
            await(group.status());
            assertThat(stage.toCompletableFuture()).isNotDone();

            group.faults().heal();

            Decisions<Integer> decisions = await(stage);
            assertThat(decisions.values()).hasSize(1);
            assertThat(decisions.record().orElseThrow().processes())
                    .allSatisfy(process -> assertThat(process.rounds())
                            .allSatisfy(
                                    round -> assertThat(round.heardOf().size()).isGreaterThanOrEqualTo(2)));
        }
    }

    @Test
    void a_restarted_process_keeps_out_of_old_instances_and_takes_part_in_new_ones() {
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(QUICK).recorded().start()) {
            group.faults().partition();
            CompletionStage<Decisions<Integer>> old = group.propose(List.of(1, 2, 3));
            group.crash(Pid.of(0));
            group.restart(Pid.of(0));
            group.faults().heal();

            Decisions<Integer> before = await(old);
            Decisions<Integer> after = await(group.propose(List.of(4, 5, 6)));

            assertThat(before.of(Pid.of(0)).value()).isEmpty();
            assertThat(before.value()).isIn(1, 2, 3);
            assertThat(after.outcomes())
                    .allSatisfy(outcome -> assertThat(outcome.value()).isPresent());
            assertThat(await(group.status()).get(0).up()).isTrue();
        }
    }

    @Test
    void a_process_that_is_down_when_an_instance_starts_takes_no_part_in_it() {
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(QUICK).start()) {
            group.crash(Pid.of(2));
            CompletionStage<Decisions<Integer>> stage = group.propose(List.of(1, 2, 3));
            group.restart(Pid.of(2));

            assertThat(await(stage).of(Pid.of(2)).value()).isEmpty();
        }
    }

    @Test
    void a_process_that_is_down_from_the_start_does_not_blind_the_watch() {
        Protocol<Staggered> staggered = Protocol.of(Staggered::new);
        try (Group<Integer, Integer> group =
                Group.of(3, staggered).policy(QUICK).recorded().watched().start()) {
            group.crash(Pid.of(2));

            Throwable thrown = thrownBy(group.propose(List.of(1, 2, 3)));

            assertThat(thrown).isInstanceOf(ClaimBrokenException.class);
            assertThat(((ClaimBrokenException) thrown).run().violation().claim())
                    .isEqualTo("agreement");
            // the claim held at the first two of them
            assertThat(group.looked()).isEqualTo(new Looked(1, 3, 0, Map.of("agreement", 2L)));
        }
    }

    @Test
    void a_claim_that_becomes_false_with_the_last_result_is_never_missed() {
        try (Group<Integer, Integer> group = Group.of(3, Protocol.of(Staggered::new))
                .policy(QUICK)
                .threads(2)
                .watched()
                .start()) {
            List<CompletionStage<Decisions<Integer>>> stages = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                stages.add(group.propose(List.of(1, 2, 3)));
            }

            assertThat(stages)
                    .allSatisfy(stage -> assertThat(thrownBy(stage)).isInstanceOf(ClaimBrokenException.class));
            assertThat(group.looked().runs()).isEqualTo(300);
            assertThat(group.inFlight()).isZero();
        }
    }

    @Test
    void a_false_claim_about_states_that_have_no_text_is_told() {
        Protocol<Unruly> unruly =
                Protocol.of(Unruly::new, spec -> spec.property("nobody decides", g -> g.none(p -> p.decided)));
        try (Group<Integer, Unruly.Mark> group =
                Group.of(2, unruly).policy(LONG).watched().start()) {
            Throwable thrown = thrownBy(group.propose(List.of(1, 2)));

            assertThat(thrown)
                    .isInstanceOf(ClaimBrokenException.class)
                    .hasMessageContaining(
                            "is false after 1 round: false of p0 (x=Mark(its toString() threw IllegalStateException)"
                                    + " decided=true)\n");
            assertThat(group.inFlight()).isZero();
        }
    }

    @Test
    void results_are_told_apart_by_what_they_hold_whatever_their_class_says() {
        try (Group<Integer, Unruly.Mark> group =
                Group.of(3, Protocol.of(Unruly::new)).policy(LONG).start()) {
            Decisions<Unruly.Mark> decisions = await(group.propose(List.of(1, 2, 1)));

            assertThat(decisions.values().stream().map(Unruly.Mark::value).toList())
                    .containsExactly(1, 2);
            assertThatThrownBy(decisions::value)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("instance 1 has different results [Mark(its toString() threw IllegalStateException),"
                            + " Mark(its toString() threw IllegalStateException)]");
        }
    }

    /** Takes no input, and puts out how many it heard. */
    static final class Inputless extends RoundProcess<Void, Integer> {
        private int heard;

        @Override
        protected void init(Void input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return heard == 0 ? Optional.empty() : Optional.of(heard);
        }

        private final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard = in.size();
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return in.isComplete();
            }
        }
    }

    @Test
    void an_algorithm_that_takes_nothing_is_given_null() {
        try (Group<Void, Integer> group = Group.of(2, Protocol.of(Inputless::new))
                .policy(LONG)
                .recorded()
                .watched()
                .start()) {
            assertThat(await(group.propose(Arrays.asList(null, null))).value()).isEqualTo(2);
        }
    }

    @Test
    void an_exception_that_has_no_message_is_told_by_its_class() {
        try (Group<Integer, Unruly.Mark> group = Group.of(2, Protocol.of(Unruly::new))
                .policy(LONG)
                .recorded()
                .watched()
                .start()) {
            Decisions<Unruly.Mark> decisions = await(group.propose(List.of(1, 7)));

            assertThat(decisions.of(Pid.of(1)).failure().orElseThrow())
                    .hasMessage("Unruly.Step.update of p1 in round 1 threw Wordless: (its getMessage() threw"
                            + " IllegalStateException)");
        }
    }

    @Test
    void with_all_processes_down_nothing_succeeds_and_nothing_is_looked_at() {
        try (Group<Integer, Integer> group =
                Group.of(2, LAST_VOTING).policy(QUICK).watched().start()) {
            group.crash(Pid.of(0));
            group.crash(Pid.of(1));

            assertThat(thrownBy(group.propose(List.of(1, 2)))).isInstanceOf(NobodyLeftException.class);

            assertThat(group.looked().cuts()).isZero();
            assertThat(group.looked().held().values()).isNotEmpty().containsOnly(0L);
        }
    }

    @Tag("medium")
    @Test
    void the_initial_cut_of_code_that_throws_there_is_told_to_whoever_proposes() {
        try (Group<Integer, Integer> group =
                Group.of(3, Protocol.of(Staggered::new)).policy(QUICK).watched().start()) {
            assertThat(thrownBy(group.propose(List.of(1, -1, 3))))
                    .isInstanceOf(ProtocolException.class)
                    .hasMessage("Staggered.init of p1 with input -1 threw IllegalArgumentException: below zero");
            assertThat(group.inFlight()).isZero();
        }
    }

    @Test
    void a_process_that_pauses_takes_part_when_it_goes_on() {
        Clocks slow = Clocks.exact(3).withComputing(1, Duration.ofMillis(1)).withRate(0, 0.5);
        try (Group<Integer, Integer> group = Group.of(3, LAST_VOTING)
                .policy(QUICK)
                .faults(Faults.seeded(1).clocks(slow))
                .recorded()
                .start()) {
            group.pause(Pid.of(2), Duration.ofMillis(30));

            Decisions<Integer> decisions = await(group.propose(List.of(1, 2, 3)));

            assertThat(decisions.outcomes())
                    .allSatisfy(outcome -> assertThat(outcome.value()).isPresent());
            Conformance.check(LAST_VOTING, decisions.record().orElseThrow(), "a group with a pause");
        }
    }

    @Test
    void a_process_that_was_cut_off_learns_the_result_when_the_others_have_left() {
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(QUICK.withLinger(0)).start()) {
            group.faults().isolate(3, Pid.of(2));
            CompletionStage<Decisions<Integer>> stage = group.propose(List.of(1, 1, 1));
            while (await(group.status()).stream().mapToInt(ProcessStatus::live).sum() > 1) {
                Thread.onSpinWait();
            }

            group.faults().heal();

            Decisions<Integer> decisions = await(stage);
            assertThat(decisions.of(Pid.of(2)).value()).contains(1);
            assertThat(decisions.of(Pid.of(2)).learnedFrom()).isPresent();
            assertThat(decisions.of(Pid.of(2)).round()).isEqualTo(-1);
            assertThat(decisions.of(Pid.of(0)).learnedFrom()).isEmpty();
        }
    }

    @Test
    void where_outputs_need_not_agree_nobody_is_told_one_and_the_others_stay_until_all_have_theirs() {
        try (Group<Integer, Integer> group = Group.of(3, Protocol.of(OwnValue::new))
                .policy(QUICK.withLinger(0))
                .start()) {
            group.faults().isolate(3, Pid.of(2));
            CompletionStage<Decisions<Integer>> stage = group.propose(List.of(1, 2, 3));
            // long enough for the others to have left, had they been allowed to
            assertThat(thrownBy(group.propose(List.of(1, 2, 3), Duration.ofMillis(500))))
                    .isInstanceOf(TimeoutException.class);

            group.faults().heal();

            Decisions<Integer> decisions = await(stage);
            assertThat(decisions.values()).containsExactly(1, 2, 3);
            assertThat(decisions.of(Pid.of(2)).learnedFrom()).isEmpty();
            awaitNothingLive(group);
        }
    }

    @Test
    void a_broken_claim_ends_the_instance_with_the_table_and_a_schedule_that_replays_it() {
        try (Group<Integer, Integer> group = Group.of(3, Protocol.of(() -> new ToyOneThirdRule<Integer>(2, 2)))
                .policy(QUICK)
                .watched()
                .start()) {
            group.faults().partition(PidSet.of(Pid.of(0)), PidSet.of(Pid.of(1)), PidSet.of(Pid.of(2)));
            CompletionStage<Decisions<Integer>> stage = group.propose(List.of(1, 2, 3));
            group.faults().heal().loss(0.5);

            ClaimBrokenException broken = null;
            while (broken == null) {
                CompletableFuture<Decisions<Integer>> run = stage.toCompletableFuture();
                try {
                    run.join();
                } catch (CompletionException e) {
                    broken = (ClaimBrokenException) e.getCause();
                }
                stage = group.propose(List.of(1, 2, 3));
            }

            assertThat(broken).hasMessageContaining("is false after").hasMessageContaining("round |  p0");
            assertThat(broken.run().trace().violation()).contains(broken.run().violation());
            assertThat(group.inFlight()).isLessThanOrEqualTo(1);
        }
    }

    @Tag("medium")
    @Test
    void an_instance_in_which_code_does_not_do_the_same_again_fails_whichever_it_is() {
        Protocol<ToyCounting> honest = Protocol.of(() -> new ToyCounting(ToyCounting.Place.NOWHERE));
        Protocol<ToyCounting> counting = Protocol.of(() -> new ToyCounting(ToyCounting.Place.SEVENTH));
        ToyCounting.restart();
        try (Group<Integer, Integer> right =
                        Group.of(3, honest).policy(QUICK).watched().start();
                Group<Integer, Integer> wrong =
                        Group.of(3, counting).policy(QUICK).watched().start()) {
            int failed = 0;
            for (int i = 0; i < 20; i++) {
                await(right.propose(List.of(1, 2, 3)));
                CompletableFuture<Decisions<Integer>> run =
                        wrong.propose(List.of(1, 2, 3)).toCompletableFuture();
                try {
                    run.join();
                } catch (CompletionException e) {
                    failed++;
                    assertThat(e.getCause())
                            .isInstanceOf(ClaimBrokenException.class)
                            .hasMessageStartingWith("the code is not a function of its state: after 1 round x of p")
                            .hasMessageContaining("round |  p0");
                }
            }

            assertThat(failed).isBetween(1, 20);
            assertThat(right.looked().cuts()).isGreaterThanOrEqualTo(40);
        }
    }

    @Test
    void what_the_code_threw_is_told_also_where_the_others_wait_for_that_process_without_end() {
        Protocol<Waiting> protocol = Protocol.of(Waiting::new);
        CompletionStage<Decisions<Integer>> stuck;
        try (Group<Integer, Integer> group =
                Group.of(2, protocol).policy(QUICK).recorded().watched().start()) {
            stuck = group.propose(List.of(0, 1));
            while (!group.hasFailed()) {
                Thread.onSpinWait();
            }
            assertThat(stuck.toCompletableFuture()).isNotDone();
        }

        assertThat(await(stuck).of(Pid.of(0)).failure())
                .hasValueSatisfying(failure -> assertThat(failure)
                        .hasMessage("Waiting.Step.send of p0 in round 1 threw IllegalStateException: zero"));
        assertThat(await(stuck).of(Pid.of(1)).value()).isEmpty();
        assertThat(Trace.execute(protocol, await(stuck).record().orElseThrow().toSchedule())
                        .violation())
                .hasValueSatisfying(violation -> assertThat(violation.claim()).isEqualTo("definedness"));
    }

    @Test
    void code_that_throws_at_one_process_is_reported_there_and_spares_the_other_instances() {
        Protocol<Thrower> thrower = Protocol.of(Thrower::new);
        try (Group<Integer, Integer> group =
                Group.of(3, thrower).policy(QUICK).recorded().start()) {
            for (int kind = 0; kind < Thrower.KINDS.size(); kind++) {
                for (int place = 1; place < Thrower.PLACES.size(); place++) {
                    CompletionStage<Decisions<Integer>> bad = group.propose(List.of(10 * kind + place, 0, 0));
                    CompletionStage<Decisions<Integer>> good = group.propose(List.of(0, 0, 0));

                    assertThat(await(good).value()).isZero();
                    assertThat(await(bad).value()).isZero();
                    assertThat(await(bad).of(Pid.of(0)).failure()).isPresent();
                    assertThat(await(bad).of(Pid.of(0)).failure().get().getCause())
                            .isInstanceOf(Thrower.KINDS.get(kind));
                    String where = Thrower.PLACES.get(place);
                    boolean ofMachine = Thrower.KINDS.get(kind) == OutOfMemoryError.class
                            || Thrower.KINDS.get(kind) == NoClassDefFoundError.class;
                    assertThat(await(bad)
                                    .of(Pid.of(0))
                                    .failure()
                                    .get()
                                    .refusal()
                                    .isPresent())
                            .isEqualTo(ofMachine);
                    if (!ofMachine && (where.equals("send") || where.equals("update"))) {
                        assertThat(Trace.execute(
                                                thrower,
                                                await(bad)
                                                        .record()
                                                        .orElseThrow()
                                                        .toSchedule())
                                        .violation())
                                .as("the schedule leads there")
                                .hasValueSatisfying(violation ->
                                        assertThat(violation.falsePart()).contains(where + " of p0 in round 1 threw"));
                    }
                }
            }
            assertThat(group.inFlight()).isZero();
        }
    }

    @Test
    void code_that_throws_after_a_result_takes_nothing_from_it_nor_from_the_others() {
        try (Group<Integer, Integer> group =
                Group.of(3, Protocol.of(Quitter::new)).policy(QUICK).recorded().start()) {
            Decisions<Integer> decisions = await(group.propose(List.of(7, 7, 7)));

            assertThat(decisions.outcomes())
                    .allSatisfy(outcome -> assertThat(outcome.value()).contains(7));
            assertThat(decisions.values()).containsExactly(7);
            assertThat(decisions.of(Pid.of(0)).round()).isZero();
            assertThat(decisions.of(Pid.of(0)).failure())
                    .hasValueSatisfying(failure -> assertThat(failure)
                            .hasMessageEndingWith(
                                    "send of p0 in round 2 threw IllegalStateException: has quit (thrown by a test)"));
        }
    }

    @Test
    void a_policy_that_throws_fails_its_instance_and_no_process() {
        TimeoutPolicy throwing = (n, rounds) -> (round, expired) -> {
            throw new IllegalStateException("no timeout today");
        };
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(RoundPolicy.of(throwing)).start()) {
            assertThat(await(group.propose(List.of(1, 2, 3))).outcomes())
                    .allSatisfy(outcome -> assertThat(outcome.failure())
                            .hasValueSatisfying(
                                    failure -> assertThat(failure).hasMessageStartingWith("the timeout policy of p")));
            assertThat(await(group.status()))
                    .allSatisfy(status -> assertThat(status.up()).isTrue());
        }
    }

    @Test
    void what_goes_wrong_at_the_start_reaches_whoever_starts_the_group() {
        TimeoutPolicy throwing = (n, rounds) -> {
            throw new IllegalStateException("no timeouts today");
        };

        assertThatThrownBy(() -> Group.of(3, LAST_VOTING)
                        .policy(RoundPolicy.of(throwing))
                        .start())
                .isInstanceOf(RefusedException.class)
                .hasMessageMatching("the timeout policy .*GroupTest.* threw IllegalStateException: no timeouts today"
                        + " when it was asked for the timeouts of a process");
        assertThatThrownBy(() -> Group.of(3, LAST_VOTING)
                        .policy(RoundPolicy.of((n, rounds) -> null))
                        .start())
                .isInstanceOf(RefusedException.class)
                .hasMessageEndingWith(" returns null instead of the timeouts of a process");
    }

    @Test
    void an_error_outside_the_code_of_processes_ends_no_group() {
        List<Error> errors = List.of(
                new StackOverflowError("thrown by a test"),
                new OutOfMemoryError("thrown by a test"),
                new NoClassDefFoundError("thrown by a test"),
                new AssertionError("thrown by a test"));
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(QUICK).watched().start()) {
            for (Error error : errors) {
                AtomicInteger sent = new AtomicInteger();
                group.faults().delay(random -> {
                    if (sent.incrementAndGet() > 5) {
                        throw error;
                    }
                    return 0;
                });
                CompletableFuture<Decisions<Integer>> bad =
                        group.propose(List.of(1, 2, 3)).toCompletableFuture();
                assertThat(bad.handle((decisions, thrown) -> true).join()).isTrue();

                group.faults().delay(Delay.none());
                assertThat(await(group.status()))
                        .as("after %s", error)
                        .allSatisfy(status -> assertThat(status.up()).isTrue());
                assertThat(await(group.propose(List.of(1, 2, 3))).values()).hasSize(1);
            }
        }
    }

    @Test
    void a_null_is_no_input() {
        try (Group<Integer, Integer> group = Group.of(2, LAST_VOTING).start()) {
            assertThatThrownBy(() -> group.propose(java.util.Arrays.asList(1, null)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("the input of p1 is null; the claims do not cover such runs");
            assertThatThrownBy(() -> group.propose(null))
                    .isInstanceOf(NullPointerException.class)
                    .hasMessage("inputs");
            assertThat(group.inFlight()).isZero();
        }
    }

    @Test
    void an_instance_that_takes_too_long_or_is_cancelled_is_taken_away_everywhere() {
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(QUICK).start()) {
            group.faults().partition();
            CompletionStage<Decisions<Integer>> late = group.propose(List.of(1, 2, 3), Duration.ofMillis(20));
            CompletionStage<Decisions<Integer>> unwanted = group.propose(List.of(1, 2, 3));

            assertThat(thrownBy(late))
                    .isInstanceOf(TimeoutException.class)
                    .hasMessage("instance 1 was not decided within 20 ms");
            assertThat(unwanted.toCompletableFuture().cancel(true)).isTrue();

            awaitNothingLive(group);
            assertThat(group.inFlight()).isZero();
            group.faults().heal();
            assertThat(await(group.propose(List.of(4, 4, 4), ChronoUnit.FOREVER.getDuration()))
                            .value())
                    .isEqualTo(4);
            assertThatThrownBy(() -> group.propose(List.of(4, 4, 4), Duration.ZERO))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("within = 0s; a deadline is longer than zero");
        }
    }

    @Tag("medium")
    @Test
    void a_group_can_be_stopped_from_its_own_thread_and_from_several_at_once() {
        for (int i = 0; i < 20; i++) {
            Group<Integer, Integer> group =
                    Group.of(3, LAST_VOTING).policy(QUICK).recorded().start();
            CompletionStage<Decisions<Integer>> first = group.propose(List.of(1, 1, 1));
            CompletableFuture<Void> inside =
                    first.thenAccept(decisions -> group.stop()).toCompletableFuture();
            group.faults().partition();
            CompletionStage<Decisions<Integer>> second = group.propose(List.of(1, 2, 3));
            List<CompletableFuture<Void>> outside = new ArrayList<>();
            for (int t = 0; t < 3; t++) {
                outside.add(CompletableFuture.runAsync(group::stop));
            }

            outside.forEach(GroupTest::await);
            group.stop();

            await(inside.handle((nothing, thrown) -> null));
            // it may have been stopped before that was proposed
            assertThat(thrownBy(second)).isInstanceOfAny(CancellationException.class, RejectedExecutionException.class);
            assertThat(group.inFlight()).isZero();
        }
    }

    @Test
    void delayed_messages_count_to_the_bound() {
        try (Group<Integer, Integer> group = Group.of(3, LAST_VOTING)
                .policy(QUICK)
                .faults(Faults.seeded(1).delay(Delay.of(Duration.ofHours(1))))
                .mailBound(10)
                .start()) {
            for (int i = 0; i < 100; i++) {
                group.propose(List.of(1, 2, 3));
            }
            while (await(group.status()).stream().noneMatch(process -> process.overflow() >= 190)) {
                Thread.onSpinWait();
            }

            assertThat(await(group.status()))
                    .allSatisfy(process -> assertThat(process.held()).isLessThanOrEqualTo(10));
        }
    }

    @Test
    void after_a_load_few_alarms_are_queued() {
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(QUICK).start()) {
            List<CompletionStage<Decisions<Integer>>> stages = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                stages.add(group.propose(List.of(1, 2, 3)));
                if (i % 50 == 49) {
                    stages.forEach(GroupTest::await);
                }
            }

            // each process waits for one time; a deadline of a proposal would be one more
            assertThat(group.alarms()).isLessThanOrEqualTo(3);
        }
    }

    @Test
    void an_instance_number_is_used_once_and_upwards() {
        try (Group<Integer, Integer> group = Group.of(3, LAST_VOTING).start()) {
            await(group.propose(10, List.of(1, 2, 3)));

            assertThatThrownBy(() -> group.propose(10, List.of(1, 2, 3)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("instance 10 after instance 10; instance numbers must increase, so that late messages"
                            + " cannot reach a new instance");
            assertThat(await(group.propose(List.of(1, 2, 3))).instance()).isEqualTo(11);
        }
    }

    @Test
    void inputs_must_be_as_many_as_processes() {
        try (Group<Integer, Integer> group = Group.of(3, LAST_VOTING).start()) {
            assertThatThrownBy(() -> group.propose(List.of(1, 2)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("2 inputs for a group of 3; there is one for each of p0..p2");
            assertThatThrownBy(() -> group.crash(Pid.of(3)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("p3 is not in this group; its processes are p0..p2");
        }
    }

    @Test
    void inputs_must_be_as_given() {
        Protocol<ToyLastVoting<Integer>> large =
                Protocol.of(ToyLastVoting::new, spec -> spec.given("there are many", g -> g.n() > 3));
        try (Group<Integer, Integer> group = Group.of(3, large).start()) {
            assertThatThrownBy(() -> group.propose(List.of(1, 2, 3)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("violate the precondition \"there are many\"");
        }
    }

    @Tag("medium")
    @Test
    void more_instances_than_allowed_are_rejected() {
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).mostInstances(2).start()) {
            group.faults().partition();
            group.propose(List.of(1, 2, 3));
            group.propose(List.of(1, 2, 3));

            assertThat(group.propose(List.of(1, 2, 3)))
                    .failsWithin(Duration.ZERO)
                    .withThrowableOfType(java.util.concurrent.ExecutionException.class)
                    .withCauseInstanceOf(RejectedExecutionException.class)
                    .withMessageContaining("2 instances are in flight");
        }
    }

    @Test
    void a_full_mailbox_loses_messages_and_counts_them_and_the_group_still_decides() {
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(QUICK).mailBound(4).start()) {
            List<CompletionStage<Decisions<Integer>>> stages = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                stages.add(group.propose(List.of(1, 2, 3)));
            }

            stages.forEach(stage -> assertThat(await(stage).values()).hasSize(1));
            assertThat(await(group.status()))
                    .anySatisfy(process -> assertThat(process.overflow()).isPositive());
        }
    }

    @Test
    void a_failure_of_the_runtime_itself_is_a_crash_of_the_process_and_it_comes_back() {
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(QUICK).start()) {
            group.faults().delay(random -> {
                throw new IllegalStateException("a delay that cannot be drawn (thrown by a test)");
            });
            CompletionStage<Decisions<Integer>> first = group.propose(List.of(1, 2, 3));
            assertThat(thrownBy(first))
                    .isInstanceOf(NobodyLeftException.class)
                    .hasMessage("instance 1 has no result: every process was down when it started or crashed before it"
                            + " had one; restart processes and propose it again");
            group.faults().heal();

            assertThat(await(group.propose(List.of(1, 2, 3))).outcomes())
                    .allSatisfy(outcome -> assertThat(outcome.value()).isPresent());
        }
    }

    @Test
    void instances_that_were_told_together_with_one_that_cannot_start_end_as_well() {
        try (Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(QUICK).threads(1).start()) {
            CountDownLatch proposed = new CountDownLatch(1);
            group.faults().partition(PidSet.of(Pid.of(0)), PidSet.of(Pid.of(1)), PidSet.of(Pid.of(2)));
            CompletionStage<Decisions<Integer>> first = group.propose(List.of(1, 1, 1));
            CompletableFuture<Void> holds = new CompletableFuture<>();
            CompletionStage<Void> holding = first.thenAccept(decisions -> {
                holds.complete(null);
                hold(proposed);
            });
            group.faults().heal();
            await(holds);
            // the only thread of the group stands still, so that these are told together
            group.faults().delay(random -> {
                throw new IllegalStateException("a delay that cannot be drawn (thrown by a test)");
            });
            List<CompletionStage<Decisions<Integer>>> together = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                together.add(group.propose(List.of(1, 2, 3)));
            }
            proposed.countDown();
            await(holding);

            assertThat(together)
                    .allSatisfy(stage -> assertThat(thrownBy(stage)).isInstanceOf(NobodyLeftException.class));
            group.faults().heal();
            assertThat(await(group.propose(List.of(4, 4, 4))).value()).isEqualTo(4);
        }
    }

    @Test
    void proposals_that_wait_for_their_part_are_reached_by_a_cancellation_a_status_and_a_stop() {
        int count = 5 * Intake.PART;
        Group<Integer, Integer> group =
                Group.of(3, LAST_VOTING).policy(LONG).threads(1).start();
        List<CompletableFuture<Decisions<Integer>>> stages = new ArrayList<>();
        Runnable many = () -> {
            for (int i = 0; i < count; i++) {
                stages.add(group.propose(List.of(1, 2, 3)).toCompletableFuture());
            }
        };
        CompletableFuture<CompletionStage<List<ProcessStatus>>> status = new CompletableFuture<>();
        // on the only thread of the group, so that no part starts meanwhile
        onOwnThread(group, () -> {
            group.faults().loss(1);
            many.run();
            stages.get(count - 1).cancel(false);
            many.run();
            status.complete(group.status());
            many.run();
            group.stop();
        });

        assertThat(await(await(status))).allSatisfy(it -> assertThat(it.live()).isEqualTo(2 * count - 1));
        group.stop();
        assertThat(stages).hasSize(3 * count).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(group.inFlight()).isZero();
    }

    /** A stage that is complete already runs its action on the calling thread; then another instance is tried. */
    private static void onOwnThread(Group<Integer, Integer> group, Runnable action) {
        Thread caller = Thread.currentThread();
        boolean done = false;
        while (!done) {
            done = await(group.propose(List.of(1, 1, 1)).thenApply(decisions -> {
                if (Thread.currentThread() == caller) {
                    return false;
                }
                action.run();
                return true;
            }));
        }
    }

    private static void hold(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void stopping_cancels_what_is_under_way_and_rejects_what_comes_after() {
        Group<Integer, Integer> group = Group.of(3, LAST_VOTING).start();
        group.faults().partition();
        CompletionStage<Decisions<Integer>> stage = group.propose(List.of(1, 2, 3));

        group.stop();
        group.stop();

        assertThat(stage.toCompletableFuture()).isCompletedExceptionally();
        assertThat(thrownBy(stage))
                .isInstanceOf(CancellationException.class)
                .hasMessage("the group was stopped while instance 1 was under way");
        assertThat(group.propose(List.of(1, 2, 3)).toCompletableFuture()).isCompletedExceptionally();
        assertThat(group.status().toCompletableFuture()).isCompletedExceptionally();
        assertThat(group.inFlight()).isZero();
    }

    @Test
    void a_synchronous_algorithm_is_refused_unless_that_is_acknowledged() {
        Protocol<ToyFloodMin> flood = Protocol.of(() -> new ToyFloodMin(1));

        assertThatThrownBy(() -> Group.of(3, flood).start())
                .isInstanceOf(RefusedException.class)
                .hasMessageStartingWith("ToyFloodMin is synchronous");
        try (Group<Integer, Integer> group =
                Group.of(3, flood).policy(LONG.acknowledgingSynchrony()).start()) {
            assertThat(await(group.propose(List.of(3, 1, 2))).value()).isEqualTo(1);
        }
    }

    @Test
    void an_algorithm_whose_types_are_not_known_runs_all_the_same() {
        try (Group<Object, Object> group =
                Group.ofAny(3, Protocol.of(ToyBenOr.class, java.util.Map.of())).start()) {
            assertThat(await(group.propose(List.of(true, true, true))).value()).isEqualTo(true);
        }
    }
}
