package dev.earshot.log.net;

import dev.earshot.runtime.akka.cluster.UncachedDnsLookup;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Looks names up anew for each connection, so a member that moves is found at once. While the system's resolver is slow
 * or fails, its last answer is used. Thread-safe.
 */
final class HostNameResolver {
    /** For what may block for seconds. */
    static final Executor BACKGROUND = work -> {
        Thread thread = new Thread(work, "earshot-lookup");
        thread.setDaemon(true);
        thread.start();
    };

    static final HostNameResolver SYSTEM = new HostNameResolver(UncachedDnsLookup::lookUp, BACKGROUND);

    private static final int MOST_NAMES = 1024;
    private static final long PATIENCE_MILLIS = 250;

    private record Lookup(List<InetAddress> previous, CompletableFuture<List<InetAddress>> answer) {}

    private final Function<String, List<InetAddress>> system;
    private final Executor background;
    private final Map<String, Lookup> latest = new LinkedHashMap<>();

    HostNameResolver(Function<String, List<InetAddress>> system, Executor background) {
        this.system = system;
        this.background = background;
    }

    /** The addresses of a host; none if it has never resolved. Each name has at most one look-up in progress. */
    synchronized CompletableFuture<List<InetAddress>> resolve(String host) {
        if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            return CompletableFuture.completedFuture(system.apply(host));
        }
        Lookup lookup = latest.remove(host);
        if (lookup == null || lookup.answer().isDone()) {
            List<InetAddress> previous =
                    lookup == null ? List.of() : lookup.answer().join();
            lookup = new Lookup(
                    previous,
                    CompletableFuture.supplyAsync(() -> system.apply(host), background)
                            .handle((found, failure) -> failure != null || found.isEmpty() ? previous : found));
        }
        latest.put(host, lookup);
        if (latest.size() > MOST_NAMES) {
            latest.remove(latest.keySet().iterator().next());
        }
        return lookup.previous().isEmpty()
                ? lookup.answer()
                : lookup.answer().copy().completeOnTimeout(lookup.previous(), PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    }
}
