package dev.earshot.runtime.akka;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.ContentOrder;
import dev.earshot.specs.engine.values.CopyableCollections;
import dev.earshot.specs.engine.values.DeepCopier;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Takes an input from its caller: each part is known to be immutable, or is copied, or the input is refused.
 * {@link DeepCopier} alone does not do, since it shares what it does not know.
 *
 * @hidden
 */
@Internal
@NullMarked
@SuppressWarnings("ReferenceEquality") // a part that needs no copy is the same object
public final class InputCopies {
    /** As deep as a value may be in a state or a message. */
    private static final int DEEPEST = 256;

    private static final String REMEDY =
            "; use a record, a string, a number, Bytes, List.copyOf or Map.copyOf in its place";

    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>(4);
    private final String name;
    private final boolean takesAnyList;

    private InputCopies(String name, boolean takesAnyList) {
        this.name = name;
        this.takesAnyList = takesAnyList;
    }

    /**
     * The input of a member. A member reads it by its declared types, so the copy of a list may be of another class.
     *
     * @throws IllegalArgumentException if a part has no copy, and is not known to be immutable
     */
    public static @Nullable Object forMember(@Nullable Object input) {
        return input == null || ImmutableClasses.has(input) ? input : new InputCopies("the input", true).copy(input, 0);
    }

    /**
     * The inputs of a group. Its processes get these very objects, and may need their classes.
     *
     * @throws IllegalArgumentException as for a member, or if the protocol needs an equal copy and there is none
     */
    static List<?> forGroup(Protocol<?> protocol, List<?> inputs) {
        @Nullable Object[] own = protocol.copiesOfInputs(inputs).toArray();
        for (int p = 0; p < own.length; p++) {
            Object value = own[p];
            if (value != null && !ImmutableClasses.has(value)) {
                InputCopies copier = new InputCopies("the input of p" + p, false);
                Object input = inputs.get(p);
                own[p] = copier.copy(value, 0);
                if (!Objects.equals(own[p], input) && value.equals(input)) {
                    throw copier.refusal(
                            copier.innermostUnequal(value),
                            "can be changed, and has no copy that equals it; make it immutable, or compare its content"
                                    + " in equals, with a List or Bytes in place of an array");
                }
            }
        }
        return Arrays.asList(own);
    }

    private Object copy(Object value, int depth) {
        Object copy = copies.get(value);
        if (copy == null) {
            if (depth > DEEPEST) {
                throw refusal(value, "is inside itself, or inside " + DEEPEST + " other values; keep them in a list");
            }
            try {
                copy = DeepCopier.isFlat(value)
                        ? Objects.requireNonNull(DeepCopier.tree(value, null))
                        : byParts(value, depth);
            } catch (ProtocolException e) {
                throw uncopyable(value, e);
            }
            copies.put(value, copy);
        }
        return copy;
    }

    private Object byParts(Object value, int depth) {
        if (!(takesAnyList && value instanceof List<?>)) {
            requireCopyable(value);
        }
        boolean needsCopy = !CompositeValues.isComposite(value) || CompositeValues.canChange(value);
        @Nullable Object[] parts = CompositeValues.of(value);
        for (int i = 0; i < parts.length; i++) {
            Object part = parts[i];
            if (part != null && !ImmutableClasses.has(part)) {
                parts[i] = copy(part, depth + 1);
                needsCopy |= parts[i] != part;
            }
        }
        try {
            return needsCopy ? made(value, parts) : value;
        } catch (RecordReflection.Rejected | IllegalArgumentException e) {
            throw uncopyable(value, e);
        }
    }

    private void requireCopyable(Object value) {
        try {
            CopyableCollections.require(value);
        } catch (ProtocolException e) {
            throw new IllegalArgumentException(name + " is or holds " + e.getMessage(), e);
        }
        if (!CompositeValues.isComposite(value)) {
            throw refusal(value, "cannot be copied, and is not known to be immutable" + REMEDY);
        }
    }

    private static Object made(Object model, @Nullable Object[] parts) throws RecordReflection.Rejected {
        if (model instanceof Record) {
            return RecordReflection.of(model.getClass())
                    .makeExactly(parts, (held, given) -> ContentOrder.compare(held, given) != 0);
        }
        Object copy = CompositeValues.isComposite(model)
                ? CompositeValues.like(model, parts)
                : new ArrayList<>(Arrays.asList(parts));
        if (CollectionTraits.isOne(copy) && CollectionTraits.parts(copy) != parts.length) {
            throw new IllegalArgumentException("two of its keys are equal");
        }
        return copy;
    }

    /** The part that keeps a value from being equal to its copy. */
    private Object innermostUnequal(Object value) {
        for (Object part : CompositeValues.of(value)) {
            if (part != null && !part.equals(copies.getOrDefault(part, part))) {
                return innermostUnequal(part);
            }
        }
        return value;
    }

    private IllegalArgumentException uncopyable(Object part, Exception cause) {
        IllegalArgumentException refusal = refusal(part, "cannot be copied (" + cause.getMessage() + ")" + REMEDY);
        refusal.initCause(cause);
        return refusal;
    }

    private IllegalArgumentException refusal(Object part, String why) {
        return new IllegalArgumentException(
                name + " is or holds a " + part.getClass().getTypeName() + ", which " + why);
    }
}
