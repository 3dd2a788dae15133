package dev.earshot.verifier.explore.independence;

import dev.earshot.verifier.bytecode.tracing.ClassWithoutMeasures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** A class file, as far as what its methods call. */
final class ClassCode {

    /** A method as another class names it. */
    record Signature(String owner, String name, String descriptor) {}

    /** What an instruction {@code invokedynamic} links to: a bootstrap method and its arguments that are methods. */
    record Dynamic(Signature bootstrap, String descriptor, List<Signature> methods) {}

    /**
     * An instruction.
     *
     * @param operand of one that names a method or a field a {@link Signature}, of {@code invokedynamic} a
     *     {@link Dynamic}, of one that names a class its name, of one that loads or stores a local variable its number,
     *     of {@code ldc} the constant; else null
     */
    record Instruction(int opcode, Object operand) {
        /** Whether the instruction after it may be the next one. */
        boolean continues() {
            return !(opcode >= Opcodes.GOTO && opcode <= Opcodes.RETURN) && opcode != Opcodes.ATHROW;
        }
    }

    /**
     * A method with its code.
     *
     * @param caught the names of what it catches, {@code java/lang/Throwable} where it is everything
     * @param jumps by the place of an instruction in the code, the places of those that jump to it; -1 where an
     *     exception does
     */
    record Method(
            String owner,
            String name,
            String descriptor,
            int access,
            List<Instruction> code,
            Set<String> caught,
            Map<Integer, List<Integer>> jumps) {
        /** Hashes only the names: the code is long, and methods are looked up at every call. */
        @Override
        public int hashCode() {
            return 31 * (31 * owner.hashCode() + name.hashCode()) + descriptor.hashCode();
        }

        boolean isConstructor() {
            return name.equals("<init>");
        }

        boolean isInitializer() {
            return name.equals("<clinit>");
        }
    }

    private final List<Method> methods;

    /** Reads a class file. */
    ClassCode(Class<?> loaded, byte[] bytes) throws IOException {
        ClassNode type = ClassWithoutMeasures.parse(loaded, bytes, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        this.methods =
                type.methods.stream().map(method -> method(type.name, method)).toList();
    }

    List<Method> methods() {
        return methods;
    }

    private static Method method(String owner, MethodNode method) {
        List<AbstractInsnNode> instructions = new ArrayList<>();
        Map<LabelNode, Integer> places = new HashMap<>();
        for (AbstractInsnNode node : method.instructions) {
            if (node instanceof LabelNode label) {
                places.put(label, instructions.size());
            } else {
                instructions.add(node);
            }
        }
        List<Instruction> code = new ArrayList<>();
        Map<Integer, List<Integer>> jumps = new HashMap<>();
        for (AbstractInsnNode node : instructions) {
            for (LabelNode target : targets(node)) {
                jumps.computeIfAbsent(places.get(target), at -> new ArrayList<>())
                        .add(code.size());
            }
            code.add(new Instruction(node.getOpcode(), operand(node)));
        }
        Set<String> caught = new TreeSet<>();
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            jumps.computeIfAbsent(places.get(block.handler), at -> new ArrayList<>())
                    .add(-1);
            caught.add(block.type == null ? "java/lang/Throwable" : block.type);
        }
        return new Method(owner, method.name, method.desc, method.access, code, caught, jumps);
    }

    private static List<LabelNode> targets(AbstractInsnNode node) {
        if (node instanceof TableSwitchInsnNode table) {
            return Stream.concat(Stream.of(table.dflt), table.labels.stream()).toList();
        }
        if (node instanceof LookupSwitchInsnNode lookup) {
            return Stream.concat(Stream.of(lookup.dflt), lookup.labels.stream()).toList();
        }
        return node instanceof JumpInsnNode jump ? List.of(jump.label) : List.of();
    }

    private static Object operand(AbstractInsnNode node) {
        if (node instanceof InvokeDynamicInsnNode dynamic) {
            List<Signature> arguments = Stream.of(dynamic.bsmArgs)
                    .filter(Handle.class::isInstance)
                    .map(argument -> signature((Handle) argument))
                    .toList();
            return new Dynamic(signature(dynamic.bsm), dynamic.desc, arguments);
        }
        if (node instanceof MethodInsnNode call) {
            return new Signature(call.owner, call.name, call.desc);
        }
        if (node instanceof FieldInsnNode field) {
            return new Signature(field.owner, field.name, field.desc);
        }
        if (node instanceof TypeInsnNode type) {
            return type.desc;
        }
        if (node instanceof LdcInsnNode load) {
            return load.cst;
        }
        return node instanceof VarInsnNode variable ? variable.var : null;
    }

    private static Signature signature(Handle handle) {
        return new Signature(handle.getOwner(), handle.getName(), handle.getDesc());
    }
}
