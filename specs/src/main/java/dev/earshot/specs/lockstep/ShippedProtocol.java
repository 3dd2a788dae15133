package dev.earshot.specs.lockstep;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The protocol that an engine runs if it is given only the processes, as in {@code Group.of(4, Buyer::new)}. It is
 * loaded on first use, and is absent if engines refuse the class with its own specification.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
final class ShippedProtocol<P extends RoundProcess<?, ?>> implements Supplier<Optional<Protocol<P>>> {
    private final Supplier<P> maker;
    private boolean isLoaded;
    private @Nullable Protocol<P> protocol;

    ShippedProtocol(Supplier<P> maker) {
        this.maker = maker;
    }

    @Override
    public synchronized Optional<Protocol<P>> get() {
        if (!isLoaded) {
            try {
                protocol = Protocol.of(maker);
            } catch (ProtocolException refused) {
                protocol = null;
            }
            isLoaded = true;
        }
        return Optional.ofNullable(protocol);
    }
}
