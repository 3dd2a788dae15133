package dev.earshot.verifier.bytecode.purity;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** The rules of {@link Reproducible} that concern a single instruction. */
@NullMarked
final class ConstantRules {
    private ConstantRules() {}

    /**
     * Refuses to go on after a failure: when the stack or the memory is exhausted differs from run to run. What the
     * compiler writes for the constants of an enum in a switch fails only if the classes are others.
     */
    static void requireUncaught(LabelNode label, ClassFiles.Code code) {
        for (TryCatchBlockNode block : code.method().tryCatchBlocks) {
            if (block.handler == label && !"java/lang/NoSuchFieldError".equals(block.type)) {
                throw changing("try, with catch or finally,", "try", "catch", "finally");
            }
        }
    }

    /**
     * Refuses objects that may have been made elsewhere and change when they are used: which use is the first is open.
     */
    static void requireUnchanging(Type type, @Nullable String where) {
        if (where != null && (type.getSort() == Type.ARRAY || SideEffectFree.isChanging(type))) {
            throw changing("the " + Purity.text(type) + " of " + where + ", which is shared or changes,");
        }
    }

    /** Whether it is told here that the copy of an array is one of the same type. */
    static boolean isOfClone(TypeInsnNode cast) {
        return cast.getPrevious() instanceof MethodInsnNode call
                && call.owner.startsWith("[")
                && call.name.equals("clone");
    }

    static boolean isOfProcess(ClassFiles.Code code) {
        return code.method().name.equals("<init>")
                && (RoundProcess.class.isAssignableFrom(code.owner()) || isHelperOfProcess(code.owner()));
    }

    private static boolean isHelperOfProcess(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return outer != null
                && RoundProcess.class.isAssignableFrom(outer)
                && ClassFiles.isHelper(type)
                && !Specification.class.isAssignableFrom(type);
    }

    /**
     * Whether the call makes a collection that goes straight into a field. No constant can depend on the order of a set or
     * map then, since such fields may not be read. Only the process and its helpers may get a mutable one, which is empty
     * or a copy of listed elements. An empty immutable one has no order, and may go anywhere.
     */
    static boolean initialisesField(Class<?> owner, MethodInsnNode call, ClassFiles.Code code) {
        AbstractInsnNode next = following(call);
        boolean isEmpty =
                (owner == Set.class || owner == Map.class) && call.name.equals("of") && call.desc.startsWith("()");
        if (isEmpty || (isOfProcess(code) && (copiesListed(call) || copiesListed(next)))) {
            return true;
        }
        if (!(next instanceof FieldInsnNode field)
                || (next.getOpcode() != Opcodes.PUTFIELD && next.getOpcode() != Opcodes.PUTSTATIC)) {
            return false;
        }
        if (owner == Set.class || owner == Map.class || owner == Collections.class) {
            return Set.of("of", "emptySet", "emptyMap").contains(call.name)
                    && field.desc.equals(Type.getReturnType(call.desc).getDescriptor());
        }
        return isOfProcess(code)
                && (owner == EnumSet.class
                        ? call.name.equals("noneOf")
                        : ClassFiles.isCollection(owner)
                                && call.name.equals("<init>")
                                && Set.of("()V", "(I)V", "(Ljava/lang/Class;)V").contains(call.desc));
    }

    /** Whether it is the constructor in {@code field = new HashSet<>(Set.of(…))} or its like, and keeps no order of a hash table. */
    private static boolean copiesListed(@Nullable AbstractInsnNode instruction) {
        if (!(instruction instanceof MethodInsnNode copy
                && copy.name.equals("<init>")
                && copy.getPrevious() instanceof MethodInsnNode listed
                && following(copy) instanceof FieldInsnNode field
                && field.getOpcode() == Opcodes.PUTFIELD)) {
            return false;
        }
        String factory = listed.owner + "." + listed.name;
        boolean isList = Set.of("java/util/List.of", "java/util/Arrays.asList", "java/util/Collections.nCopies")
                .contains(factory);
        return switch (copy.owner) {
            case "java/util/ArrayList" -> isList;
            case "java/util/HashSet", "java/util/TreeSet" ->
                field.desc.equals("Ljava/util/Set;") && (isList || factory.equals("java/util/Set.of"));
            case "java/util/HashMap", "java/util/TreeMap" ->
                field.desc.equals("Ljava/util/Map;") && factory.equals("java/util/Map.of");
            default -> false;
        };
    }

    private static @Nullable AbstractInsnNode following(AbstractInsnNode instruction) {
        AbstractInsnNode next = instruction.getNext();
        while (next != null && next.getOpcode() < 0) {
            next = next.getNext();
        }
        return next;
    }

    static boolean isOfEnum(ClassFiles.Code code) {
        return code.owner().isEnum() && code.method().name.startsWith("$values");
    }

    static Unreadable changing(String what, String... tokens) {
        return new Unreadable(
                what + " where a constant is computed: another run may give something else, and the proof is for one;"
                        + " use literals, records, enums, or a parameter",
                tokens);
    }

    static boolean isSame(int opcode, Field field, ClassFiles.Code code) {
        Class<?> declaring = field.getDeclaringClass();
        boolean initialising = declaring == code.owner() && code.method().name.equals("<clinit>");
        boolean constructing =
                declaring.isAssignableFrom(code.owner()) && code.method().name.equals("<init>");
        boolean ofProcess = RoundProcess.class.isAssignableFrom(declaring);
        boolean isFinal = Modifier.isFinal(field.getModifiers());
        boolean isUnordered = field.getType() == Set.class || field.getType() == Map.class;
        if (isUnordered && (opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD)) {
            return false;
        }
        boolean changing = field.getType().isArray() || SideEffectFree.isChanging(Type.getType(field.getType()));
        return switch (opcode) {
            case Opcodes.GETSTATIC ->
                isFinal
                        && !Assertions.isAnswer(field.getName(), field.getModifiers())
                        && !RoundProcess.class.isAssignableFrom(field.getType())
                        && (!changing || initialising || field.isSynthetic());
            case Opcodes.PUTSTATIC -> initialising;
            case Opcodes.GETFIELD -> (isFinal || ofProcess) && !changing;
            default -> ofProcess || constructing;
        };
    }
}
