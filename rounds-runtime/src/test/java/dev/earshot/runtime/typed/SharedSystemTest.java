package dev.earshot.runtime.typed;

import static dev.earshot.runtime.typed.Members.failureOf;
import static dev.earshot.runtime.typed.Members.propose;
import static dev.earshot.runtime.typed.Members.voting;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.DispatcherSelector;
import akka.stream.javadsl.Sink;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.akka.GroupBuilder;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import dev.earshot.specs.toy.ToyLastVoting;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members and groups among the other things that happen in an application's system. */
@Tag("medium")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SharedSystemTest {
    private final ActorTestKit kit = Members.kit(
            "akka.coordinated-shutdown.run-by-actor-system-terminate = off, akka.jvm-exit-on-fatal-error = off");
    private final Executor rounds =
            kit.system().dispatchers().lookup(DispatcherSelector.fromConfig("earshot.rounds-dispatcher"));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    /** Holds the thread of the rounds until the result is released, and then runs the task on it. */
    private Semaphore holdRounds(Runnable then) {
        CompletableFuture<Void> held = new CompletableFuture<>();
        // a fork-join pool would add a thread for one that waits for a future
        Semaphore released = new Semaphore(0);
        rounds.execute(() -> {
            held.complete(null);
            released.acquireUninterruptibly();
            then.run();
        });
        held.join();
        return released;
    }

    private void keepBusy(int tasks, Runnable last) {
        rounds.execute(tasks == 0 ? last : () -> keepBusy(tasks - 1, last));
    }

    @Test
    void a_busy_dispatcher_still_serves_a_proposal_from_outside() {
        var member = kit.spawn(voting().create("votes", 1, 0), MemberBehavior.props());
        propose(kit, member, 1, "a").join();
        CompletableFuture<String> first = new CompletableFuture<>();
        var released = holdRounds(() -> keepBusy(10_000, () -> first.complete("the busy work")));

        var decided = propose(kit, member, 2, "b");
        rounds.execute(() -> first.complete("the work from outside"));
        released.release();

        assertThat(first.join()).isEqualTo("the work from outside");
        assertThat(decided.join()).isEqualTo("b");
    }

    @Test
    void a_subscription_that_is_dropped_is_repeated_and_counts_once() {
        var member = kit.spawn(voting().create("votes", 1, 0));
        var lossy = kit.<Command<String, String>>createTestProbe();
        var stream = MemberBehavior.decisions(lossy.ref()).take(2).runWith(Sink.seq(), kit.system());
        lossy.receiveMessage();

        var repeated = lossy.receiveMessage();
        member.tell(repeated);
        member.tell(repeated);
        propose(kit, member, 1, "a").join();
        propose(kit, member, 2, "b").join();

        assertThat(stream.toCompletableFuture().join())
                .containsExactly(new Decision<>(0, 1, "a"), new Decision<>(0, 2, "b"));
    }

    @Test
    void a_stack_overflow_fails_the_member_and_not_the_system() {
        var open = propose(kit, kit.spawn(voting().create("votes", 2, 0)), 1, "a");
        var overflowing = voting().joining(any -> {
            throw new StackOverflowError();
        });

        assertThat(failureOf(kit, overflowing.create("votes", 2, 1))).hasCauseInstanceOf(StackOverflowError.class);

        assertThat(open).isNotDone();
        assertThat(propose(kit, kit.spawn(voting().create("other", 1, 0)), 1, "b")
                        .join())
                .isEqualTo("b");
    }

    @Test
    void a_group_answers_all_requests_when_its_system_ends_abruptly() {
        GroupBuilder<String, String> builder = Group.of(3, ToyLastVoting<String>::new);
        var group = builder.start(kit.system());
        group.status().toCompletableFuture().join();
        var released = holdRounds(() -> {});
        List<CompletableFuture<?>> open = new ArrayList<>();
        open.add(group.status().toCompletableFuture());
        for (int i = 0; i < 40; i++) {
            open.add(group.propose(List.of("a", "a", "a")).toCompletableFuture());
        }

        var probe = kit.createTestProbe();
        kit.system().terminate();
        probe.awaitAssert(() -> assertThat(kit.system().printTree()).containsPattern("-> system .*Termination"));
        released.release();

        probe.awaitAssert(() -> assertThat(open).allMatch(CompletableFuture::isCompletedExceptionally));
    }
}
