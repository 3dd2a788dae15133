package dev.earshot.verifier.bytecode.purity;

import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Refusals;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.library.LibraryMethodLookup;
import dev.earshot.verifier.bytecode.library.LibraryMethodRow;
import dev.earshot.verifier.bytecode.library.LibraryMethodTrait;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigInteger;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Refuses static fields that hold an object which changes. What a constant reads of it would depend on what ran before.
 * The live objects are examined, so their initialisers must be known to be harmless.
 */
@NullMarked
final class StaticFieldCheck {
    private final Map<Field, Site> fields = new LinkedHashMap<>();
    /** Whether the inspected code changes any collection or array. */
    private boolean hasChanges;

    void written(Field field, Site site) {
        fields.put(field, site);
    }

    void called(LibraryMethodRow row) {
        hasChanges |= row.is(LibraryMethodTrait.CHANGES);
    }

    void requireUnchanging(Refusals refusals) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        fields.forEach((field, site) -> {
            if (mayChange(field, null, seen)) {
                refusals.add(
                        site,
                        "the static field " + field.getName()
                                + " holds an object that can change, and all processes share it; use List.copyOf, Set.copyOf or Map.copyOf, or a field of the process",
                        field.getName());
            }
        });
    }

    private boolean mayChange(Field field, @Nullable Object owner, Set<Object> seen) {
        try {
            if (!field.trySetAccessible()) {
                return hasChanges;
            }
            Object value = field.get(owner);
            if (Loggers.isFromFactory(field, value)) {
                return false;
            }
            // no constant may read a field that is declared as an array
            return (value != null && field.getType().isArray()) ? anyMayChange(value, seen) : mayChange(value, seen);
        } catch (IllegalAccessException | NoClassDefFoundError neverRead) {
            return hasChanges;
        }
    }

    private boolean mayChange(@Nullable Object value, Set<Object> seen) {
        if (value == null || value instanceof Class<?> || value instanceof BigInteger || !seen.add(value)) {
            return false;
        }
        Class<?> type = value.getClass();
        if (value instanceof Optional<?>
                || LibraryMethodLookup.isImmutable(type)
                || type.getName().startsWith("java.util.Collections$Unmodifiable")) {
            return anyMayChange(value, seen);
        }
        if (type.isArray() || type.getName().equals("java.util.Arrays$ArrayList")) {
            return hasChanges || anyMayChange(value, seen);
        }
        if (ClassFiles.isOfJdk(type) || ReproducibilityRules.isOfProcess(type)) {
            return LibraryMethodLookup.isContainer(type)
                    || value instanceof Appendable
                    || (hasChanges && !LibraryMethodLookup.isValue(Type.getType(type)));
        }
        return ofObjects(type).anyMatch(field -> mayChange(field, value, seen));
    }

    private static Stream<Field> ofObjects(Class<?> type) {
        return ClassFiles.above(type).stream()
                .filter(each -> !ClassFiles.isOfJdk(each))
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    Stream<Field> holders(Object array) {
        return fields.keySet().stream()
                .filter(field -> mayHold(field, null, array, Collections.newSetFromMap(new IdentityHashMap<>())));
    }

    private static boolean mayHold(Field field, @Nullable Object owner, Object array, Set<Object> seen) {
        try {
            return !field.trySetAccessible()
                    || (!Loggers.isFromFactory(field, field.get(owner)) && mayHold(field.get(owner), array, seen));
        } catch (IllegalAccessException | LinkageError unknown) {
            return true;
        }
    }

    private static boolean mayHold(@Nullable Object value, Object array, Set<Object> seen) {
        if (value == null || value == array || value instanceof Class<?> || !seen.add(value)) {
            return value == array;
        }
        Class<?> type = value.getClass();
        if (!type.isArray() && !ClassFiles.isOfLibrary(type)) {
            return ofObjects(type).anyMatch(field -> mayHold(field, value, array, seen));
        }
        // a function may have captured the array, and a list may be a view of it
        boolean hides = value instanceof List<?> ? array instanceof Object[] : ValueKind.of(type) == ValueKind.OTHER;
        return (hides && !LibraryMethodLookup.isImmutable(type))
                || Stream.of(CompositeValues.of(value)).anyMatch(part -> mayHold(part, array, seen));
    }

    private boolean anyMayChange(Object whole, Set<Object> seen) {
        return Stream.of(CompositeValues.of(whole)).anyMatch(part -> mayChange(part, seen));
    }
}
