package dev.earshot.verifier.bytecode.guards;

import dev.earshot.specs.engine.loading.SpecificationLookup;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.classes.ClassFiles.Code;
import dev.earshot.verifier.logic.transition.CodePlace;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One condition in the code of a round: a comparison, a flag or a call.
 *
 * @param text it as Java, or its negation, as nearly as the class file tells
 * @param isShared whether the specification calls its method too, and so changes with it
 * @param ways for each truth value towards which it is weakened, true before false, the edits, the mildest first; none
 *     if it cannot be edited
 */
public record Guard(CodePlace where, String text, boolean isShared, List<List<Edit>> ways) {
    /**
     * Another condition in its place.
     *
     * @param text that as Java
     * @param process loads a copy of the algorithm's class with this edit and no other
     */
    public record Edit(String text, Supplier<Class<?>> process) {}

    /** Those of {@code send} and {@code update} and of all that they call, by file and line. */
    public static List<Guard> of(Protocol<?> protocol) {
        CalledMethods called = new CalledMethods(protocol.type());
        Set<Code> stated = called.from(SpecificationLookup.all(protocol.type()), Set.of("specify"));
        // round by round, since a method that two inherit may call another one in each
        return protocol.rounds().stream()
                .flatMap(round -> called.from(List.of(round), Set.of("send", "update")).stream())
                .distinct()
                .flatMap(code -> new MethodGuards(protocol.type(), code, stated.contains(code)).all().stream())
                .sorted(Comparator.comparing(
                        Guard::where, Comparator.comparing(CodePlace::file).thenComparing(CodePlace::line)))
                .toList();
    }
}
