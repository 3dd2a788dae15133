package dev.earshot.specs.lockstep;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.TotalOrderCheck;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Where the update of one round meets values of type variables. The types are as declared, with all variables open, since a
 * subclass that names the type may rely on the proof of its parent.
 *
 * @param fields the types of the running part's state fields, by their index
 * @param variables those that occur, unless the class binds them to a type that is known to be ordered
 */
@NullMarked
record GenericValues(Map<Integer, ValueType> fields, ValueType message, List<Variable> variables) {
    /**
     * The type variables of a class and its superclasses that stand for one type.
     *
     * @param declared the first is that of the most derived class
     */
    record Variable(List<TypeVariable<?>> declared) {
        boolean isComparable() {
            return declared.stream().anyMatch(TotalOrderCheck::isComparable);
        }
    }

    /** For each round, by its place. */
    static List<GenericValues> byRound(Protocol<?> protocol) {
        return IntStream.range(0, protocol.rounds().size())
                .mapToObj(place -> of(protocol, place))
                .toList();
    }

    private static GenericValues of(Protocol<?> protocol, int place) {
        SequencePart part = protocol.whole.running(place);
        List<SequencePart> owners = ProtocolStructure.owners(protocol);
        Map<Integer, ValueType> fields = new LinkedHashMap<>();
        for (int i = 0; i < owners.size(); i++) {
            if (owners.get(i).equals(part)) {
                fields.put(i, ValueType.of(protocol.fields().fields().get(i).getGenericType()));
            }
        }
        ValueType message =
                TypeResolver.of(Object.class).message(protocol.rounds().get(place));
        List<ValueType> types =
                Stream.concat(fields.values().stream(), Stream.of(message)).toList();
        return new GenericValues(
                fields,
                message,
                variables(part.type()).stream()
                        .filter(variable -> types.stream().anyMatch(type -> occurs(variable, type)))
                        .toList());
    }

    /** A proof is generic only in the variables of the author's classes. */
    private static List<Variable> variables(Class<?> process) {
        TypeResolver scope = TypeResolver.of(process);
        Map<ValueType, List<TypeVariable<?>>> byType = new LinkedHashMap<>();
        for (Class<?> c = process; c != null && c != RoundProcess.class; c = c.getSuperclass()) {
            boolean isAuthors = !c.getPackageName().equals(RoundProcess.class.getPackageName());
            for (TypeVariable<?> variable : c.getTypeParameters()) {
                ValueType type = scope.argument(variable);
                if (byType.containsKey(type) || (isAuthors && !TotalOrderCheck.isKnownToBeOrdered(type.raw()))) {
                    byType.computeIfAbsent(type, any -> new ArrayList<>()).add(variable);
                }
            }
        }
        return byType.values().stream().map(List::copyOf).map(Variable::new).toList();
    }

    private static boolean occurs(Variable variable, ValueType type) {
        return TypePath.of(type)
                .firstNamed(it ->
                        it.kind() == ValueKind.VARIABLE && variable.declared().contains(it.variable()))
                .isPresent();
    }
}
