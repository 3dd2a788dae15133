package library;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.japi.function.Function;
import akka.pattern.StatusReply;
import akka.stream.javadsl.Sink;
import com.typesafe.config.ConfigFactory;
import dev.earshot.log.LocalGroup;
import dev.earshot.log.Read;
import dev.earshot.log.Result;
import dev.earshot.log.typed.LogBehavior;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import dev.earshot.runtime.typed.MemberBehavior.GetStatus;
import dev.earshot.runtime.typed.MemberBehavior.Propose;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.specs.Pid;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Members, a group and a log in an application's actor system. {@code main} decides "tea" in a folder of journals, and
 * {@code apply} proposes "coffee" for the same instance and the next. It returns a line for each result.
 */
public final class Actors implements java.util.function.Function<Path, List<String>> {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    public static void main(String[] arguments) {
        ActorSystem<Void> system = system(Path.of(arguments[0]));
        System.out.println(decide(system, members(system), 1, "tea"));
        stop(system);
    }

    @Override
    public List<String> apply(Path journals) {
        List<String> lines = new ArrayList<>();
        ActorSystem<Void> system = system(journals);
        try {
            List<ActorRef<Command<String, String>>> members = members(system);
            lines.add("first " + decide(system, members, 1, "coffee"));
            lines.add("second " + decide(system, members, 2, "coffee"));
            lines.add("streamed " + MemberBehavior.decisions(members.get(0))
                    .take(2)
                    .runWith(Sink.seq(), system)
                    .toCompletableFuture()
                    .join()
                    .stream()
                    .map(decision -> decision.instance() + " " + decision.value())
                    .sorted()
                    .toList());
            CompletableFuture<MemberStatus> status = ask(system, members.get(1), GetStatus::new);
            lines.add("floor " + status.join().floor());

            Group<Integer, Integer> group = Group.of(3, LastVoting<Integer>::new).start(system);
            lines.add("group " + group.propose(List.of(7, 7, 7)).toCompletableFuture().join().of(Pid.of(2)).value());
            group.stop();

            try (LocalGroup hosts = LocalGroup.of(1)) {
                ActorRef<LogBehavior.Command<Text>> log = system.systemActorOf(
                        LogBehavior.create(hosts.open("text", Text::new).get(0)), "log", LogBehavior.props());
                CompletableFuture<Result<byte[]>> appended =
                        ask(system, log, replyTo -> new LogBehavior.Append<>(new byte[] {'a'}, replyTo));
                lines.add("appended " + new String(appended.join().value(), StandardCharsets.UTF_8));
                CompletableFuture<Result<String>> read =
                        ask(system, log, replyTo -> new LogBehavior.Query<>(Read.LINEARIZABLE, Text::toString, replyTo));
                lines.add("read " + read.join().value());
            }
        } finally {
            stop(system);
        }
        return lines;
    }

    private static ActorSystem<Void> system(Path journals) {
        Map<String, String> settings = Map.of("earshot.member.journal", journals.toString(), "akka.loglevel", "ERROR");
        return ActorSystem.create(
                Behaviors.empty(), "shop", ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()));
    }

    private static void stop(ActorSystem<Void> system) {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    private static List<ActorRef<Command<String, String>>> members(ActorSystem<Void> system) {
        List<ActorRef<Command<String, String>>> members = new ArrayList<>();
        for (int p = 0; p < 3; p++) {
            var behavior = MemberBehavior.of(LastVoting<String>::new)
                    .values(String.class)
                    .policy(RoundPolicy.timeout(Duration.ofMillis(200)))
                    .create("orders", 3, p);
            members.add(system.systemActorOf(behavior, "p" + p, MemberBehavior.props()));
        }
        return members;
    }

    private static List<String> decide(
            ActorSystem<Void> system, List<ActorRef<Command<String, String>>> members, long instance, String input) {
        List<CompletableFuture<Decision<String>>> asked = new ArrayList<>();
        members.forEach(member -> asked.add(ask(system, member, replyTo -> new Propose<>(instance, input, replyTo))));
        return asked.stream().map(decided -> decided.join().value()).toList();
    }

    private static <C, R> CompletableFuture<R> ask(
            ActorSystem<Void> system, ActorRef<C> actor, Function<ActorRef<StatusReply<R>>, C> request) {
        return AskPattern.askWithStatus(actor, request, PATIENCE, system.scheduler()).toCompletableFuture();
    }
}
