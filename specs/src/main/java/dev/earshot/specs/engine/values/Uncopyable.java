package dev.earshot.specs.engine.values;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.ObjectReflection;
import java.util.Collection;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** The cause of a {@link ProtocolException} about a value whose copy would mean something else. */
public final class Uncopyable extends Exception {
    private static final long serialVersionUID = 1L;

    private Uncopyable(String message) {
        super(message, null, false, false);
    }

    static ProtocolException refusal(String message) {
        return new ProtocolException(message, new Uncopyable(message));
    }

    /** The refusal of an object that is no value. The message follows the word "holds". */
    public static ProtocolException foreign(Object object) {
        Class<?> type = object.getClass();
        if (!(object instanceof Collection<?> || object instanceof Map<?, ?>)) {
            return refusal("a " + (type.isHidden() ? "lambda" : type.getTypeName())
                    + ", which cannot be copied, and is not known to be immutable;"
                    + " use a record, an enum, a string, a number or a plain collection in its place");
        }
        boolean isView = ObjectReflection.isOfJdk(type)
                && (type.getEnclosingClass() != null || type.getName().contains("Reverse"));
        return isView
                ? view(object)
                : refusal("a " + type.getName()
                        + ", which cannot be copied; use a plain collection such as ArrayList, HashMap or List.copyOf");
    }

    static ProtocolException view(Object view) {
        String copy;
        if (view instanceof Map<?, ?>) {
            copy = view instanceof SortedMap<?, ?> ? "TreeMap" : "LinkedHashMap";
        } else if (view instanceof Set<?>) {
            copy = view instanceof SortedSet<?> ? "TreeSet" : "LinkedHashSet";
        } else {
            copy = view instanceof Queue<?> ? "ArrayDeque" : "ArrayList";
        }
        return refusal("a view of another collection, which no copy would follow; write new " + copy + "<>(view)");
    }

    /** Throws such a refusal again: it is about the class, and is no failure of one step. */
    public static void rethrow(Throwable thrown) {
        if (thrown instanceof ProtocolException refusal && refusal.getCause() instanceof Uncopyable) {
            throw refusal;
        }
    }
}
