package dev.earshot.specs.engine.loading;

import dev.earshot.specs.Round;
import java.lang.reflect.Field;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Compares the rounds that two processes keep in a field. */
@NullMarked
public final class RoundFieldComparison {
    private final Object first;
    private final Object second;
    private final BiPredicate<@Nullable Object, @Nullable Object> same;

    /** Takes the two processes, and how to tell whether two values are the same. */
    public RoundFieldComparison(Object first, Object second, BiPredicate<@Nullable Object, @Nullable Object> same) {
        this.same = same;
        this.first = first;
        this.second = second;
    }

    /** Whether both are rounds, or lists of them, that same only in that each refers to its own process. */
    public boolean areAlike(@Nullable Object one, @Nullable Object two) {
        if (one instanceof List<?> left && two instanceof List<?> right) {
            return !left.isEmpty()
                    && left.size() == right.size()
                    && IntStream.range(0, left.size()).allMatch(i -> areAlike(left.get(i), right.get(i)));
        }
        if (!(one instanceof Round<?>) || two == null || one.getClass() != two.getClass()) {
            return false;
        }
        try {
            for (Class<?> c = one.getClass(); c != null && c != Round.class; c = c.getSuperclass()) {
                for (Field field : c.getDeclaredFields()) {
                    field.setAccessible(true);
                    if (field.get(one) == first
                            ? field.get(two) != second
                            : !same.test(field.get(one), field.get(two))) {
                        return false;
                    }
                }
            }
            return true;
        } catch (IllegalAccessException | RuntimeException incomparable) {
            return false;
        }
    }
}
