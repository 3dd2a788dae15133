package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.verifier.explore.independence.ClassCode.Signature;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Whether code may go through a set or map in an order that differs between JVMs: one from {@code Set.of} and its kin, or a
 * hash table of objects that hash by identity, as enums do. It does not follow which collection is which.
 */
@NullMarked
final class IterationOrderAnalysis {
    private static final Set<String> TRAVERSING =
            Set.of("iterator", "spliterator", "forEach", "stream", "toArray", "removeIf", "replaceAll");
    private static final Set<String> UNORDERED = Set.of(
            "java/lang/Iterable",
            "java/util/Collection",
            "java/util/Set",
            "java/util/HashSet",
            "java/util/Map",
            "java/util/HashMap");
    private static final Set<String> HASHING = Set.of("toSet", "toMap", "groupingBy");

    private @Nullable String traversal;
    private @Nullable String linkedTraversal;

    /** Whether a set or map that may be a linked one takes over the order of another. */
    private boolean fills;

    private boolean isInClaim;
    private boolean salts;
    private boolean hashes;
    private boolean hasIdentities;

    /** A call of a method of the JDK. */
    void called(Signature method, String where, boolean byClaim) {
        String name = method.name();
        boolean isUnordered = UNORDERED.contains(method.owner());
        boolean isCollector = method.owner().equals("java/util/stream/Collectors");
        boolean isFactory = name.startsWith("of") || name.equals("copyOf");
        boolean isTiny =
                method.descriptor().startsWith("()") || method.descriptor().startsWith("(Ljava/lang/Object;)");
        salts |= (isUnordered && isFactory && !isTiny)
                || name.equals("toUnmodifiableSet")
                || name.equals("toUnmodifiableMap");
        hashes |= (isUnordered && name.equals("<init>")) || (isCollector && HASHING.contains(name));
        String parameters = method.descriptor().substring(0, method.descriptor().indexOf(')') + 1);
        boolean takesOne = parameters.contains("Ljava/util/Collection;") || parameters.contains("Ljava/util/Map;");
        boolean addsAll = name.equals("addAll") || name.equals("putAll");
        boolean mayFillList = addsAll && method.owner().equals("java/util/Collection");
        boolean traverses = isUnordered ? TRAVERSING.contains(name) || mayFillList : takesOne;
        boolean traversesLinked = method.owner().startsWith("java/util/LinkedHash") && TRAVERSING.contains(name);
        fills |= addsAll;
        isInClaim |= byClaim && (traverses || traversesLinked);
        if (traversesLinked) {
            linkedTraversal = where;
        }
        if (traversal == null && (traverses || fills)) {
            traversal = traverses ? where : linkedTraversal;
        }
    }

    /** Some code is unknown, and may go through any table. */
    void anything(String where) {
        traversal = traversal == null ? where : traversal;
        salts = true;
        isInClaim = true;
    }

    /** Whether a claim may go through a set or map. */
    boolean isInClaim() {
        return isInClaim;
    }

    /** Objects of this class exist. */
    void met(Class<?> type) {
        hasIdentities |= type.isEnum()
                || !(type.isRecord()
                        || type.isInterface()
                        || type.isSynthetic()
                        || Reach.isProcess(type)
                        || Round.class.isAssignableFrom(type)
                        || Specification.class.isAssignableFrom(type));
    }

    /** Whether {@code hashCode} may be called. */
    boolean hashes() {
        return hashes || salts;
    }

    /** Where code may go through a table in the order of its hash codes. */
    Optional<String> byHashCodes() {
        return Optional.ofNullable(traversal).filter(any -> hashes());
    }

    Optional<String> doubt() {
        return Optional.ofNullable(traversal)
                .filter(any -> salts || (hashes && hasIdentities))
                .map(
                        where -> where
                                + " may go through a set or map in an order that differs between JVMs; use TreeSet, TreeMap, EnumMap or a linked one");
    }
}
