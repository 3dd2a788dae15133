package dev.earshot.runtime.akka;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A group that has more to do than it can do within its timeouts. */
class OverloadTest {
    private static final Protocol<ToyLastVoting<Integer>> PROTOCOL = Protocol.of(() -> new ToyLastVoting<Integer>());
    private static final int INSTANCES = 2_000;

    @Tag("medium")
    @Test
    void instances_decide_although_every_timer_has_always_expired() {
        assertThat(decided(MemberActor.TIMERS, 400)).isGreaterThan(INSTANCES * 3 / 4);
    }

    @Tag("medium")
    @Test
    void none_would_if_a_tick_handled_all_timers() {
        assertThat(decided(Integer.MAX_VALUE, 20)).isZero();
    }

    /**
     * Timeouts of 1 ns make any machine too slow. The actors take turns on this thread, each emptying its mailbox. One
     * that does not wait for the others gets a tick in each turn. The alarm is ignored.
     */
    private static long decided(int timersPerTick, int turns) {
        Mailboxes<ToyLastVoting<Integer>> mailboxes = new Mailboxes<>(3, Integer.MAX_VALUE);
        Faults faults = Faults.seeded(1).loss(0.1);
        List<MemberMachine<ToyLastVoting<Integer>>> members = new ArrayList<>();
        List<BehaviorTestKit<MemberCommand<ToyLastVoting<Integer>>>> actors = new ArrayList<>();
        try (Alarm alarm = new Alarm()) {
            for (int p = 0; p < 3; p++) {
                RoundPolicy policy = RoundPolicy.timeout(Duration.ofNanos(1)).withCatchUp(CatchUp.onFirst());
                members.add(MemberMachine.builder(ProcessContext.of(PROTOCOL, 3, Pid.of(p), policy), mailboxes.from(p))
                        .faults(faults.from(Pid.of(p), 3))
                        .timersPerTick(timersPerTick)
                        .build());
                actors.add(BehaviorTestKit.create(MemberActor.create(members.get(p), mailboxes, alarm, p)));
            }
            mailboxes.connect(actors.stream().map(BehaviorTestKit::getRef).toList());
            mailboxes.everybody((member, now) -> {
                for (int number = 1; number <= INSTANCES; number++) {
                    member.start(number, member.self(), new Pending<>(null, number, List.of(0, 1, 2), null), now);
                }
            });
            for (int turn = 0; turn < turns; turn++) {
                for (int p = 0; p < 3; p++) {
                    if (turn == 0 || timersPerTick == Integer.MAX_VALUE) {
                        mailboxes.tell(p, new MemberActor.CaughtUp<>());
                    }
                    actors.get(p).selfInbox().getAllReceived().stream()
                            .filter(command -> !(command instanceof MemberActor.Tick))
                            .forEach(actors.get(p)::run);
                }
            }
        }
        return members.get(0).results().size();
    }

    @Test
    @Tag("heavy")
    @Timeout(600)
    void a_watched_group_decides_20000_proposals_at_once_under_loss_a_pause_and_a_crash() {
        try (Group<Integer, Integer> group = Group.of(3, PROTOCOL)
                .faults(Faults.seeded(1).loss(0.1))
                .timeout(Duration.ofMillis(50))
                .watched()
                .start()) {
            group.pause(Pid.of(1), Duration.ofMillis(200));
            List<CompletableFuture<Decisions<Integer>>> stages = new ArrayList<>();
            for (int i = 0; i < 20_000; i++) {
                stages.add(group.propose(List.of(0, 1, 2)).toCompletableFuture());
            }
            group.crash(Pid.of(0));

            stages.forEach(stage -> assertThat(stage.join().value()).isBetween(0, 2));
            assertThat(group.looked().runs()).isEqualTo(20_000);
        }
    }
}
