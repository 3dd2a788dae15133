package dev.earshot.log;

import dev.earshot.log.slot.SlotObserver;
import dev.earshot.specs.api.Internal;
import io.netty.channel.EventLoop;
import java.util.function.Function;

/** What Earshot's own tools need beyond the API.
 *
 * @hidden
 */
@Internal
public final class Internals {
    private Internals() {}

    public static LogHost.Builder observe(LogHost.Builder builder, Function<String, SlotObserver> observerOfMember) {
        throw new UnsupportedOperationException();
    }

    public static EventLoop loop(LogHost host) {
        throw new UnsupportedOperationException();
    }
}
