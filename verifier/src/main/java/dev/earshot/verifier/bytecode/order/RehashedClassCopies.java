package dev.earshot.verifier.bytecode.order;

import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.specs.engine.values.SetOfOrder;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Loads an algorithm as another JVM might: its enum constants hash anew, and its immutable sets have another order. */
final class RehashedClassCopies {
    private static final Set<String> FACTORIES = Set.of("java/util/Set", "java/util/Map");

    private RehashedClassCopies() {}

    /** A copy of the process class and of these classes, which it uses. */
    static Class<?> of(Class<?> process, List<Class<?>> classes, boolean descending) throws ClassNotFoundException {
        Map<String, byte[]> files = new HashMap<>();
        for (Class<?> type : classes) {
            ClassNode node = ClassFiles.withFrames(type);
            for (MethodNode method : node.methods) {
                for (AbstractInsnNode instruction : method.instructions.toArray()) {
                    if (instruction instanceof MethodInsnNode call && mayBeSeeded(call)) {
                        method.instructions.insert(call, reordering(call, descending));
                    }
                }
            }
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            node.accept(writer);
            files.put(ClassCopies.fileOf(type.getName()), writer.toByteArray());
        }
        return Class.forName(process.getName(), false, new ClassCopies(process, files));
    }

    private static boolean mayBeSeeded(MethodInsnNode call) {
        return call.getOpcode() == Opcodes.INVOKESTATIC
                ? FACTORIES.contains(call.owner)
                : call.owner.equals("java/util/stream/Stream") && call.name.equals("collect");
    }

    private static InsnList reordering(MethodInsnNode call, boolean descending) {
        InsnList code = new InsnList();
        code.add(new InsnNode(descending ? Opcodes.ICONST_1 : Opcodes.ICONST_0));
        code.add(new MethodInsnNode(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(SetOfOrder.class),
                "chosen",
                "(Ljava/lang/Object;Z)Ljava/lang/Object;"));
        code.add(new TypeInsnNode(
                Opcodes.CHECKCAST, Type.getReturnType(call.desc).getInternalName()));
        return code;
    }
}
