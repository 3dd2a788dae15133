package dev.earshot.runtime.akka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Three members in one thread, with one queue for all their mail. No time passes. */
class IntakeTest {
    private static final Protocol<ToyLastVoting<Integer>> PROTOCOL = Protocol.of(() -> new ToyLastVoting<Integer>());
    private static final int N = 3;

    private record Letter(int to, MemberCommand<ToyLastVoting<Integer>> command) {}

    private static final class Run {
        final Faults faults = Faults.seeded(0);
        final Deque<Letter> mail = new ArrayDeque<>();
        final List<MemberMachine<ToyLastVoting<Integer>>> members = new ArrayList<>();
        final Map<Long, List<Object>> outputs = new HashMap<>();
        final Intake<ToyLastVoting<Integer>> intake;
        long last;
        /** Each decision proposes another instance, up to this number. */
        long goesOnTo;

        int mostLive;

        Run(int part) {
            intake = new Intake<>(N, part, proposals -> {
                for (int p = 0; p < N; p++) {
                    mail.add(new Letter(p, proposals));
                }
            });
            for (int p = 0; p < N; p++) {
                int self = p;
                members.add(MemberMachine.builder(
                                ProcessContext.of(PROTOCOL, N, Pid.of(p), RoundPolicy.timeout(Duration.ofSeconds(1))),
                                (to, batch) ->
                                        mail.add(new Letter(to, new MemberActor.Mail<>(self, batch, batch.size()))))
                        .limits(10_000, 16)
                        .faults(faults.from(Pid.of(p), N))
                        .overseen()
                        .build());
            }
        }

        Run propose(int count) {
            for (int i = 0; i < count; i++) {
                intake.add(new Numbered(this, ++last));
            }
            return this;
        }

        Run deliverAll() {
            for (Letter letter = mail.poll(); letter != null; letter = mail.poll()) {
                MemberMachine<ToyLastVoting<Integer>> member = members.get(letter.to());
                letter.command().at(member, 0);
                mostLive = Math.max(mostLive, member.live());
                member.flush();
            }
            return this;
        }
    }

    private record Numbered(Run run, long number) implements Proposal<ToyLastVoting<Integer>> {
        @Override
        public Object input(int process) {
            return (int) (N * number + process);
        }

        @Override
        public void output(int process, int round, Object value) {
            List<Object> outputs = run.outputs.computeIfAbsent(number, key -> new ArrayList<>());
            outputs.add(List.of(process, round, value));
            if (outputs.size() == N) {
                run.intake.settled(number);
                run.propose(run.last < run.goesOnTo ? 1 : 0);
            }
        }

        @Override
        public void learned(int process, int from, Object value) {
            throw new AssertionError("p" + process + " learned instance " + number);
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
            throw new AssertionError("p" + process + " is absent from instance " + number);
        }

        @Override
        public RunObserver<? super ToyLastVoting<Integer>> observer() {
            return null;
        }
    }

    @Test
    void instances_that_start_in_parts_decide_what_they_decide_when_they_start_together() {
        Run together = new Run(Integer.MAX_VALUE).propose(500).deliverAll();

        for (int part : List.of(1, 7, Intake.PART)) {
            assertThat(new Run(part).propose(500).deliverAll().outputs)
                    .as("parts of %d", part)
                    .hasSize(500)
                    .isEqualTo(together.outputs);
        }
    }

    @Test
    void with_a_thousand_in_flight_a_member_holds_the_machines_of_a_few_parts() {
        Run run = new Run(Intake.PART);
        run.goesOnTo = 5_000;

        run.propose(1_000).deliverAll();

        assertThat(run.outputs).hasSize(5_000);
        assertThat(run.mostLive).isLessThanOrEqualTo(6 * Intake.PART);
    }

    @Test
    void instances_that_cannot_decide_hold_back_no_later_ones() {
        Run run = new Run(4);
        run.faults.loss(1);

        run.propose(100).deliverAll();

        assertThat(run.outputs).isEmpty();
        assertThat(run.members).allSatisfy(member -> assertThat(member.live()).isEqualTo(100));
    }

    @Test
    void a_command_after_draining_comes_after_all_that_was_proposed_and_before_the_rest() {
        Run run = new Run(4).propose(100);
        List<Long> started = new ArrayList<>();

        run.intake.drain();
        run.mail.add(new Letter(1, (member, now) -> started.add(member.lastStarted())));
        run.propose(100).deliverAll();

        assertThat(started).containsExactly(100L);
        assertThat(run.outputs).hasSize(200);
    }
}
