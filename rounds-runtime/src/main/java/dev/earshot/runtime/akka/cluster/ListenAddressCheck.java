package dev.earshot.runtime.akka.cluster;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.wire.Endpoint;
import dev.earshot.specs.api.Internal;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that a member without a {@code bind} of its own listens where its peers look for it.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ListenAddressCheck {
    private final String host;
    /** Empty if the file gives the address. */
    private final Optional<InetAddress> listening;

    private volatile boolean displaced;

    /** Looks the name up, which may block. */
    public ListenAddressCheck(Endpoint own) {
        this.host = own.host();
        this.listening = UncachedDnsLookup.isName(host) && own.bind().equals(host)
                ? UncachedDnsLookup.lookUp(host).stream().findFirst()
                : Optional.empty();
    }

    /** Debian maps a machine's own name to 127.0.1.1. */
    public boolean isLoopback() {
        return listening.filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /**
     * Checks that a peer with these addresses can connect.
     *
     * @throws RefusedException if it cannot
     */
    public void requireReachable(String peer, List<InetAddress> addresses) {
        if (isLoopback() && !addresses.isEmpty() && addresses.stream().allMatch(ListenAddressCheck::isElsewhere)) {
            throw new RefusedException("the name " + host + " stands for the loopback address "
                    + listening.orElseThrow().getHostAddress() + " on this machine, where " + peer + " at "
                    + addresses.get(0).getHostAddress() + " cannot reach it; set this member's bind to an address of"
                    + " the machine or to \"0.0.0.0\", or correct the hosts file");
        }
    }

    private static boolean isElsewhere(InetAddress address) {
        try {
            return !address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null;
        } catch (SocketException e) {
            return false;
        }
    }

    /** Looks the name up, and gives a notice if it has just left the address on which the member listens. */
    public Optional<String> displacement() {
        List<InetAddress> now = listening.isEmpty() ? List.of() : UncachedDnsLookup.lookUp(host);
        if (now.isEmpty()) {
            return Optional.empty();
        }
        boolean before = displaced;
        displaced = !now.contains(listening.orElseThrow());
        return displaced && !before
                ? Optional.of("listens on " + listening.orElseThrow().getHostAddress() + ", but its name " + host
                        + " stands for " + now.get(0).getHostAddress()
                        + "; start it again, with bind = \"0.0.0.0\" if its address may change while it runs")
                : Optional.empty();
    }
}
