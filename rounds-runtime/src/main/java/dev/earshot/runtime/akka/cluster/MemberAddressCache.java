package dev.earshot.runtime.akka.cluster;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.runtime.wire.Endpoint;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the addresses of the members' names current. Artery gets the last answer at once, so a slow or failing resolver
 * delays no connection. It is thread-safe.
 */
@NullMarked
final class MemberAddressCache {
    /** For what may block: each name, and each measured handshake, has one task at most. */
    static final Executor BACKGROUND = Executors.newCachedThreadPool(Daemons.named("earshot-links"));

    /** The key of the member's own look-up; no host has a space. */
    private static final String SELF = "own name";

    private final ListenAddressCheck own;
    private final ArteryInternals artery;
    private final Consumer<String> notices;
    private final Consumer<RuntimeException> failed;
    private final Set<String> pending = ConcurrentHashMap.newKeySet();
    private final Map<String, List<InetAddress>> known = new ConcurrentHashMap<>();

    MemberAddressCache(
            Endpoint own, ArteryInternals artery, Consumer<String> notices, Consumer<RuntimeException> failed) {
        this.own = new ListenAddressCheck(own);
        this.artery = artery;
        this.notices = notices;
        this.failed = failed;
    }

    /**
     * Takes the name of a peer over from Akka's resolver.
     *
     * @throws RefusedException if that peer cannot reach this member
     */
    void adopt(MemberLink peer) {
        String host = peer.where.host();
        if (own.isLoopback()) {
            own.requireReachable(peer.process, UncachedDnsLookup.lookUp(host));
        }
        if (UncachedDnsLookup.isName(host)) {
            artery.pin(host, List.of());
        }
    }

    /** Looks the name of a peer up in the background, and reports it if it stands for other addresses than before. */
    void locate(MemberLink peer, Consumer<String> moved) {
        String host = peer.where.host();
        inBackground(host, () -> {
            List<InetAddress> now = UncachedDnsLookup.lookUp(host);
            List<InetAddress> before = known.get(host);
            if (now.isEmpty()) {
                if (known.putIfAbsent(host, now) == null) {
                    notices.accept("waits for the name " + host + " of " + peer.process + ", which does not resolve");
                }
                return;
            }
            known.put(host, now);
            artery.pin(host, now);
            if (before != null && !Set.copyOf(before).equals(Set.copyOf(now))) {
                notices.accept("finds " + host + " at " + now.get(0).getHostAddress());
                moved.accept(host);
            }
            own.requireReachable(peer.process, now);
        });
    }

    /** Says once if the member's name has left the address on which it listens. */
    void locateSelf() {
        inBackground(SELF, () -> own.displacement().ifPresent(notices));
    }

    private void inBackground(String key, Runnable lookUp) {
        if (UncachedDnsLookup.isName(key) && pending.add(key)) {
            BACKGROUND.execute(() -> {
                try {
                    lookUp.run();
                } catch (RefusedException e) {
                    failed.accept(e);
                } finally {
                    pending.remove(key);
                }
            });
        }
    }
}
