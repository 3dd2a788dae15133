package tutorial;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import dev.earshot.runtime.typed.MemberBehavior.Propose;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** A member among an application's actors. */
final class InMySystem {
    private InMySystem() {}

    static CompletionStage<Decision<String>> decide(ActorContext<?> context, int process) {
        ActorSystem<?> system = context.getSystem();
        // region member
        var behavior = MemberBehavior.of(LastVoting<String>::new)
                .values(String.class)
                .joining(instance -> "nothing")
                .create("orders", 3, process);
        var backoff = SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(30), 0.2);
        ActorRef<Command<String, String>> member =
                context.spawn(Behaviors.supervise(behavior).onFailure(backoff), "orders", MemberBehavior.props());

        CompletionStage<Decision<String>> decided = AskPattern.askWithStatus(
                member, replyTo -> new Propose<>(1, "tea", replyTo), Duration.ofSeconds(30), system.scheduler());
        MemberBehavior.decisions(member).runForeach(System.out::println, system);
        // endregion
        return decided;
    }
}
