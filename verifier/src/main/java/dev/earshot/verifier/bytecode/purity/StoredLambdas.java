package dev.earshot.verifier.bytecode.purity;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Site;
import java.lang.invoke.LambdaMetafactory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * The lambdas of the {@link ApiPurityRules#FUNCTIONS} that are made where constants are computed. Most are claims, which do
 * not run there. One needs inspection once a call is seen that may run it.
 */
@NullMarked
final class StoredLambdas {
    /** The index of the flags among the arguments of {@link LambdaMetafactory#altMetafactory}. */
    private static final int FLAGS = 3;

    /** Where a lambda is made. */
    record Lambda(InvokeDynamicInsnNode instruction, ClassFiles.Code code, Site site) {}

    private final List<Lambda> all = new ArrayList<>();
    private final Set<AbstractInsnNode> calledOnes = new HashSet<>();
    private final Set<Type> calledTypes = new HashSet<>();

    /** Keeps the lambda, and says so, if it can be called only as a function of the model. */
    boolean keeps(Lambda lambda) {
        Object[] arguments = lambda.instruction().bsmArgs;
        boolean hasOtherTypes = arguments.length > FLAGS
                && arguments[FLAGS] instanceof Integer flags
                && (flags & LambdaMetafactory.FLAG_MARKERS) != 0;
        boolean isKept = !hasOtherTypes
                && ApiPurityRules.FUNCTIONS.stream().map(Type::getType).anyMatch(typeOf(lambda.instruction())::equals);
        if (isKept) {
            all.add(lambda);
        }
        return isKept;
    }

    /**
     * Notes that a call runs a function of this type. That is any such lambda, unless it is made right before the call.
     */
    void called(Class<?> function, AbstractInsnNode call, ClassFiles.Code code) {
        References flow = new References(code);
        AbstractInsnNode before = flow.before(call);
        while (before instanceof TypeInsnNode cast && cast.desc.equals(Type.getInternalName(function))) {
            before = flow.before(before);
        }
        if (before instanceof InvokeDynamicInsnNode made && typeOf(made).equals(Type.getType(function))) {
            calledOnes.add(made);
        } else {
            calledTypes.add(Type.getType(function));
        }
    }

    /** The lambdas that may run, each only once. */
    List<Lambda> due() {
        List<Lambda> due = all.stream()
                .filter(lambda ->
                        calledOnes.contains(lambda.instruction()) || calledTypes.contains(typeOf(lambda.instruction())))
                .toList();
        all.removeAll(due);
        return due;
    }

    private static Type typeOf(InvokeDynamicInsnNode lambda) {
        return Type.getReturnType(lambda.desc);
    }
}
