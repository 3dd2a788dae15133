package dev.earshot.specs.engine.types;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Takes helper objects of one class apart and makes them, without running a constructor. A field that refers to the
 * process, as that of an inner class does, is a <em>link</em> and no component. Thread-safe.
 */
public final class ObjectReflection {
    private static final ClassValue<ObjectReflection> KNOWN = new ClassValue<>() {
        @Override
        protected ObjectReflection computeValue(Class<?> type) {
            return new ObjectReflection(type);
        }
    };

    private final Class<?> type;
    private final List<Field> fields = new ArrayList<>();
    private final List<Field> links = new ArrayList<>();
    /** Null until it is asked for, since the answer may need the components of this class. */
    private volatile @Nullable Boolean canChange;
    /** Made on first use; a race only makes it twice. */
    private volatile @Nullable Constructor<?> allocator;

    private ObjectReflection(Class<?> type) {
        this.type = type;
        boolean assignable = type == BitSet.class;
        for (Class<?> c = type; !isOfJdk(c); c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    (RoundProcess.class.isAssignableFrom(field.getType()) ? links : fields).add(field);
                    assignable |= !Modifier.isFinal(field.getModifiers());
                }
            }
        }
        canChange = (assignable || !links.isEmpty()) ? Boolean.TRUE : null;
    }

    /**
     * Whether the objects are told apart by identity, and never shared on purpose: the class is nested in a process, and is
     * not that of an input, an output or a constant. Copies then give each receiver a new object, as a network does.
     */
    private static boolean hasLocalIdentity(Class<?> type) {
        Class<?> process = ValueKind.of(type) == ValueKind.OBJECT ? type.getDeclaringClass() : null;
        if (process == null
                || !RoundProcess.class.isAssignableFrom(process)
                || !ValueType.of(type).comparesIdentity()) {
            return false;
        }
        TypeResolver scope = TypeResolver.of(process);
        List<ValueType> shared = new ArrayList<>(List.of(scope.input(), scope.output()));
        for (Class<?> owner : process.getNestMembers()) {
            if (!owner.getName().startsWith(process.getName())) {
                continue;
            }
            for (Field field : owner.getDeclaredFields()) {
                boolean isConstant = Modifier.isFinal(field.getModifiers())
                        && field.getType() == type
                        && (owner == process || Round.class.isAssignableFrom(owner));
                if (isConstant || Modifier.isStatic(field.getModifiers())) {
                    shared.add(scope.field(field));
                }
            }
        }
        return shared.stream()
                .allMatch(each -> TypePath.of(each)
                        .firstNamed(it -> it.raw().isAssignableFrom(type) && it.kind() != ValueKind.VARIABLE)
                        .isEmpty());
    }

    /**
     * Whether all state of such an object is in fields of the author that reflection can reach. A collection is no helper
     * object, since its parts are its elements.
     */
    static boolean accepts(Class<?> type) {
        boolean isCollection = Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
        boolean isOfEngine = RoundProcess.class.isAssignableFrom(type)
                || Round.class.isAssignableFrom(type)
                || type == Mailbox.class;
        return !isCollection
                && !isOfEngine
                && !type.isHidden()
                && !Modifier.isAbstract(type.getModifiers())
                && isReadable(type);
    }

    /** Whether the JDK adds no field to the objects of the class, and reflection can reach all others. */
    public static boolean isReadable(Class<?> type) {
        Class<?> c = type;
        for (; !isOfJdk(c); c = c.getSuperclass()) {
            if (!c.getModule().isOpen(c.getPackageName(), ObjectReflection.class.getModule())) {
                return false;
            }
        }
        return c != type && (c == Object.class || c == Record.class || c == Enum.class);
    }

    /** Whether the JDK defines the class. */
    public static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null
                || ClassLoader.getPlatformClassLoader().equals(type.getClassLoader());
    }

    /** The access to a class of {@link ValueKind#OBJECT}. Any other {@linkplain #isReadable readable} one can be taken apart. */
    public static ObjectReflection of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** The fields of the components: those declared, then those inherited. A {@code BitSet} shows none. */
    public List<Field> fields() {
        return Collections.unmodifiableList(fields);
    }

    List<ValueType.Component> components(TypeResolver scope) {
        return type == BitSet.class
                ? List.of(new ValueType.Component(name(0), ValueType.of(long[].class)))
                : fields.stream()
                        .map(field -> new ValueType.Component(field.getName(), scope.field(field)))
                        .toList();
    }

    /** The name of a component. */
    public String name(int index) {
        return type == BitSet.class ? "words" : fields.get(index).getName();
    }

    /** Whether its objects must be copied: they have a link, a field that is not final, or an identity of their own. */
    public boolean canChange() {
        Boolean known = canChange;
        if (known == null) {
            known = hasLocalIdentity(type);
            canChange = known;
        }
        return known;
    }

    /** What an object holds in its components. */
    public @Nullable Object[] parts(Object object) {
        if (object instanceof BitSet bits) {
            return new Object[] {bits.toLongArray()};
        }
        @Nullable Object[] parts = new Object[fields.size()];
        try {
            for (int i = 0; i < parts.length; i++) {
                parts[i] = fields.get(i).get(object);
            }
        } catch (IllegalAccessException e) {
            throw unreachable(e);
        }
        return parts;
    }

    /** An object with these components, and null in its links. */
    public Object make(@Nullable Object[] parts) {
        if (type == BitSet.class) {
            return parts[0] instanceof long[] words ? BitSet.valueOf(words) : new BitSet();
        }
        try {
            Object made = allocator().newInstance();
            for (int i = 0; i < parts.length; i++) {
                fields.get(i).set(made, parts[i]);
            }
            return made;
        } catch (ReflectiveOperationException e) {
            throw unreachable(e);
        }
    }

    /** Links a copy to this process; without one, to that of the original. */
    public void link(Object copy, Object original, @Nullable Object process) {
        try {
            for (Field link : links) {
                link.set(copy, link.getType().isInstance(process) ? process : link.get(original));
            }
        } catch (IllegalAccessException e) {
            throw unreachable(e);
        }
    }

    /** The JDK's factory for serialisation libraries is called by name, since javac warns of any mention of it. */
    private Constructor<?> allocator() throws ReflectiveOperationException {
        Constructor<?> known = allocator;
        if (known == null) {
            Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
            known = (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                    .invoke(
                            factory.getMethod("getReflectionFactory").invoke(null),
                            type,
                            Object.class.getConstructor());
            allocator = known;
        }
        return known;
    }

    private ProtocolException unreachable(ReflectiveOperationException cause) {
        return new ProtocolException(
                "objects of " + type.getName() + " cannot be copied (" + cause + "); use a record", cause);
    }
}
