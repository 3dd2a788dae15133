package dev.earshot.log.example;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import dev.earshot.log.LocalGroup;
import dev.earshot.log.Result;
import dev.earshot.log.typed.LogBehavior;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The log actor of docs/deploy/akka.md. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogActorTest {
    @Test
    void an_actor_appends_in_a_system_that_verifies_serialization() {
        var system = ActorSystem.create(
                Behaviors.empty(),
                "application",
                ConfigFactory.parseString("akka.actor.serialize-messages = on, akka.logger-startup-timeout = 2m"));
        Duration timeout = Duration.ofMinutes(2);
        try (LocalGroup group = LocalGroup.of(1)) {
            var log = group.open("counter", Counter::new).get(0);
            var answer = new CompletableFuture<Result<byte[]>>();
            system.systemActorOf(
                    Behaviors.setup(context -> {
                        // region actor
                        var counter = context.spawn(LogBehavior.create(log), "counter", LogBehavior.props());
                        CompletionStage<Result<byte[]>> added = AskPattern.askWithStatus(
                                counter,
                                replyTo -> new LogBehavior.Append<>(new byte[] {5}, replyTo),
                                timeout,
                                system.scheduler());
                        // endregion
                        added.thenAccept(answer::complete);
                        return Behaviors.empty();
                    }),
                    "parent",
                    akka.actor.typed.Props.empty());

            assertThat(answer.join().value()).containsExactly('5');
        } finally {
            system.terminate();
        }
    }
}
