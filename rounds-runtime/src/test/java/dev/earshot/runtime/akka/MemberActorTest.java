package dev.earshot.runtime.akka;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyOneThirdRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One process as an actor, whose mailbox the test is. */
@Timeout(600)
class MemberActorTest {
    private static final Protocol<ToyOneThirdRule<Integer>> PROTOCOL =
            Protocol.of(() -> new ToyOneThirdRule<Integer>());

    @Tag("medium")
    @Test
    void of_several_times_at_which_it_is_to_be_woken_only_the_last_is_looked_at() {
        Mailboxes<ToyOneThirdRule<Integer>> mailboxes = new Mailboxes<>(2, 100);
        TestInbox<MemberCommand<ToyOneThirdRule<Integer>>> other = TestInbox.create();
        ProcessContext<ToyOneThirdRule<Integer>> context =
                ProcessContext.of(PROTOCOL, 2, Pid.of(0), RoundPolicy.timeout(Duration.ofNanos(1)));
        MemberMachine<ToyOneThirdRule<Integer>> member =
                MemberMachine.builder(context, mailboxes.from(0)).build();
        try (Alarm alarm = new Alarm()) {
            BehaviorTestKit<MemberCommand<ToyOneThirdRule<Integer>>> process =
                    BehaviorTestKit.create(MemberActor.create(member, mailboxes, alarm, 0));
            mailboxes.connect(List.of(process.getRef(), other.getRef()));
            process.run(started());
            long sent = member.posted();

            for (int i = 0; i < 100; i++) {
                process.run(new MemberActor.Tick<>(i));
            }

            assertThat(member.posted()).isEqualTo(sent);
            // the alarm has another thread
            while (!process.selfInbox().hasMessages()) {
                Thread.onSpinWait();
            }
            process.run(process.selfInbox().receiveMessage());
            assertThat(member.posted()).isGreaterThan(sent);
        }
    }

    /** One instance, of which the first process has not heard. */
    private static MemberCommand<ToyOneThirdRule<Integer>> started() {
        List<Proposals<ToyOneThirdRule<Integer>>> handed = new ArrayList<>();
        new Intake<ToyOneThirdRule<Integer>>(2, 1, handed::add).add(new Pending<>(null, 1, List.of(1, 2), null));
        return handed.get(0);
    }
}
