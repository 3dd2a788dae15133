package dev.earshot.protocols.progress;

import dev.earshot.protocols.simulation.BytecodeEdit;
import java.io.IOException;
import java.io.InputStream;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;

/** Loads the runtime, the experiments and this package a second time, with one method that returns a constant. */
final class MutatedRuntime extends ClassLoader {
    private final String owner;
    private final String method;
    private final boolean value;

    MutatedRuntime(String owner, String method, boolean value) {
        super(MutatedRuntime.class.getClassLoader());
        this.owner = owner;
        this.method = method;
        this.value = value;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (Stream.of("dev.earshot.runtime.", "dev.earshot.experiments.", ProgressRuleWitness.class.getPackageName())
                .noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            byte[] bytes = name.equals(owner) ? mutated(in.readAllBytes()) : in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] mutated(byte[] original) {
        ClassNode type = new ClassNode();
        new ClassReader(original).accept(type, ClassReader.SKIP_FRAMES);
        BytecodeEdit.returns(value)
                .apply(
                        type.methods.stream()
                                .filter(it -> it.name.equals(method))
                                .findFirst()
                                .orElseThrow(),
                        () -> {
                            InsnList on = new InsnList();
                            on.add(new InsnNode(Opcodes.ICONST_1));
                            return on;
                        });
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        type.accept(writer);
        return writer.toByteArray();
    }
}
