package dev.earshot.verifier.explore.step;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Inside;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.types.Scope;
import dev.earshot.specs.types.ValueType;
import dev.earshot.specs.values.Parts;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Refuses mutable values that no declaration announces: nothing copies them, so stored states would share them. */
@NullMarked
final class Uncopied {
    private final boolean copiesStates;
    private final boolean copiesMessages;

    Uncopied(Protocol<?> protocol) {
        Scope scope = Scope.of(protocol.type());
        copiesStates = Inside.fields(protocol, scope).stream().anyMatch(ValueType::isMutable);
        copiesMessages = copiesStates || Inside.exchangesMutable(protocol);
    }

    void refuseInState(@Nullable Object[] values) {
        for (int f = 0; f < values.length && !copiesStates; f++) {
            Parts.any(values[f], Uncopied::refuse);
        }
    }

    void refuseInMessage(Object message) {
        if (!copiesMessages) {
            Parts.any(message, Uncopied::refuse);
        }
    }

    private static boolean refuse(@Nullable Object part) {
        if (part != null && Parts.canChange(part)) {
            throw new ProtocolException(
                    "a value of " + part.getClass().getTypeName()
                            + " in a state or a message can change, and is not copied, since no declared type says so; declare it with its type, or use an immutable value");
        }
        return false;
    }
}
