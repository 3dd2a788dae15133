package dev.earshot.runtime.typed;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.specs.toy.ToyLastVoting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** What the tests of members as actors share. */
final class Members {
    /** Only ends a hang. */
    static final Duration LIMIT = Duration.ofMinutes(2);

    private Members() {}

    static ActorTestKit kit(String settings) {
        return ActorTestKit.create("application", ConfigFactory.parseString("""
                akka.logger-startup-timeout = 2m
                akka.coordinated-shutdown.default-phase-timeout = 2m
                akka.actor.testkit.typed { default-timeout = 2m, single-expect-default = 2m, system-shutdown-default = 2m }
                earshot.member { journal = none, timeout = "backoff(20ms, factor 2, cap 5s)" }
                """ + settings));
    }

    static MemberBehavior<String, String, ToyLastVoting<String>> voting() {
        return MemberBehavior.of(ToyLastVoting<String>::new).values(String.class);
    }

    static CompletableFuture<String> propose(
            ActorTestKit kit, ActorRef<Command<String, String>> member, long instance, String input) {
        CompletionStage<Decision<String>> decided = AskPattern.askWithStatus(
                member, replyTo -> new MemberBehavior.Propose<>(instance, input, replyTo), LIMIT, kit.scheduler());
        return decided.thenApply(Decision::value).toCompletableFuture();
    }

    static MemberStatus status(ActorTestKit kit, ActorRef<Command<String, String>> member) {
        CompletionStage<MemberStatus> status =
                AskPattern.askWithStatus(member, MemberBehavior.GetStatus::new, LIMIT, kit.scheduler());
        return status.toCompletableFuture().join();
    }

    static void await(ActorTestKit kit, BooleanSupplier condition) {
        kit.createTestProbe()
                .awaitAssert(
                        LIMIT,
                        Duration.ofMillis(20),
                        () -> assertThat(condition.getAsBoolean()).isTrue());
    }

    /** Spawns and watches a member, and returns why it fails. */
    static <T> Throwable failureOf(ActorTestKit kit, Behavior<T> member) {
        TestProbe<Throwable> failures = kit.createTestProbe();
        kit.spawn(Behaviors.<Void>setup(context -> {
            context.watch(context.spawn(member, "member"));
            return Behaviors.receive(Void.class)
                    .onSignal(ChildFailed.class, failed -> {
                        failures.ref().tell(failed.getCause());
                        return Behaviors.stopped();
                    })
                    .build();
        }));
        Throwable failure = failures.receiveMessage();
        return failure instanceof akka.actor.ActorInitializationException ? failure.getCause() : failure;
    }
}
