package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The methods that were on the stack of each statement of a {@link Spec}, and the names that it leaves out.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class StatementLog {
    /** The class that runs specifications. Its callers state nothing, and a test's stack is deep. */
    private static final String RUNNER = Spec.class.getPackageName() + ".lockstep.Protocol";

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** A method or constructor, as the JVM tells it from its overloads. */
    public record MethodId(Class<?> type, String name, String descriptor) {}

    /** The name is null for a statement that has none, such as guidance. */
    private record Statement(@Nullable String name, List<MethodId> stack) {}

    private final List<Statement> statements = new ArrayList<>();
    private final Set<String> leftOut = new HashSet<>();

    StatementLog() {}

    /** The log of this specification. */
    public static StatementLog of(Spec<?> spec) {
        return spec.log;
    }

    /** Records that the running methods make a statement. */
    void record(@Nullable String name) {
        statements.add(new Statement(
                name,
                STACK.walk(frames -> frames.takeWhile(it -> !it.getClassName().equals(RUNNER))
                        .filter(it -> it.getDeclaringClass() != Spec.class && it.getDeclaringClass() != getClass())
                        .map(it -> new MethodId(it.getDeclaringClass(), it.getMethodName(), it.getDescriptor()))
                        .toList())));
    }

    void leaveOut(String name) {
        record(null);
        leftOut.add(name);
    }

    /** Takes over the statements of another specification, but for the named ones that were not copied. */
    void include(StatementLog other, Predicate<String> isCopied) {
        statements.addAll(other.statements.stream()
                .filter(it -> it.name() == null || isCopied.test(it.name()))
                .toList());
        leftOut.addAll(other.leftOut);
        record(null);
    }

    /** The methods that have stated something, themselves or through others. */
    public Set<MethodId> statingMethods() {
        return statements.stream().flatMap(it -> it.stack().stream()).collect(Collectors.toSet());
    }

    /** The names that were given to {@link Spec#leaveOut(String)}. */
    public Set<String> leftOut() {
        return Set.copyOf(leftOut);
    }
}
