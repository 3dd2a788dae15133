package dev.earshot.verifier.bytecode.purity;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.flow.Flow;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * What {@code ==} compares where a constant is computed. Whether two equal boxes, strings or lambdas are one object
 * depends on the virtual machine and its options. The identity of objects of an author's class does not.
 */
final class References {
    private final ClassFiles.Code code;
    /** Where code goes on from elsewhere, so that the instruction before did not push what is on the stack. */
    private final Set<LabelNode> targets = new HashSet<>();

    References(ClassFiles.Code code) {
        this.code = code;
        for (AbstractInsnNode each : code.method().instructions) {
            targets.addAll(Objects.requireNonNullElse(Flow.jumps(each), List.of()));
        }
    }

    /** Whether one of the references that the instruction compares is seen to be null or of an author's class. */
    static boolean areOwn(AbstractInsnNode comparison, ClassFiles.Code code) {
        References references = new References(code);
        AbstractInsnNode upper = references.before(comparison);
        boolean pushesOnly =
                upper != null && (upper.getOpcode() == Opcodes.ALOAD || upper.getOpcode() == Opcodes.GETSTATIC);
        // the lower one is right before an upper one that takes nothing from the stack
        return references.isOwn(upper) || pushesOnly && references.isOwn(references.before(upper));
    }

    /** The instruction that is always executed right before; null if there is none. */
    AbstractInsnNode before(AbstractInsnNode instruction) {
        AbstractInsnNode before = instruction.getPrevious();
        while (before != null && before.getOpcode() < 0) {
            if (before instanceof LabelNode label && targets.contains(label)) {
                return null;
            }
            before = before.getPrevious();
        }
        return before;
    }

    /** The call that a lambda or method reference makes. */
    static MethodInsnNode callOf(Handle handle) {
        int opcode = switch (handle.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_INVOKESPECIAL, Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
            default -> Opcodes.INVOKEVIRTUAL;
        };
        return new MethodInsnNode(opcode, handle.getOwner(), handle.getName(), handle.getDesc());
    }

    /** The methods that a lambda inherits from an author's interfaces; whoever gets the lambda may call them. */
    static Stream<Method> defaults(InvokeDynamicInsnNode lambda, ClassFiles.Code code) {
        return Stream.concat(Stream.of(Type.getReturnType(lambda.desc)), Stream.of(lambda.bsmArgs))
                .filter(it -> it instanceof Type type && type.getSort() == Type.OBJECT)
                .flatMap(it -> Stream.of(ClassFiles.load(((Type) it).getInternalName(), code.owner())
                        .getMethods()))
                .filter(it -> it.isDefault() && !ClassFiles.isOfLibrary(it.getDeclaringClass()));
    }

    /** The instruction that follows in the code; null if there is none. */
    static AbstractInsnNode after(AbstractInsnNode instruction) {
        AbstractInsnNode next = instruction.getNext();
        return next == null || next.getOpcode() >= 0 ? next : after(next);
    }

    /** The declared class of what the instruction leaves on the stack; {@code Object} if it does not tell. */
    Class<?> pushed(AbstractInsnNode pushes) {
        Type type = Type.getType(Object.class);
        if (pushes instanceof VarInsnNode load) {
            boolean isThis = load.var == 0 && (code.method().access & Opcodes.ACC_STATIC) == 0;
            type = load.getOpcode() == Opcodes.ALOAD && isThis ? Type.getType(code.owner()) : type;
        } else if (pushes instanceof FieldInsnNode field
                && (field.getOpcode() == Opcodes.GETFIELD || field.getOpcode() == Opcodes.GETSTATIC)) {
            type = Type.getType(field.desc);
        } else if (pushes instanceof MethodInsnNode call) {
            type = call.name.equals("<init>") ? Type.getObjectType(call.owner) : Type.getReturnType(call.desc);
        } else if (pushes instanceof TypeInsnNode cast && cast.getOpcode() == Opcodes.CHECKCAST) {
            type = Type.getObjectType(cast.desc);
        }
        return type.getSort() == Type.OBJECT ? ClassFiles.load(type.getInternalName(), code.owner()) : Object.class;
    }

    private boolean isOwn(AbstractInsnNode pushes) {
        Class<?> of = pushed(pushes);
        return of.isEnum()
                || (!of.isInterface() && !ClassFiles.isOfJdk(of))
                || (pushes != null && pushes.getOpcode() == Opcodes.ACONST_NULL);
    }
}
