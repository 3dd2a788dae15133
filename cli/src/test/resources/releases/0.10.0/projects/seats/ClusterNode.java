package org.example;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.typed.MemberBehavior;
import java.util.List;

/** A node of an Akka Cluster that books seats. */
public final class ClusterNode {
    private ClusterNode() {}

    /** Takes the number of the process. */
    public static void main(String[] args) {
        start(MemberBehavior.of(MyLastVoting<String>::new), Integer.parseInt(args[0]));
    }

    /** Starts the node of a process. */
    public static ActorSystem<Void> start(MemberBehavior<String, String, ?> algorithm, int process) {
        Config common = ConfigFactory.load();
        List<Integer> ports = common.getIntList("ports");
        Config config = ConfigFactory.parseString("akka.remote.artery.canonical.port = " + ports.get(process))
                .withFallback(process == 0 ? common.getConfig("first-seed") : ConfigFactory.empty())
                .withFallback(common);
        var seats = Seats.create(
                algorithm,
                ports.size(),
                process,
                common.getInt("http" + process),
                address -> System.out.println("p" + process + " takes claims: curl -X PUT -d alice " + address + "12"));
        return ActorSystem.create(seats, "application", config);
    }
}
