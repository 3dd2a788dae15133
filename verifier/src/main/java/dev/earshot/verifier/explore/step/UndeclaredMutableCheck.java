package dev.earshot.verifier.explore.step;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Refuses mutable values that no declaration announces: nothing copies them, so stored states would share them. */
@NullMarked
final class UndeclaredMutableCheck {
    private final boolean copiesStates;
    private final boolean copiesMessages;

    UndeclaredMutableCheck(Protocol<?> protocol) {
        TypeResolver scope = TypeResolver.of(protocol.type());
        copiesStates = ProtocolStructure.fields(protocol, scope).stream().anyMatch(ValueType::isMutable);
        copiesMessages = copiesStates || ProtocolStructure.exchangesMutable(protocol);
    }

    void refuseInState(@Nullable Object[] values) {
        for (int f = 0; f < values.length && !copiesStates; f++) {
            CompositeValues.any(values[f], UndeclaredMutableCheck::refuse);
        }
    }

    void refuseInMessage(Object message) {
        if (!copiesMessages) {
            CompositeValues.any(message, UndeclaredMutableCheck::refuse);
        }
    }

    private static boolean refuse(@Nullable Object part) {
        if (part != null && CompositeValues.canChange(part)) {
            throw new ProtocolException(
                    "a value of " + part.getClass().getTypeName()
                            + " in a state or a message can change, and is not copied, since no declared type says so; declare it with its type, or use an immutable value");
        }
        return false;
    }
}
