package dev.earshot.log.net;

import dev.earshot.runtime.akka.cluster.ListenAddressCheck;
import dev.earshot.runtime.akka.cluster.UncachedDnsLookup;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.wire.Endpoint;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Checks that a member which listens on its own name does so where its peers look for it. Thread-safe. */
public final class BindAddressCheck {
    private final ListenAddressCheck own;
    private final boolean listensOnName;
    private final Consumer<String> notices;
    private final Set<String> pending = ConcurrentHashMap.newKeySet();

    /**
     * Checks it for these members and their addresses, which may block.
     *
     * @throws RefusedException if the name stands for loopback, and a member is on another machine
     */
    public BindAddressCheck(Endpoint endpoint, Map<String, String> members, Consumer<String> notices) {
        this.own = new ListenAddressCheck(endpoint);
        this.listensOnName =
                UncachedDnsLookup.isName(endpoint.host()) && endpoint.bind().equals(endpoint.host());
        this.notices = notices;
        members.forEach((name, address) -> require(name, HostPort.parse(address)));
    }

    private void require(String peer, HostPort address) {
        if (own.isLoopback()) {
            own.requireReachable(peer, UncachedDnsLookup.lookUp(address.host()));
        }
    }

    /** Checks again in the background, because there is no connection to this peer. A fault gets a notice. */
    public void recheck(String peer, HostPort address) {
        if (listensOnName && pending.add(peer)) {
            HostNameResolver.BACKGROUND.execute(() -> {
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
