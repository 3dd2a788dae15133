package dev.earshot.runtime.typed;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.typed.Cluster;
import dev.earshot.runtime.akka.cluster.MemberLog;
import dev.earshot.runtime.core.RefusedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the other members through the receptionist, and carries frames as byte arrays, which Akka can serialize.
 *
 * <p>Each member registers a child, its gate, whose name has the process and the time of registration. Of several gates
 * of one process, all use the oldest, reachable or not. A younger member is silent meanwhile, and fails if the oldest
 * shows that it is alive. Listings may differ between nodes, so safety rests on the machine's admission and not on this.
 *
 * <p>If the configuration names nodes, a member also {@linkplain GateDirectory announces} its gate to them, without
 * waiting for the cluster. An announced gate hides those that the receptionist lists for its process on its node, which
 * are of an earlier start.
 */
final class MemberDiscovery {
    private static final Pattern NAME = Pattern.compile("p(\\d{1,9})-(\\d{1,18})-\\p{XDigit}+");
    private static final int WAITING_FRAMES = 1024;
    private static final long OBJECTION_NANOS = 500_000_000;
    private static final long ANNOUNCEMENT_NANOS = 500_000_000;

    private record Gate(int process, long since, ActorRef<Object> actor) {
        boolean hides(Gate other) {
            return process == other.process
                    && actor.path().address().equals(other.actor.path().address());
        }
    }

    private final ActorContext<?> context;
    private final MemberSetup<?> setup;
    private final Consumer<byte[]> frames;
    private final ServiceKey<Object> key;
    private final ActorRef<Receptionist.Listing> listener;

    private final List<Address> nodes;

    private volatile List<Gate> listed = List.of();
    private volatile List<Gate> announced = List.of();

    /** The gates of each process, the oldest first. */
    private volatile Map<Integer, List<Gate>> gates = Map.of();

    /** The path of an older member that has objected to this one. */
    private volatile @Nullable String holder;

    private volatile @Nullable ActorRef<Object> own;
    private long lastObjection = System.nanoTime();
    private long nextAnnouncement = System.nanoTime();
    private boolean isRegistered;
    private String lastNotice = "";

    /** Subscribes to the group's listing. Frames are handed over on another thread. */
    MemberDiscovery(ActorContext<?> context, MemberSetup<?> setup, List<Address> nodes, Consumer<byte[]> frames) {
        this.nodes = nodes;
        this.context = context;
        this.setup = setup;
        this.frames = frames;
        this.key = ServiceKey.create(Object.class, "earshot-" + setup.group());
        this.listener = context.spawnAnonymous(Behaviors.receiveMessage(this::listed));
        context.getSystem().receptionist().tell(Receptionist.subscribe(key, listener));
    }

    private Behavior<Receptionist.Listing> listed(Receptionist.Listing listing) {
        listed = parsed(listing.getAllServiceInstances(key));
        merge();
        return Behaviors.same();
    }

    private static List<Gate> parsed(Collection<ActorRef<Object>> actors) {
        List<Gate> all = new ArrayList<>();
        for (ActorRef<Object> actor : actors) {
            Matcher name = NAME.matcher(actor.path().name());
            if (name.matches()) {
                all.add(new Gate(Integer.parseInt(name.group(1)), Long.parseLong(name.group(2)), actor));
            }
        }
        return all;
    }

    /** The member and its listener call this, each on its own thread. */
    private synchronized void merge() {
        List<Gate> all = new ArrayList<>(announced);
        listed.stream()
                .filter(gate -> announced.stream().noneMatch(it -> it.hides(gate)))
                .forEach(all::add);
        all.sort(Comparator.comparingLong(Gate::since)
                .thenComparing(gate -> gate.actor().path().name()));
        gates = all.stream().collect(Collectors.groupingBy(Gate::process));
    }

    private Behavior<Object> arrived(Object message) {
        if (message instanceof byte[] frame && isOldest(gatesOf(setup.self()))) {
            frames.accept(frame);
        } else if (message instanceof String path) {
            holder = path;
        }
        return Behaviors.same();
    }

    private List<Gate> gatesOf(int process) {
        return gates.getOrDefault(process, List.of());
    }

    private boolean isOldest(List<Gate> claims) {
        return !claims.isEmpty() && claims.get(0).actor().equals(own);
    }

    /**
     * Registers once the node is in the cluster, announces itself, and objects to younger claims of the process.
     *
     * @throws RefusedException if an older one has objected
     */
    void maintain(long now) {
        String older = holder;
        if (older != null) {
            throw setup.takenBy(older);
        }
        List<Gate> claims = gatesOf(setup.self());
        if (!isRegistered && hasJoined()) {
            isRegistered = true;
            context.getSystem().receptionist().tell(Receptionist.register(key, ownGate(claims)));
        } else if (!isRegistered && nodes.isEmpty()) {
            waitsUntil("its node has joined the cluster");
        }
        if (!nodes.isEmpty() && now - nextAnnouncement >= 0) {
            nextAnnouncement = now + ANNOUNCEMENT_NANOS;
            GateDirectory directory = context.getSystem().registerExtension(GateDirectory.ID);
            directory.announce(setup, ownGate(claims), nodes);
            announced = parsed(directory.gates(setup.group()));
            merge();
        }
        if (own != null && claims.size() > 1 && now - lastObjection > OBJECTION_NANOS) {
            lastObjection = now;
            if (isOldest(claims)) {
                String path = context.getSelf()
                        .path()
                        .toStringWithAddress(context.getSystem().address());
                claims.stream().skip(1).forEach(younger -> younger.actor().tell(path));
            } else {
                waitsUntil(claims.get(0).actor().path().parent() + " has stopped, or its node is removed");
            }
        }
    }

    /** The first call spawns it, with a name that is younger than these claims. */
    private ActorRef<Object> ownGate(List<Gate> claims) {
        if (own != null) {
            return own;
        }
        long since = claims.stream().mapToLong(gate -> gate.since() + 1).reduce(System.currentTimeMillis(), Math::max);
        ActorRef<Object> gate = context.spawn(
                Behaviors.receiveMessage(this::arrived),
                "p" + setup.self() + "-" + since + "-"
                        + Long.toHexString(ThreadLocalRandom.current().nextLong()),
                MailboxSelector.bounded(WAITING_FRAMES).withDispatcherSameAsParent());
        own = gate;
        return gate;
    }

    private boolean hasJoined() {
        String provider = context.getSystem().settings().config().getString("akka.actor.provider");
        return !(provider.equals("cluster") || provider.endsWith(".ClusterActorRefProvider"))
                || List.of(akka.cluster.MemberStatus.up(), akka.cluster.MemberStatus.weaklyUp())
                        .contains(Cluster.get(context.getSystem()).selfMember().status());
    }

    private void waitsUntil(String what) {
        if (!what.equals(lastNotice)) {
            lastNotice = what;
            MemberLog.info(setup.name() + " waits until " + what);
        }
    }

    /** Any thread may call this. */
    void send(int to, byte[] frame) {
        List<Gate> theirs = gatesOf(to);
        if (!theirs.isEmpty() && isOldest(gatesOf(setup.self()))) {
            theirs.get(0).actor().tell(frame);
        }
    }

    /** Stops the children, which a supervisor may be set to keep. */
    void close() {
        context.stop(listener);
        if (own != null) {
            context.stop(own);
        }
    }
}
