package dev.earshot.runtime.identity;

import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The sealed types of an algorithm. A case is written as its place in the class file, and without a permits clause the
 * compiler chooses that place: javac 17 moves a case forward if it is mentioned before it is declared. Where one side has
 * no shapes, only equal class files show that the places are the same. Cases of different sizes are left to the
 * decoder, which is unlikely to read one as another; those of one size it may well confuse.
 */
@NullMarked
final class SealedCaseOrder {
    /** Tests pin the order of the catalogue's cases under each compiler. */
    private static final String CATALOGUE = "dev.earshot.protocols.";

    /** A record may hold itself. */
    private static final int DEEPEST = 4;

    private SealedCaseOrder() {}

    /** Names the first sealed type with similar cases of the algorithm and of its value type, where they have one. */
    static void name(Protocol<?> protocol, Class<?> values, Map<String, String> entries) {
        BehaviourRun.Types own = BehaviourRun.Types.of(protocol, Integer.class);
        Stream<ValueType> types = Stream.concat(
                Stream.of(own.input(), own.output()), Stream.concat(own.fields().stream(), own.messages().stream()));
        first(types).ifPresent(name -> entries.put(IdentityKeys.SEALED_IN_ALGORITHM, name));
        if (protocol.type().getTypeParameters().length > 0) {
            first(Stream.of(ValueType.of(values))).ifPresent(name -> entries.put(IdentityKeys.SEALED_IN_VALUES, name));
        }
    }

    private static Optional<String> first(Stream<ValueType> types) {
        return types.flatMap(type -> TypePath.of(type).first(SealedCaseOrder::hasSimilarCases).stream())
                .map(TypePath::type)
                .filter(SealedCaseOrder::hasSimilarCases)
                .map(type -> type.raw().getSimpleName())
                .findFirst();
    }

    private static boolean hasSimilarCases(ValueType type) {
        if (type.kind() != ValueKind.SEALED || type.raw().getName().startsWith(CATALOGUE)) {
            return false;
        }
        List<ValueType> cases = type.permitted();
        long sizes = cases.stream()
                .mapToLong(each -> parts(each, DEEPEST))
                .distinct()
                .count();
        // a case that is sealed itself has no one size
        return sizes < cases.size() || (sizes > 1 && cases.stream().anyMatch(each -> each.kind() == ValueKind.SEALED));
    }

    /** How many values it is written as, with records spread out. An empty record takes a byte, like a small number. */
    private static long parts(ValueType type, int depth) {
        if ((type.kind() != ValueKind.RECORD && type.kind() != ValueKind.OBJECT) || depth == 0) {
            return 1;
        }
        return Math.max(
                1,
                type.components().stream()
                        .mapToLong(each -> parts(each.type(), depth - 1))
                        .sum());
    }

    /** A sealed type of the complete identity whose cases may have other places in the one that is only a text. */
    static Optional<String> inDoubt(Identity complete, Identity bare) {
        // a text is taken over only from a journal that fits
        if (complete.text().equals(bare.text())) {
            return Optional.empty();
        }
        if (complete.has(IdentityKeys.SEALED_IN_ALGORITHM) && !hash(complete, 0).equals(hash(bare, 0))) {
            return Optional.of(complete.get(IdentityKeys.SEALED_IN_ALGORITHM));
        }
        if (complete.has(IdentityKeys.SEALED_IN_VALUES) && !hash(complete, 1).equals(hash(bare, 1))) {
            return Optional.of(complete.get(IdentityKeys.SEALED_IN_VALUES));
        }
        return Optional.empty();
    }

    /** Part 0 is the hash of the algorithm's class files, and part 1 that of the value type's. */
    private static String hash(Identity identity, int part) {
        String[] hashes = identity.get(IdentityKeys.CLASSES).split("\\+", -1);
        return part < hashes.length ? hashes[part] : "";
    }
}
