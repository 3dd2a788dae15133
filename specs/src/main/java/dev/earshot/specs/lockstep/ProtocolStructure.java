package dev.earshot.specs.lockstep;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.parts.LiftedSpec;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The structure of a protocol, for Earshot's engines. In a sequence, the type of a field or message depends on its part.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ProtocolStructure {
    private ProtocolStructure() {}

    /** The protocol as a tree of parts. */
    public static SequencePart whole(Protocol<?> protocol) {
        return protocol.whole;
    }

    /** The values of the parameters, even if they are fixed. */
    public static Map<String, Integer> arguments(Protocol<?> protocol) {
        return protocol.arguments;
    }

    /** The two parts of a sequence as protocols of their own; else none. */
    public static List<Protocol<?>> parts(Protocol<?> protocol) {
        return protocol.parts;
    }

    /** What each of them states, whether or not the specification still has it. */
    public static <P extends RoundProcess<?, ?>> List<LiftedSpec<P>> inherited(Protocol<P> protocol) {
        return protocol.inherited;
    }

    /** For each state field, the part that has it. */
    public static List<SequencePart> owners(Protocol<?> protocol) {
        return owners(protocol, protocol.whole);
    }

    private static List<SequencePart> owners(Protocol<?> protocol, SequencePart part) {
        return part.isSequence()
                ? IntStream.range(0, 2)
                        .mapToObj(
                                i -> owners(protocol.parts.get(i), part.parts().get(i)))
                        .flatMap(List::stream)
                        .toList()
                : Collections.nCopies(protocol.fields().fields().size(), part);
    }

    /** The types of the state fields. */
    public static List<ValueType> fields(Protocol<?> protocol, TypeResolver scope) {
        List<SequencePart> owners = owners(protocol);
        return IntStream.range(0, owners.size())
                .mapToObj(i -> owners.get(i)
                        .scope(scope)
                        .field(protocol.fields().fields().get(i)))
                .toList();
    }

    /** The types of the messages, by the place of their round. */
    public static List<ValueType> messages(Protocol<?> protocol, TypeResolver scope) {
        return IntStream.range(0, protocol.rounds().size())
                .mapToObj(i -> protocol.whole
                        .running(i)
                        .scope(scope)
                        .message(protocol.rounds().get(i)))
                .toList();
    }

    /** Whether a field, a message or a result can hold a value of this class, which is then written as bytes. */
    public static boolean writes(Protocol<?> protocol, Class<?> type) {
        TypeResolver scope = TypeResolver.of(protocol.type());
        return Stream.of(fields(protocol, scope), messages(protocol, scope), List.of(scope.output()))
                .flatMap(List::stream)
                .anyMatch(whole ->
                        TypePath.of(whole).firstNamed(it -> it.raw() == type).isPresent());
    }

    /** Whether an input, an output or a message is mutable. */
    public static boolean exchangesMutable(Protocol<?> protocol) {
        return protocol.scope.exchangesMutable(protocol.rounds())
                || protocol.parts.stream().anyMatch(ProtocolStructure::exchangesMutable);
    }

    /** The comparators that its sorted collections may have. */
    public static ComparatorRegistry comparators(Protocol<?> protocol) {
        return protocol.parts.stream()
                .map(ProtocolStructure::comparators)
                .reduce(ComparatorRegistry::and)
                .orElseGet(() ->
                        ComparatorRegistry.of(protocol::make, protocol.fields().fields()));
    }
}
