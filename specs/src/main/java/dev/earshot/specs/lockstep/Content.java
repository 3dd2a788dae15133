package dev.earshot.specs.lockstep;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.values.CompositeValues;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Compares the values in states and messages by content. It does not rely on the {@code equals}, {@code hashCode} or
 * {@code compareTo} of an author's record, which may leave something out.
 *
 * <p>Numbers differ if their types do; 0.0 is not -0.0, and NaNs with different bits differ.
 */
public final class Content {
    private Content() {}

    /**
     * An object that equals the key of another value exactly if both are the {@link #same}.
     *
     * @return null for null
     * @throws ProtocolException if values of its class cannot be compared by content
     */
    public static Object key(Object value) {
        return ContentKey.of(value);
    }

    /** The keys of some values, in order. They do not tell which of the values are one object. */
    public static List<Object> keys(Object[] values) {
        Object[] keys = new Object[values.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = key(values[i]);
        }
        return Arrays.asList(keys);
    }

    /** Whether two values are known to behave alike: they have the same content, in collections of the same forms. */
    public static boolean same(Object left, Object right) {
        return left == right || ContentComparison.areSame(left, right);
    }

    /**
     * Whether two values are known to differ in content, whatever the forms of their collections. The {@code equals} of
     * a mutable object decides if it has one, since it may cache something in a field.
     */
    public static boolean differ(Object left, Object right) {
        return left != right && ContentComparison.differ(left, right);
    }

    /** Whether the value is, or holds, a process that is not among p0 … p(n-1). */
    static boolean namesBeyond(Object value, int n) {
        return CompositeValues.any(
                value,
                part -> (part instanceof Pid pid && pid.index() >= n)
                        || (part instanceof PidSet set && set.bound() > n)
                        || (part instanceof PidMap<?> map && map.values().size() > n));
    }

    /** Whether the value has null for a part, at any depth. */
    public static boolean holdsNull(Object value) {
        return value != null && CompositeValues.any(value, Objects::isNull);
    }
}
