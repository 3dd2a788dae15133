package dev.earshot.verifier.bytecode.constructors;

import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds the methods of a process class that assign a field of the process, and that neither its init nor a round calls. */
@NullMarked
final class Setters {
    private final ClassFiles files;

    /** The class, and its superclasses that the author has written. */
    private final List<Class<?>> classes;

    private final List<Method> methods;

    Setters(Class<?> type, ClassFiles files) {
        this.files = files;
        this.classes = Stream.<Class<?>>iterate(type, Setters::isAuthors, Class::getSuperclass)
                .toList();
        this.methods = classes.stream().flatMap(Setters::methodsOf).toList();
    }

    private static boolean isAuthors(Class<?> type) {
        return type != Sequence.class && !type.getPackageName().equals(RoundProcess.class.getPackageName());
    }

    private static Stream<Method> methodsOf(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(it -> (it.getModifiers() & (Modifier.ABSTRACT | Modifier.NATIVE)) == 0);
    }

    List<Method> all() {
        List<Method> assigning = methods.stream()
                .filter(it -> Modifier.isPublic(it.getModifiers()) && !it.isSynthetic())
                .filter(it -> !Modifier.isStatic(it.getModifiers()))
                .filter(it -> reachedFrom(Stream.of(it)).stream().anyMatch(this::assignsField))
                .sorted(Comparator.comparing(Method::toString))
                .toList();
        if (assigning.isEmpty()) {
            return assigning;
        }
        Set<Method> ofAlgorithm = reachedFrom(Stream.concat(
                methods.stream().filter(it -> it.getName().equals("init")),
                classes.stream()
                        .flatMap(it -> Stream.of(it.getNestHost().getNestMembers()))
                        .filter(Round.class::isAssignableFrom)
                        .flatMap(Setters::methodsOf)));
        return assigning.stream().filter(it -> !ofAlgorithm.contains(it)).toList();
    }

    /** These methods, and those of the process that they may call. */
    private Set<Method> reachedFrom(Stream<Method> callers) {
        Set<Method> reached = new HashSet<>();
        callers.forEach(it -> reach(it, reached));
        return reached;
    }

    private void reach(Method method, Set<Method> reached) {
        if (!reached.add(method)) {
            return;
        }
        for (AbstractInsnNode instruction : files.code(method).method().instructions) {
            if (instruction instanceof MethodInsnNode call && isProcess(call.owner)) {
                methods.stream()
                        .filter(it -> it.getName().equals(call.name)
                                && Type.getMethodDescriptor(it).equals(call.desc))
                        .forEach(it -> reach(it, reached));
            }
        }
    }

    private boolean assignsField(Method method) {
        return Stream.of(files.code(method).method().instructions.toArray())
                .anyMatch(it -> it instanceof FieldInsnNode field
                        && it.getOpcode() == Opcodes.PUTFIELD
                        && isProcess(field.owner));
    }

    private boolean isProcess(String internalName) {
        return classes.stream().map(Type::getInternalName).anyMatch(internalName::equals);
    }
}
