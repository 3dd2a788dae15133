package dev.earshot.log.net;

import dev.earshot.runtime.akka.cluster.Names;
import dev.earshot.runtime.akka.cluster.OwnName;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.wire.Endpoint;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Checks that a member which listens on its own name does so where its peers look for it. Thread-safe. */
public final class Reachability {
    private final OwnName own;
    private final boolean listensOnName;
    private final Consumer<String> notices;
    private final Set<String> pending = ConcurrentHashMap.newKeySet();

    /**
     * Checks it for these members and their addresses, which may block.
     *
     * @throws RefusedException if the name stands for loopback, and a member is on another machine
     */
    public Reachability(Endpoint endpoint, Map<String, String> members, Consumer<String> notices) {
        this.own = new OwnName(endpoint);
        this.listensOnName = Names.isName(endpoint.host()) && endpoint.bind().equals(endpoint.host());
        this.notices = notices;
        members.forEach((name, address) -> require(name, Address.parse(address)));
    }

    private void require(String peer, Address address) {
        if (own.isLoopback()) {
            own.requireReachable(peer, Names.lookUp(address.host()));
        }
    }

    /** Checks again in the background, because there is no connection to this peer. A fault gets a notice. */
    public void recheck(String peer, Address address) {
        if (listensOnName && pending.add(peer)) {
            Resolver.BACKGROUND.execute(() -> {
                try {
                    own.displacement().ifPresent(notices);
                    require(peer, address);
                } catch (RefusedException e) {
                    notices.accept(String.valueOf(e.getMessage()));
                } finally {
                    pending.remove(peer);
                }
            });
        }
    }
}
