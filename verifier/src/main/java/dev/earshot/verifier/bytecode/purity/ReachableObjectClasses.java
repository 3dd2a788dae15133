package dev.earshot.verifier.bytecode.purity;

import dev.earshot.specs.Round;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.TypeArguments;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.library.LibraryMethodLookup;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The classes of the objects that inspected code can reach, by the generic types of the fields that it reads. The
 * library may call their methods, unless an object is of a class that is not known.
 */
@NullMarked
final class ReachableObjectClasses {
    private final Receivers receivers;
    private final Map<TypeVariable<?>, Type> arguments;
    private final Set<Object> seen = new HashSet<>();
    final Set<Class<?>> classes = new LinkedHashSet<>();
    boolean isIncomplete;

    ReachableObjectClasses(Receivers receivers, Class<?> process, Class<?> root) {
        this.receivers = receivers;
        this.arguments = new HashMap<>(TypeArguments.of(process));
        arguments.putAll(TypeArguments.of(root));
        if (Round.class.isAssignableFrom(root)) {
            add(Round.class.getTypeParameters()[0], true);
        }
    }

    /** Adds all that a value of the type can hold. Only in states and messages is each collection one of the JDK. */
    void add(Type type, boolean isState) {
        if (!seen.add(List.of(type, isState))) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            addClass((Class<?>) generic.getRawType(), isState);
            Stream.of(generic.getActualTypeArguments()).forEach(each -> add(each, isState));
        } else if (type instanceof GenericArrayType array) {
            add(array.getGenericComponentType(), isState);
        } else if (type instanceof WildcardType wildcard) {
            add(wildcard.getUpperBounds()[0], isState);
        } else if (type instanceof TypeVariable<?> variable) {
            add(arguments.getOrDefault(variable, variable), isState);
            // that of a record was given where the record is held; that of a process stands for values
            isIncomplete |= !arguments.containsKey(variable)
                    && variable.getGenericDeclaration() instanceof Class<?> owner
                    && Round.class.isAssignableFrom(owner);
        } else if (type instanceof Class<?> plain && plain.isArray()) {
            add(plain.getComponentType(), isState);
        } else if (type instanceof Class<?> plain && !Receivers.isProcessOrRound(plain)) {
            isIncomplete |= plain.getTypeParameters().length > 0 && plain != Class.class;
            addClass(plain, isState);
        }
    }

    /** Whether it is a constant of records, enums and the JDK's immutable objects, so that it is as known as a state. */
    static boolean holdsData(Field field) {
        try {
            return Modifier.isStatic(field.getModifiers())
                    && field.trySetAccessible()
                    && !CompositeValues.any(field.get(null), part -> part != null && !isData(part.getClass()));
        } catch (IllegalAccessException e) {
            return false;
        }
    }

    private static boolean isData(Class<?> type) {
        return type.isRecord()
                || type.isEnum()
                || type == BigInteger.class
                || LibraryMethodLookup.isImmutable(type)
                || LibraryMethodLookup.isValue(org.objectweb.asm.Type.getType(type));
    }

    private void addClass(Class<?> type, boolean isState) {
        if (LibraryMethodLookup.covers(type)) {
            boolean isData = LibraryMethodLookup.isContainer(type) || type == BigInteger.class;
            isIncomplete |=
                    !Modifier.isFinal(type.getModifiers()) && !(isState && isData) && !Receivers.isProcessOrRound(type);
            return;
        }
        List<Class<?>> possible = isState && ClassFiles.isHelper(type) ? List.of(type) : receivers.classes(type);
        isIncomplete |= possible.isEmpty();
        classes.addAll(possible);
        possible.forEach(each -> TypeArguments.of(each).values().forEach(argument -> add(argument, isState)));
        possible.stream()
                .filter(each -> !Enum.class.isAssignableFrom(each))
                .flatMap(each -> ClassFiles.above(each).stream())
                .filter(each -> !LibraryMethodLookup.covers(each))
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .forEach(field -> add(field.getGenericType(), isState));
    }
}
