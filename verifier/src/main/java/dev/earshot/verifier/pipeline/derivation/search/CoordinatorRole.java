package dev.earshot.verifier.pipeline.derivation.search;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The process that conditions call the coordinator. A wrong choice can only make the derived good rounds stronger than
 * needed, since it is part of the text that is proved.
 *
 * @param java the coordinator of {@code p}
 */
record CoordinatorRole(String java, Function<RoundProcess<?, ?>, Pid> of) {
    /**
     * That of a {@link CoordinatedProcess}. Otherwise the only method that gives a process, or the one whose turn it is if
     * the code asks for that.
     */
    static Optional<CoordinatorRole> of(Class<?> type, RoundSystem system) {
        if (CoordinatedProcess.class.isAssignableFrom(type)) {
            return Optional.of(new CoordinatorRole("p.coord()", p -> ((CoordinatedProcess<?, ?>) p).coord()));
        }
        List<Method> methods = Stream.<Class<?>>iterate(type, it -> it != RoundProcess.class, Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                .filter(it -> it.getReturnType() == Pid.class && it.getParameterCount() == 0)
                .filter(it -> !it.isSynthetic()
                        && !Modifier.isStatic(it.getModifiers())
                        && !Modifier.isPrivate(it.getModifiers()))
                .toList();
        if (methods.stream().map(Method::getName).distinct().count() == 1) {
            Method method = methods.get(0);
            method.setAccessible(true);
            return Optional.of(new CoordinatorRole("p." + method.getName() + "()", p -> called(method, p)));
        }
        return system.rounds().stream()
                        .anyMatch(round -> Rewriting.functions(round.formula()).contains(Vocabulary.COORDINATOR))
                ? Optional.of(new CoordinatorRole("p.rotating(p.phase())", p -> p.rotating(p.phase())))
                : Optional.empty();
    }

    private static Pid called(Method method, RoundProcess<?, ?> process) {
        try {
            return (Pid) method.invoke(process);
        } catch (ReflectiveOperationException e) {
            // the explorer learns from an exception what its states lack
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }

    /** Whether it names a process from the start. A leader that is elected later does not. */
    boolean existsIn(Protocol<?> protocol, int n) {
        try {
            return Lockstep.start(protocol, protocol.someInputs(n)).now().processes().stream()
                    .map(of)
                    .allMatch(Objects::nonNull);
        } catch (RuntimeException e) {
            return false;
        }
    }
}
