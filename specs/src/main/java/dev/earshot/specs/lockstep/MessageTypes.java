package dev.earshot.specs.lockstep;

import dev.earshot.specs.Round;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The types of the messages of each round, as far as they survive erasure.
 *
 * @hidden
 */
@Internal
public final class MessageTypes {
    /** What reflection finds, by round; a protocol finds it once, and nobody changes it. */
    static final class Resolved {
        private final Type[] declared;
        private final List<Map<TypeVariable<?>, Type>> bindings = new ArrayList<>();
        private final Class<?>[] erased;

        Resolved(Protocol<?> protocol) {
            declared = new Type[protocol.rounds().size()];
            for (int kind = 0; kind < declared.length; kind++) {
                Map<TypeVariable<?>, Type> known = TypeArguments.of(
                        ProtocolStructure.whole(protocol).running(kind).type());
                known.putAll(TypeArguments.of(protocol.rounds().get(kind)));
                declared[kind] = TypeArguments.resolved(
                        TypeArguments.resolved(Round.class.getTypeParameters()[0], known), known);
                bindings.add(known);
            }
            erased = ProtocolStructure.whole(protocol).isSequence()
                    ? ProtocolStructure.messages(protocol, TypeResolver.of(protocol.type())).stream()
                            .map(ValueType::raw)
                            .toArray(Class<?>[]::new)
                    : Arrays.stream(declared).map(MessageTypes::erased).toArray(Class<?>[]::new);
        }
    }

    private final Resolved resolved;
    private final Class<?>[] types;
    /** The class of the last message accepted: nearly always that of the next one, and quicker to compare with. */
    private final Class<?>[] last;

    /** The messages of the algorithm. */
    public MessageTypes(Protocol<?> protocol) {
        resolved = protocol.messages();
        types = resolved.erased;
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

    /** The type of the messages of such a round; the algorithm's own type parameters in it are open. */
    public Type of(int kind) {
        return resolved.declared[kind];
    }

    /** What type parameters stand for in that type, where they are not open. */
    public Map<TypeVariable<?>, Type> bindings(int kind) {
        return Collections.unmodifiableMap(resolved.bindings.get(kind));
    }

    private static Class<?> erased(Type type) {
        if (type instanceof Class<?> known) {
            return known;
        }
        if (type instanceof ParameterizedType generic) {
            return erased(generic.getRawType());
        }
        return type instanceof TypeVariable<?> variable ? erased(variable.getBounds()[0]) : Object.class;
    }
}
