package dev.earshot.log.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogException;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.Result;
import dev.earshot.log.example.Counter;
import dev.earshot.log.typed.LogBehavior.Command;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogBehaviorTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final ActorSystem<Void> system = ActorSystem.create(
            Behaviors.empty(),
            "application",
            ConfigFactory.parseString("earshot.log.mailbox.capacity = 8, akka.logger-startup-timeout = 2m"));
    private final LocalGroup group = LocalGroup.of(1);
    private final ReplicatedLog<Counter> log =
            group.open("counter", Counter::new).get(0);
    private final CompletableFuture<Terminated> ended = new CompletableFuture<>();

    @AfterEach
    void stop() {
        group.close();
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    private ActorRef<Command<Counter>> watched(Behavior<Command<Counter>> behavior) {
        CompletableFuture<ActorRef<Command<Counter>>> child = new CompletableFuture<>();
        Behavior<Void> parent = Behaviors.setup(context -> {
            child.complete(context.spawn(behavior, "log", LogBehavior.props()));
            context.watch(child.join());
            return Behaviors.receive(Void.class)
                    .onSignal(Terminated.class, signal -> {
                        ended.complete(signal);
                        return Behaviors.stopped();
                    })
                    .build();
        });
        system.systemActorOf(parent, "parent", Props.empty());
        return child.join();
    }

    private CompletableFuture<String> append(ActorRef<Command<Counter>> actor, byte... command) {
        CompletionStage<Result<byte[]>> answer = AskPattern.askWithStatus(
                actor, replyTo -> new LogBehavior.Append<>(command, replyTo), LIMIT, system.scheduler());
        return answer.thenApply(it -> new String(it.value(), StandardCharsets.UTF_8))
                .toCompletableFuture();
    }

    @Test
    void commands_are_applied_in_order_overload_is_answered_and_the_actor_ends_with_the_log() {
        CompletableFuture<Behavior<Command<Counter>>> blocked = new CompletableFuture<>();
        var actor = watched(Behaviors.setup(context -> blocked.join()));
        var sums = IntStream.rangeClosed(1, 8)
                .mapToObj(i -> append(actor, (byte) i))
                .toList();
        assertThatThrownBy(append(actor, (byte) 9)::join).hasCauseInstanceOf(RejectedExecutionException.class);

        blocked.complete(LogBehavior.create(log));

        assertThat(sums).map(CompletableFuture::join).containsExactly("1", "3", "6", "10", "15", "21", "28", "36");
        CompletionStage<Result<String>> read = AskPattern.askWithStatus(
                actor,
                replyTo -> new LogBehavior.Query<>(Read.LINEARIZABLE, counter -> "seen", replyTo),
                LIMIT,
                system.scheduler());
        assertThat(read.toCompletableFuture().join()).isEqualTo(new Result<>("seen", 8));
        assertThatThrownBy(append(actor, new byte[ReplicatedLog.MAX_COMMAND_BYTES + 1])::join)
                .hasCauseInstanceOf(LogException.class);
        log.close();
        assertThat(ended.join()).isNotInstanceOf(ChildFailed.class);
    }

    @Test
    void the_actor_fails_when_the_state_machine_throws() {
        var actor = watched(LogBehavior.create(log));

        assertThatThrownBy(append(actor)::join).hasCauseInstanceOf(LogException.class);

        assertThat(ended.join())
                .isInstanceOfSatisfying(
                        ChildFailed.class,
                        failed -> assertThat(failed.getCause()).isInstanceOf(LogException.class));
    }
}
