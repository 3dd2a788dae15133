package tutorial;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import dev.earshot.log.LogHost;
import dev.earshot.log.StateMachine;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.akka.cluster.ClusterCarrier;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.metrics.Meters;
import dev.earshot.runtime.node.Member;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.junit.Earshot;
import dev.earshot.verifier.junit.Verification;
import dev.earshot.verifier.report.Format;
import dev.earshot.verifier.report.Reports;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A user's module. It names Akka, Config and Micrometer without requiring them, as the API hands them on. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws Exception {
        System.out.println("module " + Protocol.class.getModule().getName());
        try (Group<Integer, Integer> group = Group.of(3, TwoThirdsVote::new).start()) {
            System.out.println("group decided "
                    + group.propose(List.of(2, 2, 2)).toCompletableFuture().join().value());
        }
        GroupConfig config = GroupConfig.read(Path.of(arguments[0]));
        config.makeTestCertificates();
        replicate(config);
        deploy(config);

        Verification verification = Earshot.verify(TwoThirdsVote.class).assertProved();
        String json = Reports.of(List.of(verification.report())).render(Format.JSON);
        System.out.println("proved, with a report: " + json.contains(Reports.JSON_FORMAT));
        Stream<?> tests = verification.tests();
        boolean hasTests = tests.count() > 0;
        System.out.println("tests for JUnit on the class path: " + hasTests);
    }

    private static void replicate(GroupConfig group) {
        StateMachine echo = new StateMachine() {
            @Override
            public byte[] apply(byte[] command) {
                return command;
            }

            @Override
            public Snapshot snapshot() {
                return out -> {};
            }

            @Override
            public void restore(InputStream in) {}
        };
        try (LogHost host = LogHost.builder().firstStart(true).join(group, "p0")) {
            System.out.println("log answered at index " + host.open("echo", echo).append(new byte[1]).join().index());
        }
    }

    private static void deploy(GroupConfig group) throws Exception {
        ClusterCarrier carrier = new ClusterCarrier(group, "p0", group.tls("p0", false, System.err::println));
        ActorSystem<Void> system = carrier.system(Behaviors.<Void>empty(), ConfigFactory.load());
        try (Member<Integer, Integer> member = Member.of(LastVoting<Integer>::new)
                .carrier(carrier)
                .meters(Meters.in(new SimpleMeterRegistry()))
                .firstStart(true)
                .join(group, "p0")) {
            System.out.println("member decided " + member.propose(1, 7).toCompletableFuture().join());
        } finally {
            system.terminate();
        }
    }
}
