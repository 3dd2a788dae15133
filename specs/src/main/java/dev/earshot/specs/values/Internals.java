package dev.earshot.specs.values;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds what an object of the JDK refers to. Reflection may not read its fields, but serialisation visits them. */
final class Internals extends ObjectOutputStream {
    private final Predicate<Object> enter;

    private Internals(Predicate<Object> enter) throws IOException {
        super(OutputStream.nullOutputStream());
        this.enter = enter;
        enableReplaceObject(true);
    }

    /** Shows the visitor the object, and the parts of each serialisable object for which it answers true. */
    static void visit(Object object, Predicate<Object> enter) {
        try (Internals out = new Internals(enter)) {
            out.writeObject(object);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The collection, map or array behind a wrapper; null if it hides behind a serial proxy, as {@code List.of} does. */
    static @Nullable Object backing(Object wrapper) {
        List<Object> met = new ArrayList<>();
        visit(wrapper, part -> met.add(part) && met.size() == 1);
        Object first = met.size() > 1 ? met.get(1) : null;
        return first instanceof Collection<?> || first instanceof Map<?, ?> || first instanceof Object[] ? first : null;
    }

    @Override
    protected @Nullable Object replaceObject(Object part) {
        return enter.test(part) && part instanceof Serializable ? part : null;
    }
}
