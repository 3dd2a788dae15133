package dev.earshot.specs.engine.loading;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.sequence.Sequence;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a {@code Spec<P>} is that of an algorithm, by its {@code P} and by the class in which it stands. */
final class ClaimSubject {
    private final Class<?> process;
    private final Set<Class<?>> types;
    private final List<Class<?>> algorithms;

    /** @param neighbours classes that name it, among which are the algorithms with which it shares supertypes */
    ClaimSubject(Class<?> process, List<Class<?>> neighbours) {
        this.process = process;
        this.algorithms =
                neighbours.stream().filter(RoundProcess.class::isAssignableFrom).toList();
        this.types = SpecificationLookup.hierarchy(process);
        types.remove(Sequence.class);
    }

    /** The algorithm and its supertypes, without those of the JDK and of the model. */
    Set<Class<?>> types() {
        return types;
    }

    /**
     * Whether claims about {@code P} in this class are the algorithm's. Claims about any process at all are a library,
     * unless the algorithm holds them. Claims about a common supertype belong to the algorithm that holds them.
     *
     * @param bounds the meaning of {@code P}; none if that is not known, and the class then counts if it names the
     *     algorithm
     */
    boolean owns(List<Class<?>> bounds, CompiledClass holder) {
        Optional<Class<?>> around = holder.type().flatMap(this::algorithmAround);
        if (!admits(bounds, process)) {
            return false;
        } else if (around.filter(types::contains).isPresent()) {
            return true;
        } else if (around.stream().flatMap(this::algorithmsOf).anyMatch(other -> admits(bounds, other))) {
            return false;
        }
        return bounds.isEmpty() ? types.stream().anyMatch(holder::names) : isNamedBy(bounds);
    }

    /** Whether {@code P} is the algorithm or one of its own supertypes. */
    boolean isNamedBy(List<Class<?>> bounds) {
        return admits(bounds, process) && bounds.stream().anyMatch(types::contains);
    }

    private static boolean admits(List<Class<?>> bounds, Class<?> algorithm) {
        return bounds.stream().allMatch(bound -> bound.isAssignableFrom(algorithm));
    }

    private Optional<Class<?>> algorithmAround(Class<?> type) {
        return CompiledClass.nesting(type).stream()
                .filter(it -> types.contains(it) || algorithmsOf(it).findAny().isPresent())
                .findFirst();
    }

    /** The class itself if it is an algorithm, and for an interface the algorithms that implement it. */
    private Stream<Class<?>> algorithmsOf(Class<?> type) {
        return RoundProcess.class.isAssignableFrom(type)
                ? Stream.of(type)
                : algorithms.stream().filter(type::isAssignableFrom);
    }
}
