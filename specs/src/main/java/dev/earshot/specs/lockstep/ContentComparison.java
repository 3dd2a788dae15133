package dev.earshot.specs.lockstep;

import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.ContentOrder;
import dev.earshot.specs.engine.values.Mutability;
import dev.earshot.specs.engine.values.Shape;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One comparison of two values, part by part. An exact one also compares forms, and takes what it cannot know for a
 * difference. The other reports only a difference in content of which it is sure.
 */
@NullMarked
@SuppressWarnings("ReferenceEquality")
final class ContentComparison {
    /** After so many pairs it remembers them, so that shared and cyclic parts are compared once. */
    private static final int FEW = 64;

    private record Pair(Object left, Object right) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Pair pair && left == pair.left && right == pair.right;
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(left) + System.identityHashCode(right);
        }
    }

    private final boolean isExact;
    private int pairs;
    private @Nullable Set<Pair> met;

    private ContentComparison(boolean isExact) {
        this.isExact = isExact;
    }

    /** As {@link Content#same}. The commonest values need no comparison of their own. */
    static boolean areSame(@Nullable Object left, @Nullable Object right) {
        if (left instanceof Optional<?> one && right instanceof Optional<?> other) {
            return Content.same(one.orElse(null), other.orElse(null));
        }
        return left instanceof Integer ? left.equals(right) : !new ContentComparison(true).differ(left, right, 0);
    }

    /** As {@link Content#differ}. */
    static boolean differ(@Nullable Object left, @Nullable Object right) {
        return new ContentComparison(false).differ(left, right, 0);
    }

    private boolean differ(@Nullable Object left, @Nullable Object right, int depth) {
        if (left == right || left == null || right == null) {
            return left != right;
        }
        Shape.Kind kind = Shape.kindOf(left.getClass());
        if (kind == Shape.Kind.ATOM && left.getClass() != Object.class) {
            return !ContentKey.ofAtom(left).equals(ContentKey.ofAtom(right));
        }
        if (CompositeValues.areClones(left, right) || hasMet(left, right)) {
            return false;
        }
        if (depth >= CompositeValues.DEEPEST_WITH_VARIABLES) {
            return isExact;
        }
        if (isExact) {
            return !areOfOneType(left, right) || differ(CompositeValues.of(left), CompositeValues.of(right), depth);
        }
        if (family(left) != family(right)) {
            return true;
        }
        boolean isContainer =
                left instanceof Collection<?> || left instanceof Map<?, ?> || kind == Shape.Kind.CONTAINER;
        if (!isContainer
                && (kind != Shape.Kind.PRODUCT || Mutability.canChange(left))
                && ContentKey.hasOwnEquals(left)) {
            return sayTheyDiffer(left, right);
        }
        return differ(inOneOrder(left), inOneOrder(right), depth);
    }

    private boolean differ(@Nullable Object[] left, @Nullable Object[] right, int depth) {
        boolean differ = left.length != right.length;
        for (int i = 0; i < left.length && !differ; i++) {
            differ = differ(left[i], right[i], depth + 1);
        }
        return differ;
    }

    /** A pair that was met is alike, or is being compared. */
    private boolean hasMet(Object left, Object right) {
        met = met == null && ++pairs > FEW ? new HashSet<>() : met;
        return met != null && !met.add(new Pair(left, right));
    }

    private static boolean areOfOneType(Object left, Object right) {
        return hasKey(left) && hasKey(right) && ContentKey.typeOf(left).equals(ContentKey.typeOf(right));
    }

    private static boolean hasKey(Object value) {
        return CollectionTraits.isOne(value)
                ? CollectionTraits.formOf(value) != null
                : CompositeValues.isComposite(value) && !ContentKey.hasIdentity(value);
    }

    /** An array that was read from bytes has the declared class. */
    private static Class<?> family(Object value) {
        if (value instanceof Object[]) {
            return Object[].class;
        }
        if (value instanceof Collection<?>) {
            return value instanceof Set<?> ? Set.class : Collection.class;
        }
        return value instanceof Map<?, ?> ? Map.class : value.getClass();
    }

    /** Sets and maps are equal in any order. */
    private static @Nullable Object[] inOneOrder(Object value) {
        boolean isMap = value instanceof Map<?, ?>;
        return isMap || value instanceof Set<?>
                ? ContentOrder.sorted(CompositeValues.of(value), isMap)
                : CompositeValues.of(value);
    }

    /** Nothing is known if an author's {@code equals} throws. */
    private static boolean sayTheyDiffer(Object left, Object right) {
        try {
            return !left.equals(right);
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return false;
        }
    }
}
