package blocks;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import com.typesafe.config.ConfigFactory;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import dev.earshot.runtime.typed.MemberBehavior.Propose;
import dev.earshot.runtime.typed.MemberBehavior.Read;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The examples of docs/deploy/akka.md, in a system that verifies the serialization of its messages. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AkkaManualTest {
    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("""
            akka.actor.serialize-messages = on
            akka.logger-startup-timeout = 2m
            akka.actor.testkit.typed { default-timeout = 2m, system-shutdown-default = 2m }
            earshot.member.journal = none
            """));
    private final ActorSystem<?> system = kit.system();
    private final Duration timeout = Duration.ofMinutes(2);

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private static ActorRef<Command<String, String>> spawn(ActorContext<?> context, int process) {
        // region member
        var behavior = MemberBehavior.of(LastVoting<String>::new)
                .values(String.class)
                .sharingProposals()
                .create("orders", 3, process);
        var backoff = SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(30), 0.2);
        ActorRef<Command<String, String>> member = context.spawn(
                Behaviors.supervise(behavior).onFailure(backoff), "orders-" + process, MemberBehavior.props());
        // endregion
        return member;
    }

    private ActorRef<Command<String, String>> node(int process) {
        var spawned = new CompletableFuture<ActorRef<Command<String, String>>>();
        kit.spawn(Behaviors.setup(context -> {
            spawned.complete(spawn(context, process));
            return Behaviors.empty();
        }));
        return spawned.join();
    }

    @Test
    void a_lone_proposal_is_decided_and_streamed() {
        var member = Stream.of(0, 1, 2).map(this::node).toList().get(0);
        var seen = new CompletableFuture<Decision<String>>();
        akka.japi.function.Procedure<Decision<String>> handler = seen::complete;

        // region propose
        CompletionStage<Decision<String>> decided = AskPattern.askWithStatus(
                member, replyTo -> new Propose<>(1, "tea", replyTo), timeout, system.scheduler());
        // endregion
        // region stream
        CompletionStage<Done> ended = MemberBehavior.decisionsFrom(member, 1).runForeach(handler, system);
        // endregion

        assertThat(decided.toCompletableFuture().join())
                .isEqualTo(new Decision<>(0, 1, "tea"))
                .isEqualTo(seen.join());
        assertThat(ended).isNotDone();

        // region read
        CompletionStage<Optional<Decision<String>>> known =
                AskPattern.askWithStatus(member, replyTo -> new Read<>(1, replyTo), timeout, system.scheduler());
        // endregion

        assertThat(known.toCompletableFuture().join()).contains(new Decision<>(0, 1, "tea"));
    }

    // region test
    record Order(UUID id, Instant at, String drink) {}

    @Test
    void the_only_order_wins() {
        var builder = MemberBehavior.of(LastVoting<Order>::new)
                .values(Order.class)
                .sharingProposals()
                .disk(MemoryDisk::new);
        var members = Stream.of(0, 1, 2)
                .map(p -> kit.spawn(builder.create("orders", 3, p)))
                .toList();
        var order = new Order(UUID.randomUUID(), Instant.now(), "tea");
        var replies = kit.<StatusReply<Decision<Order>>>createTestProbe();

        members.get(2).tell(new Propose<>(1, order, replies.ref()));

        assertThat(replies.receiveMessage(timeout).getValue().value()).isEqualTo(order);
    }
    // endregion

    @Test
    void a_group_decides() {
        try (var group = Group.of(3, LastVoting<Integer>::new).start(system)) {
            assertThat(group.propose(List.of(7, 7, 7))
                            .toCompletableFuture()
                            .join()
                            .value())
                    .isEqualTo(7);
        }
    }
}
