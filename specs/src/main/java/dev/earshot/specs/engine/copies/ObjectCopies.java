package dev.earshot.specs.engine.copies;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.JdkReferenceWalker;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Copies objects into the classes of another loader. An object that leads to no copied class is its own copy. Whatever
 * cannot be copied exactly is refused with an {@link IllegalArgumentException}.
 */
public final class ObjectCopies {
    private static final Object[] NO_PARTS = {};

    private final ClassLoader originals;
    private final ClassLoader copies;
    private final Map<Class<?>, Class<?>> classes = new ConcurrentHashMap<>();
    private final Map<Class<?>, List<FieldPair>> fields = new ConcurrentHashMap<>();

    private record FieldPair(Field original, Field copy) {}

    public ObjectCopies(ClassLoader originals, ClassLoader copies) {
        this.originals = originals;
        this.copies = copies;
    }

    /** The copy of a class; the class itself if it is of the JDK or of the model. */
    public Class<?> of(Class<?> type) {
        if (type.isArray()) {
            return of(type.getComponentType()).arrayType();
        }
        return ObjectReflection.isOfJdk(type) || ClassCopies.isOfModel(type.getName())
                ? type
                : classes.computeIfAbsent(type, this::loaded);
    }

    private Class<?> loaded(Class<?> type) {
        try {
            if (Class.forName(type.getName(), false, originals) != type) {
                throw new IllegalArgumentException(type + " comes from another loader than the algorithm");
            }
            return Class.forName(type.getName(), false, copies);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(type + " cannot be loaded again", e);
        }
    }

    /** The copy of an object and of all that it leads to. */
    public Object copy(Object original) {
        return Objects.requireNonNull(new Walk().copy(original));
    }

