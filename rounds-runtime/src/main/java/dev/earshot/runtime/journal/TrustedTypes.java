package dev.earshot.runtime.journal;

import dev.earshot.specs.engine.loading.ClassBody;
import dev.earshot.specs.engine.loading.MethodBody;
import dev.earshot.specs.engine.loading.Operand;
import dev.earshot.specs.engine.loading.Operation;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells the types whose plain values can be stored and read back without a trial. A type variable is none, since a cast
 * lets it hold anything. Nor is a record whose constructor has code, which may reject or change what is read.
 */
@NullMarked
final class TrustedTypes {
    /** The call of the superclass's constructor. */
    private static final int PROLOGUE = 2;
    /** Loads the record, loads a parameter, and stores it. */
    private static final int ASSIGNMENT = 3;

    private static final Set<Class<?>> SIMPLE = Set.of(Integer.class, Long.class, Boolean.class, String.class);

    private TrustedTypes() {}

    static boolean includes(ValueType type) {
        return TypePath.of(type)
                .first(part -> part.kind() == ValueKind.VARIABLE
                        || (part.kind() == ValueKind.RECORD && !onlyAssigns(part.raw())))
                .isEmpty();
    }

    /**
     * Tells the plain values of a field that need no trial. For a type variable, those are the ones of exactly the class that
     * it stands for, if that is a number or a string.
     */
    static Predicate<@Nullable Object> valuesOf(ValueType field, Class<?> variable) {
        if (includes(field)) {
            return any -> true;
        } else if (field.kind() == ValueKind.VARIABLE && SIMPLE.contains(variable)) {
            return value -> value == null || variable.isInstance(value);
        } else if (field.raw() == Optional.class) {
            Predicate<@Nullable Object> content = valuesOf(field.content(), variable);
            return value -> value == null || content.test(((Optional<?>) value).orElse(null));
        }
        return any -> false;
    }

    /** Whether the canonical constructor is the one that the compiler writes. */
    private static boolean onlyAssigns(Class<?> record) {
        RecordComponent[] components = record.getRecordComponents();
        MethodType canonical = MethodType.methodType(
                void.class, Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        MethodBody constructor;
        try {
            constructor = ClassBody.of(record).methods().get("<init>" + canonical.toMethodDescriptorString());
        } catch (IOException e) {
            // its values are then tried
            return false;
        }
        List<Operation> code = constructor == null ? List.of() : constructor.code();
        return code.size() == PROLOGUE + ASSIGNMENT * components.length + 1
                && IntStream.range(0, components.length).allMatch(i -> assigns(code, i, components[i]));
    }

    /** Each assignment loads a later parameter than the one before, so that of its own component. */
    private static boolean assigns(List<Operation> code, int index, RecordComponent component) {
        int load = PROLOGUE + ASSIGNMENT * index + 1;
        return code.get(load).variable()
                        > (index == 0 ? 0 : code.get(load - ASSIGNMENT).variable())
                && code.get(load + 1).operand() instanceof Operand.Access store
                && store.name().equals(component.getName());
    }
}
