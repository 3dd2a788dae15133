package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.latency.DelayFile;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.sim.Simulation;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** A copy of Earshot, in a class loader of its own, whose runtime behaves differently, as that of a later release may. */
final class AlteredEarshot implements AutoCloseable {
    private final URLClassLoader loader;

    private AlteredEarshot(Path altered) throws IOException {
        // so that the class files which every policy uses are others too
        alter(altered, TimeoutPolicy.class, "fixed", () -> {
            InsnList nothing = new InsnList();
            nothing.add(new InsnNode(Opcodes.NOP));
            return nothing;
        });
        List<URL> path = new ArrayList<>(List.of(altered.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** One that knows no rules of the runtime, refuses every delay file that it parses, and breaks down if it simulates. */
    static AlteredEarshot thatRunsNothing(Path folder) throws IOException {
        alter(folder, RuleSet.class, "parse", () -> throwing(IllegalArgumentException.class, "no such rules"));
        alter(folder, Simulation.class, "<init>", () -> throwing(InternalError.class, "a run was made"));
        alter(
                folder,
                DelayFile.class,
                "read",
                () -> throwing(IllegalArgumentException.class, "a delay file was parsed"));
        return new AlteredEarshot(folder);
    }

    /** One whose networks draw other random numbers. */
    static AlteredEarshot withOtherFaults(Path folder) throws IOException {
        alter(folder, Faults.class, "seeded", () -> {
            InsnList negation = new InsnList();
            negation.add(new VarInsnNode(Opcodes.LLOAD, 0));
            negation.add(new InsnNode(Opcodes.LNEG));
            negation.add(new VarInsnNode(Opcodes.LSTORE, 0));
            return negation;
        });
        return new AlteredEarshot(folder);
    }

    /** A call of {@link Thrower#fail}, after which the method's own code is still reachable for the JVM's verifier. */
    private static InsnList throwing(Class<? extends Throwable> type, String message) {
        InsnList code = new InsnList();
        code.add(new TypeInsnNode(Opcodes.NEW, Type.getInternalName(type)));
        code.add(new InsnNode(Opcodes.DUP));
        code.add(new LdcInsnNode(message));
        code.add(new MethodInsnNode(
                Opcodes.INVOKESPECIAL, Type.getInternalName(type), "<init>", "(Ljava/lang/String;)V"));
        code.add(new MethodInsnNode(
                Opcodes.INVOKESTATIC, Type.getInternalName(Thrower.class), "fail", "(Ljava/lang/Throwable;)V"));
        return code;
    }

    /** Public, since the altered classes call it. */
    public static final class Thrower {
        private Thrower() {}

        public static void fail(Throwable failure) throws Throwable {
            throw failure;
        }
    }

    /** Writes a copy of the class in which each method of this name begins with further code. */
    private static void alter(Path folder, Class<?> type, String method, Supplier<InsnList> start) throws IOException {
        String file = Type.getInternalName(type) + ".class";
        ClassNode copy = new ClassNode();
        try (InputStream in = type.getClassLoader().getResourceAsStream(file)) {
            new ClassReader(in).accept(copy, 0);
        }
        List<MethodNode> named =
                copy.methods.stream().filter(it -> it.name.equals(method)).toList();
        assertThat(named).as("%s.%s", type, method).isNotEmpty();
        named.forEach(it -> it.instructions.insert(start.get()));
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        copy.accept(writer);
        Files.createDirectories(folder.resolve(file).getParent());
        Files.write(folder.resolve(file), writer.toByteArray());
    }

    /** Like {@link CommandResult#in}. */
    CommandResult in(Path folder, Object... arguments) throws ReflectiveOperationException {
        Method in = loader.loadClass(CommandResult.class.getName()).getDeclaredMethod("in", Path.class, Object[].class);
        in.setAccessible(true);
        Object result = in.invoke(null, folder, arguments);
        return new CommandResult(
                (Integer) part(result, "exit"), (String) part(result, "out"), (String) part(result, "err"));
    }

    private static Object part(Object result, String name) throws ReflectiveOperationException {
        Method accessor = result.getClass().getDeclaredMethod(name);
        accessor.setAccessible(true);
        return accessor.invoke(result);
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
