package dev.earshot.runtime.akka;

import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.DeepCopier;
import dev.earshot.specs.lockstep.Protocol;
import java.math.BigDecimal;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Gives a group inputs that its caller cannot change while the processes run. */
@SuppressWarnings("ReferenceEquality") // an input without a copy is the same object
final class InputCopies {
    /** Classes outside the model that are specified to be immutable, as those of {@code java.time} are. */
    private static final Set<Class<?>> IMMUTABLE = Set.of(Object.class, BigDecimal.class, UUID.class, URI.class);

    private InputCopies() {}

    /**
     * The inputs, with a copy of each part that can change.
     *
     * @throws IllegalArgumentException if such a part has no copy, or it is not known whether a part can change
     */
    static List<?> of(Protocol<?> protocol, List<?> inputs) {
        List<?> copies = protocol.copiesOfInputs(inputs);
        for (int p = 0; p < copies.size(); p++) {
            Object copy = copies.get(p);
            if (copy != null && CompositeValues.isComposite(copy)) {
                checkParts(p, copy, copy == inputs.get(p));
            } else {
                requireImmutable(p, copy);
            }
        }
        return copies;
    }

    private static void checkParts(int process, Object input, boolean shared) {
        Set<Object> entered = Collections.newSetFromMap(new IdentityHashMap<>(4));
        Deque<Object> open = new ArrayDeque<>(List.of(input));
        while (!open.isEmpty()) {
            Object value = open.pop();
            if (shared && CompositeValues.canChange(value)) {
                throw refusal(
                        process,
                        value,
                        "can be changed, and the input has no copy that equals it; make the input immutable, or"
                                + " compare its content in equals, with a List or Bytes in place of an array");
            }
            if (DeepCopier.isFlat(value) || !entered.add(value)) {
                continue;
            }
            for (Object part : CompositeValues.of(value)) {
                if (part != null && CompositeValues.isComposite(part)) {
                    open.push(part);
                } else {
                    requireImmutable(process, part);
                }
            }
        }
    }

    private static void requireImmutable(int process, @Nullable Object value) {
        if (value == null) {
            return;
        }
        Class<?> type = value.getClass();
        ValueKind kind = ValueKind.of(type);
        boolean ofTheModel = kind != ValueKind.OTHER && kind != ValueKind.SEALED;
        if (!ofTheModel && !IMMUTABLE.contains(type) && !type.getPackageName().equals("java.time")) {
            throw refusal(
                    process,
                    value,
                    "cannot be copied, and is not known to be immutable; use a record, a string, a number or Bytes"
                            + " in its place");
        }
    }

    private static IllegalArgumentException refusal(int process, Object part, String why) {
        return new IllegalArgumentException(
                "the input of p" + process + " is or holds a " + part.getClass().getTypeName() + ", which " + why);
    }
}
