package dev.earshot.runtime.akka.cluster;

import akka.actor.Address;
import akka.actor.AllDeadLetters;
import akka.actor.BootstrapSetup;
import akka.actor.ExtendedActorSystem;
import akka.actor.PoisonPill;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.Props;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.JoinSeedNodes;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Endpoint;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Carries frames over Artery TCP between the nodes of an Akka Cluster. They go to the addresses in the file, whether or
 * not the cluster considers a node up or reachable. The cluster's view is only a {@linkplain #hint hint} for operators.
 *
 * <p>If a peer is silent, the carrier looks its name up again and connects anew.
 */
public final class ClusterCarrier implements Carrier {
    private static final String SYSTEM = "earshot";
    private static final String DISPATCHER = "akka.remote.default-remote-dispatcher";

    private final GroupConfig group;
    private final Endpoint own;
    private final Optional<Tls> tls;
    private final AtomicLong dropped = new AtomicLong();
    private final Consumer<String> notices;
    private List<MemberLink> links = List.of();
    private akka.actor.ActorRef healer;
    private ActorSystem<?> system;
    private boolean owned;

    /** For the process with this name, with what {@link GroupConfig#tls} gives for it. Nothing is started yet. */
    public ClusterCarrier(GroupConfig group, String process, Optional<Tls> tls) {
        this(group, process, tls, notice -> MemberLog.info(process + " " + notice));
    }

    /**
     * The same, with notices for the caller, such as that a peer's name does not resolve.
     *
     * @param notices takes sentences whose subject is the process, from any thread
     */
    public ClusterCarrier(GroupConfig group, String process, Optional<Tls> tls, Consumer<String> notices) {
        if (group.keys().isPresent() != tls.isPresent()) {
            throw new IllegalArgumentException(
                    "the carrier must use TLS if and only if its group does; pass the result of GroupConfig.tls");
        }
        this.group = group;
        this.own = group.members().get(group.indexOf(process));
        this.tls = tls;
        this.notices = notices;
    }

    /**
     * Starts the caller's actor system, in which this carrier will run. The caller terminates it. Earshot sets its
     * addresses and TLS, and disables downing, because sender authentication depends on these.
     *
     * <p>It overrides these settings under {@code akka}, and logs a warning for each that the caller gave another
     * value. Healing also aborts the application's connections to a silent member. To keep a system as it is, spawn a
     * {@code MemberBehavior} in it.
     *
     * <ul>
     *   <li>{@code actor}: provider = cluster, allow-java-serialization = off
     *   <li>{@code cluster}: downing-provider-class = "", run-coordinated-shutdown-when-down = off,
     *       configuration-compatibility-check.enforce-on-join = off, jmx.enabled = off, seed-node-timeout = 2s
     *   <li>{@code coordinated-shutdown.phases}: cluster-leave.timeout = 300ms, cluster-exiting.timeout = 300ms,
     *       cluster-exiting-done.timeout = 300ms
     *   <li>{@code io.tcp}: worker-dispatcher = akka.remote.default-remote-dispatcher
     *   <li>{@code remote.default-remote-dispatcher.fork-join-executor}: parallelism-min = 1, parallelism-max = 1
     *   <li>{@code remote.deployment}: enable-allow-list = on, allowed-actor-classes = []
     *   <li>{@code remote.artery}: transport, canonical.hostname, canonical.port, bind.hostname, bind.port and the
     *       TLS engines follow the group file; bind.bind-timeout = 60s; trusted-selection-paths gains a path
     *   <li>{@code remote.artery.advanced}: outbound-message-queue-size = 256, inbound-lanes = 1,
     *       shutdown-flush-timeout = 100ms, handshake-retry-interval = 250ms, outbound-restart-backoff = 150ms,
     *       tcp.connection-timeout = 2s, outbound-max-restarts = 1000000000, inbound-max-restarts = 1000000000,
     *       quarantine-idle-outbound-after = 200d, give-up-system-message-after = 200d,
     *       compression.actor-refs.max = off, compression.manifests.max = off
     * </ul>
     *
     * @param settings all other settings, such as {@code ConfigFactory.load()}
     * @throws RefusedException if the port is in use
     */
    public <T> ActorSystem<T> system(Behavior<T> guardian, Config settings) {
        Connection.drop(own.listen(own.port()));
        Config given =
                settings.withFallback(ConfigFactory.defaultReferenceUnresolved(ActorSystem.class.getClassLoader()));
        Config all = ConfigFactory.parseMap(Map.of(
                        "transport",
                        tls.isPresent() ? "tls-tcp" : "tcp",
                        "canonical.hostname",
                        host(own),
                        "canonical.port",
                        own.port(),
                        "bind.hostname",
                        own.bind(),
                        "bind.port",
                        own.port()))
                .atPath("akka.remote.artery")
                .withFallback(resource("earshot-cluster.conf"))
                .withFallback(given)
                .resolve();
        IgnoredSettings.of(given, all).forEach(line -> MemberLog.warn("ClusterCarrier.system " + line));
        ActorSystemSetup setup =
                ActorSystemSetup.create(BootstrapSetup.create(all).withClassloader(ActorSystem.class.getClassLoader()));
        if (tls.isPresent()) {
            setup = setup.withSetup(
                    SSLEngineProviderSetup.create(any -> new MemberEngines(group, tls.get(), new Handshakes())));
        }
        try {
            ActorSystem<T> created = ActorSystem.create(guardian, SYSTEM, setup);
            system = created;
            return created;
        } catch (akka.remote.RemoteTransportException e) {
            throw own.unbound(own.port(), e);
        }
    }

