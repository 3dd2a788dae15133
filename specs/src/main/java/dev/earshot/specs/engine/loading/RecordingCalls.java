package dev.earshot.specs.engine.loading;

import dev.earshot.specs.RoundProcess;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the statements by which a process records a measure, so that proofs and identities can leave them out.
 *
 * <p>Such a statement loads the process, a constant name and the variables that a lambda captures, makes the lambda, and
 * calls {@link RoundProcess#recordValue} or {@link RoundProcess#recordEvent}. Outside a study, none of that throws or has
 * an effect. A call of any other form is not found, and so counts like all other code.
 */
@NullMarked
public final class RecordingCalls {
    private static final Set<String> METHODS = Set.of(
            "recordValue(Ljava/lang/String;Ljava/util/function/DoubleSupplier;)V",
            "recordEvent(Ljava/lang/String;Ljava/util/function/BooleanSupplier;)V");
    private static final Pattern PARAMETER = Pattern.compile("\\[*(L[^;]+;|[A-Z])");
    private static final Pattern ENCLOSING_OBJECT = Pattern.compile("this\\$[0-9]+");

    private RecordingCalls() {}

    /** Whether a method with this name and descriptor records, if it is one of a process. */
    public static boolean isNamed(String name, String descriptor) {
        return name.startsWith("record") && METHODS.contains(name + descriptor);
    }

    /** The operations of those statements in a method of a class that this loader has loaded. */
    public static BitSet in(MethodBody method, @Nullable ClassLoader loader) {
        BitSet found = new BitSet();
        List<Operation> code = method.code();
        for (int call = 0; call < code.size() && !Modifier.isStatic(method.access()); call++) {
            int first = records(code.get(call), loader) ? startOf(code, call) : -1;
            if (first >= 0 && !isEnteredWithin(method, first, call)) {
                found.set(first, call + 1);
            }
        }
        return found;
    }

    private static boolean records(Operation operation, @Nullable ClassLoader loader) {
        if (!(operation.operand() instanceof Operand.Access call) || !isNamed(call.name(), call.descriptor())) {
            return false;
        }
        try {
            // the methods are final, so no subclass has others of these names
            return RoundProcess.class.isAssignableFrom(
                    Class.forName(call.owner().replace('/', '.'), false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /** The first operation of the statement that ends with this call; -1 if it has another form. */
    private static int startOf(List<Operation> code, int call) {
        if (call == 0 || !(code.get(call - 1).operand() instanceof Operand.CallSite lambda) || !isLambda(lambda)) {
            return -1;
        }
        String captured = lambda.descriptor().substring(1, lambda.descriptor().indexOf(')'));
        int name = call - 2 - (int) PARAMETER.matcher(captured).results().count();
        if (name < 1
                || !code.get(name).isConstant()
                || !code.subList(name + 1, call - 1).stream().allMatch(it -> it.reads() && !it.writes())) {
            return -1;
        }
        int first = name - 1;
        while (first > 0 && readsEnclosingObject(code.get(first))) {
            first--;
        }
        return code.get(first).reads() && code.get(first).variable() == 0 ? first : -1;
    }

    private static boolean isLambda(Operand.CallSite site) {
        return site.bootstrap().get(0) instanceof Operand.Access factory
                && factory.owner().equals("java/lang/invoke/LambdaMetafactory");
    }

    private static boolean readsEnclosingObject(Operation operation) {
        return operation.operand() instanceof Operand.Access field
                && field.use() == Operand.Use.GET_FIELD
                && ENCLOSING_OBJECT.matcher(field.name()).matches();
    }

    /** Whether a jump leads into the statement, as one does in {@code (first ? other : this).recordValue(…)}. */
    private static boolean isEnteredWithin(MethodBody method, int first, int last) {
        return method.code().stream()
                .flatMap(operation -> operation.targets().stream())
                .anyMatch(target -> target > first && target <= last);
    }
}
