package org.example;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.RestartSettings;
import akka.stream.javadsl.RestartSource;
import akka.stream.javadsl.Source;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import dev.earshot.runtime.wire.MemberStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A node of an Akka Cluster with one member of a group. It starts an instance each second, and prints decisions. */
public final class ClusterNode {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private ClusterNode() {}

    /** Takes the number of the process. */
    public static void main(String[] args) {
        start(MemberBehavior.of(MyLastVoting<Integer>::new), Integer.parseInt(args[0]));
    }

    /** Starts the node of a process. */
    public static ActorSystem<Void> start(MemberBehavior<Integer, Integer, ?> algorithm, int process) {
        List<Integer> ports = ConfigFactory.load().getIntList("ports");
        Behavior<Command<Integer, Integer>> member =
                algorithm.joining(instance -> input(instance, process)).create("votes", ports.size(), process);
        Config config = ConfigFactory.parseString("akka.remote.artery.canonical.port = " + ports.get(process))
                .withFallback(ConfigFactory.load());
        return ActorSystem.create(guardian(member, process), "application", config);
    }

    /** The last digit of a decision tells whose input it was. */
    private static int input(long instance, int process) {
        return (int) (10 * instance + process);
    }

    private static Behavior<Void> guardian(Behavior<Command<Integer, Integer>> behavior, int process) {
        return Behaviors.setup(context -> {
            ActorSystem<Void> system = context.getSystem();
            ActorRef<Command<Integer, Integer>> member = context.spawn(
                    Behaviors.supervise(behavior).onFailure(SupervisorStrategy.restartWithBackoff(SECOND, TIMEOUT, 0.2)),
                    "member",
                    MemberBehavior.props());

            RestartSettings again = RestartSettings.create(SECOND, TIMEOUT, 0.2);
            RestartSource.withBackoff(again, () -> MemberBehavior.decisions(member))
                    .map(it -> "p" + process + " decided " + it.value() + " in instance " + it.instance())
                    .runForeach(System.out::println, system);
            Source.tick(SECOND, SECOND, "tick")
                    .watch(Adapter.toClassic(member))
                    .mapAsync(1, tick -> proposeNext(member, process, system).handle((decision, failure) -> {
                        if (failure != null) {
                            system.log().info("p{} has no decision: {}", process, failure.getMessage());
                        }
                        return tick;
                    }))
                    .run(system);
            return Behaviors.empty();
        });
    }

    private static CompletionStage<Decision<Integer>> proposeNext(
            ActorRef<Command<Integer, Integer>> member, int process, ActorSystem<?> system) {
        CompletionStage<MemberStatus> status =
                AskPattern.askWithStatus(member, MemberBehavior.GetStatus::new, TIMEOUT, system.scheduler());
        return status.thenApply(it -> it.highest() + 1)
                .thenCompose(next -> AskPattern.askWithStatus(
                        member,
                        replyTo -> new MemberBehavior.Propose<>(next, input(next, process), replyTo),
                        TIMEOUT,
                        system.scheduler()));
    }
}
