package dev.earshot.specs.engine.values;

import dev.earshot.specs.engine.types.ObjectReflection;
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
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds what an object of the JDK refers to. Reflection may not read its fields, but serialisation visits them. */
public final class JdkReferenceWalker extends ObjectOutputStream {
    private record Wrapping(Object wrapper, Object backing) {}

    /** Recent wrappers by their identity hashes, since a visit costs far more than a copy. */
    private static final AtomicReferenceArray<WeakReference<Wrapping>> RECENT = new AtomicReferenceArray<>(1024);

    private final Predicate<Object> enter;
    private final List<Class<?>> enums = new ArrayList<>();

    private JdkReferenceWalker(Predicate<Object> enter) throws IOException {
        super(OutputStream.nullOutputStream());
        this.enter = enter;
        enableReplaceObject(true);
    }

    /** Shows the visitor the object, and the parts of each serialisable object for which it answers true. */
    static void visit(Object object, Predicate<Object> enter) {
        walked(object, enter);
    }

    private static JdkReferenceWalker walked(Object object, Predicate<Object> enter) {
        try (JdkReferenceWalker out = new JdkReferenceWalker(enter)) {
            out.writeObject(object);
            return out;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The enum of an {@code EnumSet}, an {@code EnumMap} or a wrapper of one. An empty one has no constant to ask. */
    public static Class<?> enumOf(Object container) {
        return walked(container, part -> ObjectReflection.isOfJdk(part.getClass()))
                .enums
                .get(0);
    }

    /** Whether it is what {@code List.of}, {@code Set.of} or {@code Map.of} is serialised as. */
    static boolean isProxyOfImmutable(Object part) {
        return part.getClass().getName().equals("java.util.CollSer");
    }

    /** Whether the wrapper shows this very {@code EnumSet}. A stream replaces each object by its proxy only once. */
    @SuppressWarnings("ReferenceEquality")
    static boolean shareOneProxy(Object set, Object wrapper) {
        Object[] both = {set, wrapper};
        List<Object> proxies = new ArrayList<>();
        visit(both, part -> {
            if (part.getClass().getNestHost() == EnumSet.class) {
                proxies.add(part);
            }
            return part == both || part instanceof Collection<?>;
        });
        return proxies.size() == 1;
    }

    /** What a wrapper passes its calls to, or the serial proxy of that. */
    @SuppressWarnings("ReferenceEquality")
    static @Nullable Object firstReference(Object wrapper) {
        WeakReference<Wrapping> entry = RECENT.get(slot(wrapper));
        Wrapping recent = entry == null ? null : entry.get();
        if (recent != null && recent.wrapper == wrapper) {
            return recent.backing;
        }
        List<Object> met = new ArrayList<>();
        visit(wrapper, part -> met.add(part) && met.size() == 1);
        return met.size() > 1 ? met.get(1) : null;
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

    @Override
    protected void annotateClass(Class<?> type) {
        if (type.isEnum()) {
            enums.add(type);
        }
    }
}
