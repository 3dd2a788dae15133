package dev.earshot.verifier.pipeline.derivation.search;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The process that conditions call the coordinator. A wrong choice can only make the derived good rounds stronger than
 * needed, since it is part of the text that is proved.
 *
 * @param java the coordinator of {@code p}
 */
record CoordinatorRole(String java, Function<RoundProcess<?, ?>, Pid> of) {
    /**
     * None, unless the rounds tell one process from another. Then it is that of a {@link CoordinatedProcess}, or the only
     * method that gives a process, or the one whose turn it is if the rounds ask for that.
     *
     * @param smallest the algorithm for a group of n, in which the role must name a process from the start. A leader that is
     *     elected later does not.
     */
    static Optional<CoordinatorRole> of(RoundSystem system, Protocol<?> smallest, int n) {
        var used = system.rounds().stream()
                .flatMap(round -> Stream.concat(
                        Stream.of(round.formula(), round.sends()),
                        round.operators().stream().flatMap(it -> Stream.of(it.member(), it.key()))))
                .flatMap(term -> Rewriting.functions(term).stream())
                .collect(Collectors.toSet());
        boolean rotates = used.contains(Vocabulary.COORDINATOR);
        boolean namesProcess = used.stream().anyMatch(it -> it.result() == Sort.PID || it.role() == Role.RING);
        return declared(smallest.type(), rotates).filter(it -> namesProcess && it.existsIn(smallest, n, rotates));
    }

    private static Optional<CoordinatorRole> declared(Class<?> type, boolean rotates) {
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
        return rotates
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

    /** @param rotates whether the rounds call {@code rotating}; otherwise no run says whose turn it is */
    private boolean existsIn(Protocol<?> protocol, int n, boolean rotates) {
        AtomicBoolean isAsked = new AtomicBoolean();
        Coordinators watched = number -> {
            isAsked.set(true);
            return Coordinators.rotating(n).of(number);
        };
        try {
            Lockstep<?> run = Lockstep.start(protocol, protocol.someInputs(n), watched, RecordedCoins.seeded(0));
            isAsked.set(false);
            return run.now().processes().stream().map(of).allMatch(Objects::nonNull) && (rotates || !isAsked.get());
        } catch (RuntimeException e) {
            return false;
        }
    }
}