    private static Config resource(String name) {
        return ConfigFactory.parseResources(ClusterCarrier.class.getClassLoader(), name);
    }

    static String host(Endpoint member) {
        return member.host().contains(":") ? "[" + member.host() + "]" : member.host();
    }

    static Address address(Endpoint member) {
        return new Address("akka", SYSTEM, host(member), member.port());
    }

    @Override
    public void open(Consumer<byte[]> frames, Consumer<RuntimeException> failed) {
        if (system == null) {
            system(Behaviors.empty(), resource("earshot-akka.conf"));
            owned = true;
        }
        system.systemActorOf(
                passing(byte[].class, frames),
                MemberLink.GATE,
                MailboxSelector.bounded(1024).withDispatcherFromConfig(DISPATCHER));
        ActorRef<AllDeadLetters> counter =
                system.systemActorOf(passing(AllDeadLetters.class, this::count), "earshot-dropped", Props.empty());
        system.eventStream().tell(new EventStream.Subscribe<>(AllDeadLetters.class, counter));
        link(failed);
        Cluster.get(system)
                .manager()
                .tell(new JoinSeedNodes(
                        group.members().stream().map(ClusterCarrier::address).toList()));
        system.getWhenTerminated()
                .thenRun(() -> failed.accept(
                        new RefusedException("the actor system of the member has terminated; start the member again")));
    }

    private void link(Consumer<RuntimeException> failed) {
        ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
        ArteryInternals artery = new ArteryInternals(classic);
        links = IntStream.range(0, group.n())
                .mapToObj(p -> new MemberLink("p" + p, group.members().get(p), artery))
                .toList();
        MemberLink self = links.get(group.members().indexOf(own));
        List<MemberLink> others = links.stream().filter(link -> link != self).toList();
        MemberAddressCache locator = new MemberAddressCache(own, artery, notices, failed);
        others.forEach(locator::adopt);
        healer = classic.systemActorOf(
                akka.actor.Props.create(
                                ConnectionHealer.class, () -> new ConnectionHealer(self, others, artery, locator, tls))
                        .withDispatcher(DISPATCHER),
                ConnectionHealer.NAME);
    }

    private void count(AllDeadLetters letter) {
        if (letter.message() instanceof byte[]) {
            dropped.incrementAndGet();
        }
    }

    /** Another node can send an actor anything, so the type is checked. */
    private static <T> Behavior<T> passing(Class<T> type, Consumer<T> to) {
        return Behaviors.receive(Object.class)
                .onMessage(type, message -> {
                    to.accept(message);
                    return Behaviors.same();
                })
                .build()
                .narrow();
    }

    @Override
    public void send(int to, byte[] frame) {
        links.get(to).send(frame);
    }

    @Override
    public String hint(int process) {
        CurrentClusterState state = Cluster.get(system).state();
        for (akka.cluster.Member node : state.getMembers()) {
            if (node.address().equals(address(group.members().get(process)))) {
                return state.getUnreachable().contains(node)
                        ? "unreachable"
                        : node.status().toString().toLowerCase(Locale.ROOT);
            }
        }
        return "outside";
    }

    @Override
    public long dropped() {
        return dropped.get();
    }

    @Override
    public void close() {
        if (healer != null) {
            healer.tell(PoisonPill.getInstance(), akka.actor.ActorRef.noSender());
        }
        if (owned) {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
    }
}
