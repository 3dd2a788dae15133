package tutorial;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import com.typesafe.config.ConfigFactory;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.cluster.ClusterCarrier;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.node.Member;
import java.nio.file.Path;

/** One process of three in a JVM of its own. Takes the file of the group and the name of the process. */
public final class OneOfThree {
    private OneOfThree() {}

    /** Proposes once, and stays for the others. */
    public static void main(String[] args) {
        // region start
        GroupConfig group = GroupConfig.read(Path.of(args[0]));
        try (Member<String, String> member = Member.of(LastVoting<String>::new)
                .values(String.class)
                .firstStart(Boolean.getBoolean("first-start"))
                .join(group, args[1])) {
            member.propose(1, "the wish of " + args[1]).thenAccept(System.out::println);
            member.stopped().toCompletableFuture().join();
        }
        // endregion
    }

    /** Runs p1 in the actor system of an application. */
    static void inOwnSystem(GroupConfig group, Behavior<Void> guardian) {
        // region system
        ClusterCarrier carrier = new ClusterCarrier(group, "p1", group.tls("p1", false, System.err::println));
        ActorSystem<Void> system = carrier.system(guardian, ConfigFactory.load());
        Member<Integer, Integer> member = Member.of(LastVoting<Integer>::new).carrier(carrier).join(group, "p1");
        // endregion
        member.stopped().whenComplete((nothing, reason) -> system.terminate());
    }
}
