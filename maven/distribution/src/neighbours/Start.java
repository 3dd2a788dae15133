package org.example;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.serialization.SerializationExtension;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.runtime.typed.MemberBehavior.Propose;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Uses members, a group, Akka's Jackson serializers and the named neighbours in one cluster node, and logs the values. */
public class Start {
    public record AsJson(String drink, double price) {}

    public record AsCbor(String drink, double price) {}

    public static void main(String[] neighbours) {
        try {
            run(neighbours);
        } catch (Throwable e) {
            e.printStackTrace();
        }
        Runtime.getRuntime().halt(0);
    }

    private static void run(String[] neighbours) throws Exception {
        var config = ConfigFactory.parseString("""
                earshot.member.journal = ${user.dir}/journal
                akka.remote.artery.canonical.port = 0
                akka.cluster { seed-nodes = [], sharding.remember-entities = on }
                akka.actor.serialization-bindings {
                  "org.example.Start$AsJson" = jackson-json
                  "org.example.Start$AsCbor" = jackson-cbor
                }
                """);
        var system = ActorSystem.create(Behaviors.empty(), "application", config.withFallback(ConfigFactory.load()).resolve());
        Cluster.get(system).manager().tell(Join.create(system.address()));
        var builder = MemberBehavior.of(MyLastVoting<String>::new).values(String.class).sharingProposals().firstStart(true);
        var members = Stream.of(0, 1, 2)
                .map(p -> system.systemActorOf(builder.create("orders", 3, p), "p" + p, MemberBehavior.props()))
                .toList();
        CompletionStage<Decision<String>> decided = AskPattern.askWithStatus(
                members.get(0), to -> new Propose<>(1, "tea", to), Duration.ofMinutes(2), system.scheduler());
        for (String name : neighbours) {
            Class.forName("org.example." + name).getMethod("use", ActorSystem.class).invoke(null, system);
        }
        var serialization = SerializationExtension.get(system);
        var group = Group.of(3, MyLastVoting<Integer>::new).start(system);
        system.log().warn(
                "got {} {} {} {}",
                decided.toCompletableFuture().join().value(),
                group.propose(List.of(7, 7, 7)).toCompletableFuture().join().value(),
                serialization.deserialize(serialization.serialize(new AsJson("a", 1.5)).get(), AsJson.class).get().price(),
                serialization.deserialize(serialization.serialize(new AsCbor("b", 2.5)).get(), AsCbor.class).get().price());
    }
}
