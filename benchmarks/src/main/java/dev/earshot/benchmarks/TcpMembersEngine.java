package dev.earshot.benchmarks;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.JoinSeedNodes;
import akka.pattern.StatusReply;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Three members of LastVoting in this JVM, each in its own actor system, over loopback TCP. Each proposes its inputs. */
@NullMarked
final class TcpMembersEngine implements Engine {
    private static final int N = 3;
    private static final String ONE_THREAD = """
            akka.remote.artery.advanced.inbound-lanes = 1
            akka.remote.default-remote-dispatcher.fork-join-executor.parallelism-max = 1
            akka.io.tcp.worker-dispatcher = akka.remote.default-remote-dispatcher
            """;

    private final List<Proposer> proposers =
            Stream.generate(Proposer::new).limit(N).toList();
    private final List<Runnable> closing = new ArrayList<>();
    private final Semaphore idle = new Semaphore(0);
    private volatile @Nullable Throwable failure;
    private volatile long end;
    private int inFlight = 1;

    private final class Proposer {
        final AtomicLong last = new AtomicLong();
        LongConsumer propose = instance -> {};

        void next(@Nullable Throwable thrown) {
            if (thrown != null) {
                failure = thrown;
            }
            long instance = last.incrementAndGet();
            if (instance > end) {
                idle.release();
            } else {
                propose.accept(instance);
            }
        }
    }

    static TcpMembersEngine standAlone(Path folder, boolean journal) throws IOException {
        TcpMembersEngine engine = new TcpMembersEngine();
        GroupConfig group = GroupConfig.read(
                Loopback.write(folder, N, "policy.timeout = 1s\n" + (journal ? "" : "journal = none")));
        for (int p = 0; p < N; p++) {
            int self = p;
            Proposer proposer = engine.proposers.get(p);
            Member<Object, Object> member = Member.ofAny(Algorithm.LAST_VOTING.protocol())
                    .firstStart(true)
                    .join(group, "p" + p);
            engine.closing.add(member::close);
            proposer.propose =
                    instance -> member.propose(instance, self).whenComplete((value, thrown) -> proposer.next(thrown));
        }
        return engine;
    }

    /**
     * Members as actors.
     *
     * @param tuned whether threads are as in a stand-alone member: one for Artery, and one for rounds and proposer
     */
    static TcpMembersEngine actors(Path folder, boolean journal, boolean tuned) {
        TcpMembersEngine engine = new TcpMembersEngine();
        Config config = ConfigFactory.parseMap(Map.of(
                        "akka.actor.provider",
                        "cluster",
                        "akka.cluster.jmx.enabled",
                        false,
                        "akka.remote.artery.canonical.hostname",
                        "127.0.0.1",
                        "akka.remote.artery.canonical.port",
                        0,
                        "earshot.member.timeout",
                        "1s",
                        "earshot.member.journal",
                        journal ? folder.toString() : "none"))
                .withFallback(ConfigFactory.parseString(tuned ? ONE_THREAD : ""));
        List<ActorSystem<Void>> systems = Stream.generate(
                        () -> ActorSystem.<Void>create(Behaviors.empty(), "application", ConfigFactory.load(config)))
                .limit(N)
                .toList();
        for (int p = 0; p < N; p++) {
            int self = p;
            Proposer proposer = engine.proposers.get(p);
            ActorSystem<Void> system = systems.get(p);
            engine.closing.add(system::terminate);
            Cluster.get(system)
                    .manager()
                    .tell(new JoinSeedNodes(List.of(systems.get(0).address())));
            ActorRef<Command<Object, Object>> member = system.systemActorOf(
                    MemberBehavior.ofAny(Algorithm.LAST_VOTING.protocol())
                            .firstStart(true)
                            .create("actors", N, p),
                    "member",
                    MemberBehavior.props());
            Behavior<StatusReply<Decision<Object>>> replies = Behaviors.receiveMessage(reply -> {
                proposer.next(reply.isError() ? reply.getError() : null);
                return Behaviors.same();
            });
            var replyTo = system.systemActorOf(
                    replies,
                    "proposer",
                    tuned ? Props.empty().withDispatcherFromConfig("earshot.rounds-dispatcher") : Props.empty());
            proposer.propose = instance -> member.tell(new MemberBehavior.Propose<>(instance, self, replyTo));
        }
        return engine;
    }

    TcpMembersEngine inFlight(int instances) {
        inFlight = instances;
        return this;
    }

    /** All wait for each other after each stretch, so that none falls behind by more than the others retain. */
    @Override
    public long run(long nanos) {
        long before = end;
        long until = System.nanoTime() + nanos;
        do {
            long done = end;
            end = done + Math.min(8192, 32 * inFlight);
            for (Proposer proposer : proposers) {
                proposer.last.set(done);
                IntStream.range(0, inFlight).forEach(i -> proposer.next(null));
            }
            idle.acquireUninterruptibly(N * inFlight);
            if (failure != null) {
                throw new AssertionError("no decision", failure);
            }
        } while (System.nanoTime() < until);
        return end - before;
    }

    @Override
    public void close() {
        closing.forEach(Runnable::run);
    }
}
