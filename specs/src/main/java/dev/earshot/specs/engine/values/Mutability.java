package dev.earshot.specs.engine.values;

import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.ValueKind;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Tells whether an object can change. It need not be a value: a lambda, for example, can change if what it captures can. */
public final class Mutability {
    private Mutability() {}

    /** Whether parts of this very value can be added or replaced. False of what is no value. */
    public static boolean canChange(@Nullable Object value) {
        if (value == null) {
            return false;
        }
        return switch (Shape.kindOf(value.getClass())) {
            case PRODUCT -> Shape.isChangingProduct(value.getClass());
            case CONTAINER -> !CollectionTraits.isImmutable(value);
            case ATOM, OPEN, FOREIGN -> false;
        };
    }

    /** The object, or a part of it, that is not known to be immutable; null if there is none. */
    public static @Nullable Object changeablePart(@Nullable Object object) {
        // most fields hold a scalar or an option of one
        Object content = object instanceof Optional<?> option ? option.orElse(null) : object;
        return CompositeValues.isScalar(content) ? null : changeablePart(content, Mutability::isImmutableByClass, 0);
    }

    /** The same if only these objects are taken to be immutable without a look at their parts. */
    public static @Nullable Object changeablePart(@Nullable Object object, Predicate<Object> isLeaf) {
        return changeablePart(object, isLeaf, 0);
    }

    private static boolean isImmutableByClass(Object object) {
        return CompositeValues.isScalar(object)
                || Shape.kindOf(object.getClass()) == Shape.Kind.ATOM
                || (CompositeValues.isComposite(object) && !canChange(object) && Shape.of(object).isImmutable);
    }

    private static @Nullable Object changeablePart(@Nullable Object object, Predicate<Object> isLeaf, int depth) {
        if (object == null || isLeaf.test(object)) {
            return null;
        }
        @Nullable Object[] parts = depth < CompositeValues.DEEPEST_WITH_VARIABLES ? constantParts(object) : null;
        if (parts == null) {
            return object;
        }
        for (Object part : parts) {
            Object found = changeablePart(part, isLeaf, depth + 1);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** Null if they can be replaced, or cannot be seen. */
    private static @Nullable Object @Nullable [] constantParts(Object object) {
        Class<?> type = object.getClass();
        if (CompositeValues.isComposite(object) && ValueKind.of(type) != ValueKind.RECORD) {
            return canChange(object) ? null : CompositeValues.of(object);
        }
        return ObjectReflection.isReadable(type) && !ObjectReflection.of(type).canChange()
                ? ObjectReflection.of(type).parts(object)
                : null;
    }

    /** Whether a constant of an enum holds something that can change. As a value, it still counts as immutable. */
    public static boolean hasState(Enum<?> constant) {
        if (ObjectReflection.isOfJdk(constant.getDeclaringClass())) {
            return false;
        }
        @Nullable Object[] parts = constantParts(constant);
        for (int i = 0; parts != null && i < parts.length; i++) {
            if (changeablePart(parts[i]) != null) {
                return true;
            }
        }
        return parts == null;
    }
}
