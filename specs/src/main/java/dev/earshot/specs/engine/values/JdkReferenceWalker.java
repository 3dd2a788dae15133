package dev.earshot.specs.engine.values;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds what an object of the JDK refers to. Reflection may not read its fields, but serialisation visits them. */
final class JdkReferenceWalker extends ObjectOutputStream {
    private record Wrapping(Object wrapper, Object backing) {}

    /** Recent wrappers by their identity hashes, since a visit costs far more than a copy. */
    private static final AtomicReferenceArray<WeakReference<Wrapping>> RECENT = new AtomicReferenceArray<>(1024);

    private final Predicate<Object> enter;

    private JdkReferenceWalker(Predicate<Object> enter) throws IOException {
        super(OutputStream.nullOutputStream());
        this.enter = enter;
        enableReplaceObject(true);
    }

    /** Shows the visitor the object, and the parts of each serialisable object for which it answers true. */
    static void visit(Object object, Predicate<Object> enter) {
        try (JdkReferenceWalker out = new JdkReferenceWalker(enter)) {
            out.writeObject(object);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The collection, map or array behind a wrapper; null if it hides behind a serial proxy, as {@code List.of} does. */
    @SuppressWarnings("ReferenceEquality")
    static @Nullable Object backing(Object wrapper) {
        WeakReference<Wrapping> entry = RECENT.get(slot(wrapper));
        Wrapping recent = entry == null ? null : entry.get();
        if (recent != null && recent.wrapper == wrapper) {
            return recent.backing;
        }
        List<Object> met = new ArrayList<>();
        visit(wrapper, part -> met.add(part) && met.size() == 1);
        Object first = met.size() > 1 ? met.get(1) : null;
        if (first != null && first.getClass().getNestHost() == EnumSet.class) {
            // the serial proxy of the one mutable collection that has one
            return JdkFields.references(wrapper).get(0);
        }
        return first instanceof Collection<?> || first instanceof Map<?, ?> || first instanceof Object[] ? first : null;
    }

    /** Notes what a new wrapper shows. */
    static void remember(Object wrapper, Object backing) {
        RECENT.lazySet(slot(wrapper), new WeakReference<>(new Wrapping(wrapper, backing)));
    }

    private static int slot(Object wrapper) {
        return Math.floorMod(System.identityHashCode(wrapper), RECENT.length());
    }

    @Override
    protected @Nullable Object replaceObject(Object part) {
        return enter.test(part) && part instanceof Serializable ? part : null;
    }
}
