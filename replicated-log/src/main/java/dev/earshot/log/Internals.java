package dev.earshot.log;

import dev.earshot.log.slot.SlotObserver;
import dev.earshot.specs.api.Internal;
import io.netty.channel.EventLoop;
import java.util.function.Function;

/**
 * What Earshot's own tools need beyond the API.
 *
 * @hidden
 */
@Internal
public final class Internals {
    private Internals() {}

    /** Has each member that the builder starts tell the observer for its name what its processes do. */
    public static LogHost.Builder observe(LogHost.Builder builder, Function<String, SlotObserver> observerOfMember) {
        builder.observers = observerOfMember;
        return builder;
    }

    /** The thread of a host. It takes NIO channels, unless the host is of a local group. */
    public static EventLoop loop(LogHost host) {
        return host.shell.loop().events();
    }
}
