package library;

import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import akka.stream.javadsl.Sink;
import com.typesafe.config.ConfigFactory;
import dev.earshot.log.Read;
import dev.earshot.log.typed.LogBehavior;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.DecisionGapException;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import dev.earshot.runtime.typed.MemberBehavior.GetStatus;
import dev.earshot.runtime.typed.MemberBehavior.Propose;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Members that share proposals and stream decisions. {@code main} leaves a folder of journals, in which p2 of "orders"
 * has missed two decisions and the only member of "many" has forgotten some. {@code apply} goes on with them, and returns
 * a line for each result.
 */
public final class Streaming implements Function<Path, List<String>> {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** An input and a result. */
    public record Order(UUID id, Instant at, String drink) {}

    public static void main(String[] arguments) {
        for (int running = 3; running >= 2; running--) {
            ActorSystem<Void> system = system(Path.of(arguments[0]));
            List<ActorRef<Command<Order, Order>>> members = members(system, "orders", 3, running);
            if (running == 3) {
                members.forEach(member -> decide(system, member, 1, "tea"));
                ActorRef<Command<Order, Order>> alone = members(system, "many", 1, 1).get(0);
                for (int instance = 1; instance <= 100; instance++) {
                    decide(system, alone, instance, "water");
                }
            } else {
                decide(system, members.get(0), 2, "milk");
                decide(system, members.get(1), 3, "juice");
            }
            stop(system);
        }
    }

    @Override
    public List<String> apply(Path journals) {
        List<String> lines = new ArrayList<>();
        ActorSystem<Void> system = system(journals);
        try {
            List<ActorRef<Command<Order, Order>>> members = members(system, "orders", 3, 3);
            lines.add("again " + decide(system, members.get(0), 1, "coffee"));
            lines.add("alone " + decide(system, members.get(1), 4, "coffee"));
            Map<Long, Order> streamed = new TreeMap<>();
            MemberBehavior.decisionsFrom(members.get(2), 2)
                    .takeWhile(decision -> {
                        streamed.put(decision.instance(), decision.value());
                        return streamed.size() < 3;
                    })
                    .completionTimeout(PATIENCE)
                    .runWith(Sink.ignore(), system)
                    .toCompletableFuture()
                    .join();
            streamed.forEach((instance, order) -> lines.add("streamed " + instance + " " + order));

            try {
                MemberBehavior.decisionsFrom(members(system, "many", 1, 1).get(0), 1)
                        .completionTimeout(PATIENCE)
                        .runWith(Sink.ignore(), system)
                        .toCompletableFuture()
                        .join();
            } catch (CompletionException e) {
                DecisionGapException gap = (DecisionGapException) e.getCause();
                lines.add("gap from " + gap.first() + " to before the last " + (gap.last() > 1 && gap.last() < 100));
            }

            Command<Order, Order> ofMember = new GetStatus<>(system.ignoreRef());
            LogBehavior.Command<Text> ofLog = new LogBehavior.Append<>(new byte[0], system.ignoreRef());
            List<NoSerializationVerificationNeeded> local = List.of(
                    ofMember,
                    new Propose<Order, Order>(1, order(1, "tea"), system.ignoreRef()),
                    ofLog,
                    new LogBehavior.Query<Text, String>(Read.STALE, Text::toString, system.ignoreRef()));
            lines.add("local " + local.stream().map(it -> it.getClass().getSimpleName()).toList());
        } finally {
            stop(system);
        }
        return lines;
    }

    private static ActorSystem<Void> system(Path journals) {
        Map<String, Object> settings = Map.of(
                "earshot.member.journal", journals.toString(), "earshot.member.results", 16, "akka.loglevel", "ERROR");
        return ActorSystem.create(
                Behaviors.empty(), "shop", ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()));
    }

    private static void stop(ActorSystem<Void> system) {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    private static List<ActorRef<Command<Order, Order>>> members(
            ActorSystem<Void> system, String group, int n, int running) {
        var builder = MemberBehavior.of(LastVoting<Order>::new).values(Order.class).sharingProposals();
        List<ActorRef<Command<Order, Order>>> members = new ArrayList<>();
        for (int p = 0; p < running; p++) {
            members.add(system.systemActorOf(builder.create(group, n, p), group + p, MemberBehavior.props()));
        }
        return members;
    }

    private static Order order(long instance, String drink) {
        return new Order(new UUID(-1, instance), Instant.ofEpochSecond(1_800_000_000, instance), drink);
    }

    private static Order decide(
            ActorSystem<Void> system, ActorRef<Command<Order, Order>> member, long instance, String drink) {
        return AskPattern.askWithStatus(
                        member,
                        (ActorRef<StatusReply<Decision<Order>>> replyTo) ->
                                new Propose<>(instance, order(instance, drink), replyTo),
                        PATIENCE,
                        system.scheduler())
                .toCompletableFuture()
                .join()
                .value();
    }
}
