package dev.earshot.runtime.identity;

import dev.earshot.specs.engine.loading.ClassBody;
import dev.earshot.specs.engine.loading.MethodBody;
import dev.earshot.specs.engine.loading.Operand;
import dev.earshot.specs.engine.loading.Operand.Access;
import dev.earshot.specs.engine.loading.Operand.CallSite;
import dev.earshot.specs.engine.loading.Operand.Use;
import dev.earshot.specs.engine.loading.Operation;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Rewrites the calls of {@code Object}'s methods through an interface to the form that javac 17 gives them. For
 * {@code vote.equals(x)} on a {@code Comparable}, javac 17 writes {@code invokevirtual Object.equals}, and later versions write
 * {@code invokeinterface Comparable.equals}. Both run the same method.
 *
 * <p>Every javac names an interface that declares the method itself, as {@code List} does {@code equals}, so such a call
 * stays. A method reference is always rewritten, since later versions name the declaring interface for its subtypes too.
 */
@NullMarked
final class ObjectMethodCalls {
    private static final int INVOKEVIRTUAL = 0xb6;

    private static final Set<String> METHODS = Set.of(
            "equals(Ljava/lang/Object;)Z",
            "hashCode()I",
            "toString()Ljava/lang/String;",
            "getClass()Ljava/lang/Class;",
            "notify()V",
            "notifyAll()V",
            "wait()V",
            "wait(J)V",
            "wait(JI)V");

    private ObjectMethodCalls() {}

    /** The body of the class with its calls rewritten. */
    static ClassBody normalised(AuthorsClass caller) {
        SortedMap<String, MethodBody> methods = new TreeMap<>(caller.body().methods());
        methods.replaceAll((signature, method) -> new MethodBody(
                method.access(),
                method.name(),
                method.descriptor(),
                method.code().stream().map(it -> normalised(caller, it)).toList(),
                method.handlers()));
        return new ClassBody(caller.body().supertypes(), caller.body().fields(), methods);
    }

    private static Operation normalised(AuthorsClass caller, Operation operation) {
        if (operation.operand() instanceof CallSite site) {
            List<Operand> bootstrap = site.bootstrap().stream()
                    .map(it -> it instanceof Access handle && isThroughInterface(handle) ? onObject(handle) : it)
                    .toList();
            return naming(operation.opcode(), new CallSite(site.name(), site.descriptor(), bootstrap));
        }
        return operation.operand() instanceof Access call && isThroughInterface(call) && !isRedeclared(caller, call)
                ? naming(INVOKEVIRTUAL, onObject(call))
                : operation;
    }

    private static boolean isThroughInterface(Access call) {
        return call.use() == Use.INVOKE_INTERFACE && METHODS.contains(call.name() + call.descriptor());
    }

    private static boolean isRedeclared(AuthorsClass caller, Access call) {
        return caller.resolve(call.owner())
                .filter(type -> declares(type, call.name() + call.descriptor()))
                .isPresent();
    }

    /** Reflection on an author's interface would load the types of all its methods, and one may be missing. */
    private static boolean declares(Class<?> type, String signature) {
        return AuthorsClass.of(type)
                .map(own -> own.method(signature).isPresent())
                .orElseGet(() -> Stream.of(type.getDeclaredMethods())
                        .map(it -> Callbacks.signature(it.getName(), it.getReturnType(), it.getParameterTypes()))
                        .anyMatch(signature::equals));
    }

    private static Access onObject(Access call) {
        return new Access(Use.INVOKE_VIRTUAL, "java/lang/Object", call.name(), call.descriptor());
    }

    private static Operation naming(int opcode, Operand operand) {
        return new Operation(opcode, -1, operand, List.of(), List.of());
    }
}
