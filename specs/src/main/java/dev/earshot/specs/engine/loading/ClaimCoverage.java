package dev.earshot.specs.engine.loading;

import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StatementLog;
import dev.earshot.specs.StatementLog.MethodId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies the rule that every method that takes an algorithm's {@code Spec} has stated something, or is {@linkplain
 * Spec#leaveOut(String) left out by name}.
 *
 * @param problems for each algorithm with code that breaks the rule, that code and what to do
 * @param leftOut the names of the code that has stated nothing and is left out, in order
 */
public record ClaimCoverage(List<String> problems, List<String> leftOut) {
    /** Nothing is missing. */
    public static final ClaimCoverage COMPLETE = new ClaimCoverage(List.of(), List.of());

    /**
     * Compares the code of an algorithm with what its own specification has stated.
     *
     * @param names what is left out, by that specification or by those of the sequences around the algorithm
     * @throws dev.earshot.specs.ProtocolException if a folder, jar or class file cannot be read
     */
    public static ClaimCoverage of(Class<?> process, Spec<?> stated, Set<String> names) {
        // the original of a copy has been judged, and the copy's code may have been changed
        if (process.getClassLoader() instanceof ClassCopies) {
            return COMPLETE;
        }
        ClaimSearch search = ClaimSearch.of(process);
        Set<MethodId> stating = StatementLog.of(stated).statingMethods();
        if (search.sources().stream()
                .allMatch(it -> it.method().filter(stating::contains).isPresent())) {
            return COMPLETE;
        }
        Set<MethodId> called = called(process, search, stating);
        List<ClaimSource> silent = search.sources().stream()
                .filter(source -> source.method()
                        .filter(it -> stating.contains(it) || (source.mayStateNothing() && called.contains(it)))
                        .isEmpty())
                .toList();
        List<ClaimSource> unchecked = silent.stream()
                .filter(source -> names.stream().noneMatch(source::isWithin))
                .toList();
        return new ClaimCoverage(
                unchecked.isEmpty() ? List.of() : List.of(problem(process, unchecked)),
                silent.stream()
                        .filter(source -> !unchecked.contains(source))
                        .map(ClaimSource::name)
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** The methods that are known to have run. */
    private static Set<MethodId> called(Class<?> process, ClaimSearch search, Set<MethodId> stating) {
        Deque<MethodId> open = new ArrayDeque<>(stating);
        SpecificationLookup.of(process).flatMap(ClaimCoverage::entryOf).ifPresent(open::add);
        Set<MethodId> called = new HashSet<>();
        while (!open.isEmpty()) {
            MethodId caller = open.remove();
            if (called.add(caller)) {
                search.certainlyCalledBy(caller).forEach(open::add);
            }
        }
        return called;
    }

    private static Optional<MethodId> entryOf(Class<?> specification) {
        return SpecMethods.orElse(
                () -> Stream.of(specification.getMethods())
                        .filter(it -> it.getName().equals("specify")
                                && List.of(it.getParameterTypes()).equals(List.of(Spec.class)))
                        .map(it -> new MethodId(it.getDeclaringClass(), it.getName(), CompiledClass.descriptorOf(it)))
                        .findFirst(),
                Optional.empty());
    }

    private static String problem(Class<?> process, List<ClaimSource> unchecked) {
        List<String> shown = unchecked.stream()
                .map(it -> it.place().isEmpty() ? it.name() : it.name() + " (" + it.place() + ")")
                .distinct()
                .sorted()
                .toList();
        String statements = unchecked.stream()
                .map(it -> "spec.leaveOut(\"" + it.name() + "\")")
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
        String them = shown.size() == 1 ? "it" : "them";
        return String.join(", ", shown) + (shown.size() == 1 ? " has" : " have") + " stated nothing; " + home(process)
                + ", either call " + them + example(process, unchecked) + " or leave " + them + " out with "
                + statements;
    }

    /** The claims of a supertype take a {@code Spec} of that type, and are seldom public. */
    private static String example(Class<?> process, List<ClaimSource> unchecked) {
        return SpecificationLookup.all(process).stream()
                .filter(inherited -> unchecked.stream()
                        .flatMap(it -> it.method().stream())
                        .anyMatch(it -> it.type() == inherited && it.name().equals("specify")))
                .filter(inherited -> !SpecificationLookup.of(process).equals(Optional.of(inherited)))
                .findFirst()
                .map(Class::getDeclaringClass)
                .map(it -> ", as in spec.include(" + ClaimSource.nameOf(it.getName()) + ".class),")
                .orElse("");
    }

    /** Where the author has to act. */
    private static String home(Class<?> process) {
        if (ClassOrigin.isOfCatalogue(process)) {
            return "in the specification of your own subclass or sequence of " + process.getSimpleName();
        }
        String nested = "in a static class in " + process.getSimpleName() + " that implements "
                + Specification.class.getSimpleName() + "<" + process.getSimpleName() + ">";
        return SpecificationLookup.of(process)
                .map(chosen -> chosen.getDeclaringClass() == process
                        ? "in " + ClaimSource.nameOf(chosen.getName())
                        : nested + " and includes " + ClaimSource.nameOf(chosen.getName()))
                .orElse(nested);
    }

    /** That of a sequence with that of a part. */
    public ClaimCoverage and(ClaimCoverage other) {
        return new ClaimCoverage(
                Stream.concat(problems.stream(), other.problems.stream())
                        .distinct()
                        .toList(),
                Stream.concat(leftOut.stream(), other.leftOut.stream())
                        .distinct()
                        .sorted()
                        .toList());
    }
}