    /** The instance fields of a class, with those of its copy. */
    private List<FieldPair> pairs(Class<?> type) {
        List<FieldPair> pairs = new ArrayList<>();
        for (Class<?> c = type; c != Object.class; c = c.getSuperclass()) {
            if (ObjectReflection.isOfJdk(c)) {
                throw new IllegalArgumentException(type + " extends " + c);
            }
            for (Field field : c.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    pairs.add(pair(field));
                }
            }
        }
        return pairs;
    }

    private FieldPair pair(Field field) {
        try {
            Field copy = of(field.getDeclaringClass()).getDeclaredField(field.getName());
            field.setAccessible(true);
            copy.setAccessible(true);
            return new FieldPair(field, copy);
        } catch (NoSuchFieldException e) {
            throw new IllegalArgumentException("the class file of " + field + " has changed", e);
        }
    }

    /** An empty {@code EnumSet} or {@code EnumMap} like this one, for the copy of its enum. */
    @SuppressWarnings({"rawtypes", "unchecked"})
    private Object emptyOfEnum(Object container) {
        Class named = of(JdkReferenceWalker.enumOf(container));
        return container instanceof EnumSet ? EnumSet.noneOf(named) : new EnumMap(named);
    }

    /** One copy, in which aliases stay aliases. */
    @SuppressWarnings("ReferenceEquality")
    private final class Walk {
        private final IdentityHashMap<Object, Object> made = new IdentityHashMap<>();

        @Nullable
        Object copy(@Nullable Object value) {
            if (value == null || value instanceof Pid || value instanceof PidSet) {
                return value;
            }
            Object known = made.get(value);
            if (known == null) {
                try {
                    known = fresh(value);
                } catch (ReflectiveOperationException | RecordReflection.Rejected e) {
                    throw new IllegalArgumentException("an object of " + value.getClass() + " cannot be copied", e);
                }
                made.put(value, known);
            }
            return known;
        }

        private Object fresh(Object value) throws ReflectiveOperationException, RecordReflection.Rejected {
            Class<?> type = value.getClass();
            if (value instanceof Class<?> named) {
                return of(named);
            }
            if (value instanceof Enum<?> constant) {
                return of(constant.getDeclaringClass()).getEnumConstants()[constant.ordinal()];
            }
            if (type.isHidden()) {
                return lambda(value);
            }
            if (value instanceof Object[] array) {
                Object[] copy = (Object[]) Array.newInstance(of(type.getComponentType()), array.length);
                System.arraycopy(all(array), 0, copy, 0, array.length);
                return copy;
            }
            if (value instanceof Record) {
                return RecordReflection.of(of(type))
                        .makeExactly(
                                all(RecordReflection.of(type).parts(value)),
                                (one, other) -> !Objects.equals(one, other));
            }
            boolean isContainer = value instanceof Collection<?> || value instanceof Map<?, ?>;
            return ObjectReflection.isOfJdk(type) || (isContainer && of(type) == type) ? ofJdk(value) : object(value);
        }

        private @Nullable Object[] all(@Nullable Object[] parts) {
            @Nullable Object[] copied = new Object[parts.length];
            for (int i = 0; i < parts.length; i++) {
                copied[i] = copy(parts[i]);
            }
            return copied;
        }

        private boolean areTheirOwnCopies(Collection<?> parts) {
            return parts.stream().allMatch(part -> copy(part) == part);
        }

        private Object ofJdk(Object value) {
            if (value instanceof Optional<?> option) {
                return option.map(this::copy);
            }
            if (value instanceof EnumSet<?> || value instanceof EnumMap<?, ?>) {
                return CompositeValues.like(emptyOfEnum(value), all(CompositeValues.of(value)));
            }
            // these hold a comparator besides their elements
            require(!(value instanceof PriorityQueue<?> queue) || queue.comparator() == null, value);
            require(!(value instanceof SortedMap<?, ?> sorted) || sorted.comparator() == null, value);
            require(!(value instanceof SortedSet<?> sorted) || sorted.comparator() == null, value);
            boolean isOwnCopy = value instanceof Map<?, ?> map
                    ? areTheirOwnCopies(map.keySet()) && areTheirOwnCopies(map.values())
                    : !(value instanceof Collection<?> elements) || areTheirOwnCopies(elements);
            require(isOwnCopy || CompositeValues.isComposite(value), value);
            return isOwnCopy ? value : CompositeValues.like(value, all(CompositeValues.of(value)));
        }

        private Object object(Object value) throws IllegalAccessException {
            List<FieldPair> pairs = fields.computeIfAbsent(value.getClass(), ObjectCopies.this::pairs);
            Object copy = ObjectReflection.of(of(value.getClass())).make(NO_PARTS);
            made.put(value, copy);
            for (FieldPair pair : pairs) {
                Object held = pair.original().get(value);
                pair.copy().set(copy, Loggers.isFromFactory(pair.original(), held) ? held : copy(held));
            }
            return copy;
        }

        /** Asks the copy of the class that made a lambda to make it again, as serialisation does. */
        private Object lambda(Object value) throws ReflectiveOperationException {
            Class<?> maker = value.getClass().getNestHost();
            if (!(value instanceof Serializable)) {
                // the model has such lambdas to draw random runs and to reserve names, which no copy does
                require(ClassCopies.isOfModel(maker.getName()), value);
                return value;
            }
            Method write = value.getClass().getDeclaredMethod("writeReplace");
            write.setAccessible(true);
            SerializedLambda form = (SerializedLambda) write.invoke(value);
            Object[] captured = new Object[form.getCapturedArgCount()];
            Arrays.setAll(captured, form::getCapturedArg);
            Class<?> capturing =
                    of(Class.forName(form.getCapturingClass().replace('/', '.'), false, maker.getClassLoader()));
            Method read = capturing.getDeclaredMethod("$deserializeLambda$", SerializedLambda.class);
            read.setAccessible(true);
            return read.invoke(
                    null,
                    new SerializedLambda(
                            capturing,
                            form.getFunctionalInterfaceClass(),
                            form.getFunctionalInterfaceMethodName(),
                            form.getFunctionalInterfaceMethodSignature(),
                            form.getImplMethodKind(),
                            form.getImplClass(),
                            form.getImplMethodName(),
                            form.getImplMethodSignature(),
                            form.getInstantiatedMethodType(),
                            all(captured)));
        }
    }

    private static void require(boolean isExact, Object value) {
        if (!isExact) {
            throw new IllegalArgumentException("an object of " + value.getClass() + " cannot be copied exactly");
        }
    }
}
