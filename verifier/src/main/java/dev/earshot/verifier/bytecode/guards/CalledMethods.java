package dev.earshot.verifier.bytecode.guards;

import dev.earshot.specs.Spec;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.ClassFiles.Code;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The author's methods that some others may call, directly or as lambdas. Their class files are parsed so that they can
 * be written again.
 */
final class CalledMethods {
    private final Class<?> process;
    private final Map<Class<?>, ClassNode> files = new HashMap<>();

    CalledMethods(Class<?> process) {
        this.process = process;
    }

    /** The methods of these names in these classes, and all that they call. */
    Set<Code> from(List<Class<?>> types, Set<String> names) {
        Set<Code> found = new LinkedHashSet<>();
        for (Class<?> type : types) {
            Set<String> overridden = new HashSet<>();
            methods(type)
                    .filter(code -> names.contains(code.method().name))
                    .filter(code -> overridden.add(code.method().name + code.method().desc))
                    .forEach(code -> visit(code, type, found));
        }
        return found;
    }

    /** The method with this name and descriptor in the class of this internal name. */
    Code declared(String owner, String method) {
        Class<?> type = ClassFiles.load(owner, process);
        ClassNode file = files.computeIfAbsent(type, ClassFiles::withFrames);
        return file.methods.stream()
                .filter(each -> method.equals(each.name + each.desc))
                .map(each -> new Code(type, file, each))
                .findFirst()
                .orElseThrow();
    }

    private void visit(Code code, Class<?> root, Set<Code> found) {
        if (found.add(code)) {
            for (AbstractInsnNode instruction : code.method().instructions) {
                callOf(instruction).ifPresent(call -> called(call, root).forEach(each -> visit(each, root, found)));
            }
        }
    }

    private static Optional<MethodInsnNode> callOf(AbstractInsnNode instruction) {
        if (instruction instanceof InvokeDynamicInsnNode lambda
                && lambda.bsmArgs.length > 1
                && lambda.bsmArgs[1] instanceof Handle body) {
            return Optional.of(
                    new MethodInsnNode(Opcodes.INVOKEVIRTUAL, body.getOwner(), body.getName(), body.getDesc()));
        }
        return instruction instanceof MethodInsnNode call ? Optional.of(call) : Optional.empty();
    }

    /**
     * The receiver is taken to be the process or the root if it can be; else the class named, or one that it permits.
     */
    private Stream<Code> called(MethodInsnNode call, Class<?> root) {
        Class<?> owner = ClassFiles.load(call.owner, process);
        boolean isVirtual = call.getOpcode() == Opcodes.INVOKEVIRTUAL || call.getOpcode() == Opcodes.INVOKEINTERFACE;
        Stream<Class<?>> receivers = Stream.of(process, root)
                .filter(type -> isVirtual && !call.name.startsWith("lambda$") && owner.isAssignableFrom(type))
                .findFirst()
                .map(Stream::<Class<?>>of)
                .orElseGet(() ->
                        isVirtual && owner.isSealed() ? Stream.of(owner.getPermittedSubclasses()) : Stream.of(owner));
        return receivers.flatMap(type -> methods(type)
                .filter(code -> code.method().name.equals(call.name)
                        && code.method().desc.equals(call.desc))
                .limit(1));
    }

    /** Its own first, then those that it inherits from the author. */
    private Stream<Code> methods(Class<?> type) {
        if (type == null
                || type.isArray()
                || ClassFiles.isOfJdk(type)
                || ClassOrigin.isOfSlf4j(type.getName())
                || type.getName().startsWith(Spec.class.getPackageName() + ".")) {
            return Stream.empty();
        }
        ClassNode file = files.computeIfAbsent(type, ClassFiles::withFrames);
        return Stream.concat(
                file.methods.stream().map(method -> new Code(type, file, method)),
                Stream.concat(
                        methods(type.getSuperclass()),
                        Stream.of(type.getInterfaces()).flatMap(this::methods)));
    }
}
