package dev.earshot.runtime.akka.cluster;

import dev.earshot.specs.api.Internal;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Looks up the names of members, past the JVM's cache.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class UncachedDnsLookup {
    private UncachedDnsLookup() {}

    /**
     * The JVM keeps an address for 30 s and a failure for 10 s. Its only setting for that is global, and is read once,
     * possibly before a member starts. So members' names are evicted, through the {@code Unsafe} that Akka needs too.
     */
    private static final class Cache {
        static final Map<?, ?> OF_JVM = find();

        private static Map<?, ?> find() {
            try {
                Class<?> type = Class.forName("sun.misc.Unsafe");
                Field instance = type.getDeclaredField("theUnsafe");
                instance.setAccessible(true);
                Object unsafe = instance.get(null);
                // by its name, so that the class is initialised
                Field cache = Class.forName(InetAddress.class.getName()).getDeclaredField("cache");
                return (Map<?, ?>) type.getMethod("getObject", Object.class, long.class)
                        .invoke(
                                unsafe,
                                type.getMethod("staticFieldBase", Field.class).invoke(unsafe, cache),
                                type.getMethod("staticFieldOffset", Field.class).invoke(unsafe, cache));
            } catch (ReflectiveOperationException | RuntimeException e) {
                MemberLog.warn(
                        "this JVM's DNS cache cannot be bypassed, so a member that changes its address is found"
                                + " late; set the security properties networkaddress.cache.ttl and"
                                + " networkaddress.cache.negative.ttl to 0",
                        e);
                return new HashMap<>();
            }
        }
    }

    /** Whether the host is a name whose address may change. */
    public static boolean isName(String host) {
        return !host.contains(":") && !host.matches("[0-9.]+|localhost");
    }

    /** The addresses that the system's resolver gives at present, if any. It may block for seconds. */
    public static List<InetAddress> lookUp(String host) {
        if (isName(host)) {
            Cache.OF_JVM.remove(host);
        }
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
