package dev.earshot.specs.lockstep;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.types.TypeResolver;

/**
 * The types of the messages of each round, as far as they survive erasure.
 *
 * @hidden
 */
@Internal
public final class MessageTypes {

    private final Class<?>[] types;
    /** The class of the last message accepted: nearly always that of the next one, and quicker to compare with. */
    private final Class<?>[] last;

    /** The messages of the algorithm. */
    public MessageTypes(Protocol<?> protocol) {
        types = protocol.messageClasses();
        last = types.clone();
    }

    /** Whether this can be a message of such a round; null cannot. */
    public boolean accepts(int kind, Object payload) {
        if (payload == null) {
            return false;
        }
        if (payload.getClass() == last[kind]) {
            return true;
        }
        if (!types[kind].isInstance(payload)) {
            return false;
        }
        last[kind] = payload.getClass();
        return true;
    }

    /** By the place of their round. An array that generic code has made need not be of the declared class. */
    static Class<?>[] erased(Protocol<?> protocol) {
        return ProtocolStructure.messages(protocol, TypeResolver.of(protocol.type())).stream()
                .map(type -> Object[].class.isAssignableFrom(type.raw()) ? Object[].class : type.raw())
                .toArray(Class<?>[]::new);
    }
}
