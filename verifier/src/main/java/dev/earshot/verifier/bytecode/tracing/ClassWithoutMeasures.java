package dev.earshot.verifier.bytecode.tracing;

import dev.earshot.specs.engine.loading.ClassBody;
import dev.earshot.specs.engine.loading.MethodBody;
import dev.earshot.specs.engine.loading.RecordingCalls;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Parses a class file without its {@link RecordingCalls}, so that every analysis sees the code as it is without them. */
@NullMarked
public final class ClassWithoutMeasures {
    private ClassWithoutMeasures() {}

    /** @param options those of {@link ClassReader#accept} */
    public static ClassNode parse(Class<?> type, byte[] file, int options) throws IOException {
        ClassNode node = new ClassNode();
        new ClassReader(file).accept(node, options);
        if (node.methods.stream().noneMatch(ClassWithoutMeasures::mayRecord)) {
            return node;
        }

        // a compressed frame refers to the one before it, which may go
        node = new ClassNode();
        new ClassReader(file).accept(node, options | ClassReader.EXPAND_FRAMES);
        for (MethodNode method : node.methods) {
            if (mayRecord(method)) {
                MethodBody body =
                        Objects.requireNonNull(ClassBody.of(file).methods().get(method.name + method.desc));
                // labels, lines and frames are no operations
                List<AbstractInsnNode> operations = Stream.of(method.instructions.toArray())
                        .filter(it -> it.getOpcode() >= 0)
                        .toList();
                RecordingCalls.in(body, type.getClassLoader()).stream()
                        .mapToObj(operations::get)
                        .forEach(method.instructions::remove);
                removeEmptiedFrames(method);
            }
        }
        return node;
    }

    /** Of two frames without an operation between them, the later one holds for both. */
    private static void removeEmptiedFrames(MethodNode method) {
        AbstractInsnNode pending = null;
        for (AbstractInsnNode node : method.instructions.toArray()) {
            if (node instanceof FrameNode) {
                if (pending != null) {
                    method.instructions.remove(pending);
                }
                pending = node;
            } else if (node.getOpcode() >= 0) {
                pending = null;
            }
        }
    }

    private static boolean mayRecord(MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof MethodInsnNode call && RecordingCalls.isNamed(call.name, call.desc)) {
                return true;
            }
        }
        return false;
    }
}
