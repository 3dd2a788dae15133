package dev.earshot.verifier.bytecode.constructors;

import dev.earshot.specs.lockstep.ClassParameters;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The constructors of a process class, and its methods that return a process of that class. */
final class Makers {
    private final Class<?> type;
    private final ClassFiles files;
    private final List<Executable> all;

    Makers(Class<?> type, ClassFiles files) {
        this.type = type;
        this.files = files;
        this.all = Stream.<Executable>concat(
                        Stream.of(type.getDeclaredConstructors()),
                        Stream.of(type.getDeclaredMethods()).filter(method -> method.getReturnType() == type))
                .filter(maker -> !maker.isSynthetic())
                .sorted(Comparator.comparing(Executable::toString))
                .toList();
    }

    List<Executable> all() {
        return all;
    }

    /** The constructor that takes the parameters, and nothing else. */
    Optional<Constructor<?>> standard() {
        return ClassParameters.of(type).constructor();
    }

    /** The constructors that do more than call another one of the class. Each object is the work of one of these. */
    List<Constructor<?>> primary() {
        return Stream.of(type.getDeclaredConstructors())
                .filter(it -> !it.isSynthetic() && delegates(it).isEmpty())
                .toList();
    }

    /** Whether each object that it gives comes unchanged from the standard constructor. */
    boolean makesOnlyStandard(Executable maker) {
        return makesOnlyStandard(maker, Set.of());
    }

    private boolean makesOnlyStandard(Executable maker, Set<Executable> callers) {
        if (standard().equals(Optional.of(maker))) {
            return true;
        }
        Set<Executable> path = new HashSet<>(callers);
        List<Executable> delegates = path.add(maker) ? delegates(maker) : List.of();
        return !delegates.isEmpty() && delegates.stream().allMatch(it -> makesOnlyStandard(it, path));
    }

    /** The makers whose result it returns at once; none if it returns in any other way too, or assigns a field. */
    private List<Executable> delegates(Executable maker) {
        InsnList code = (maker instanceof Method method
                        ? files.code(method)
                        : files.constructor(type, descriptor(maker)))
                .method()
                .instructions;
        List<Executable> delegates = new ArrayList<>();
        for (AbstractInsnNode instruction : code) {
            if (instruction.getOpcode() == Opcodes.PUTFIELD) {
                return List.of();
            }
            for (AbstractInsnNode last :
                    Branches.isReturn(instruction) ? before(instruction, code) : List.<AbstractInsnNode>of()) {
                Optional<Executable> called = last instanceof MethodInsnNode call ? called(call) : Optional.empty();
                if (called.isEmpty()) {
                    return List.of();
                }
                delegates.add(called.get());
            }
        }
        return delegates;
    }

    /** The instructions that may run just before this one, looking through the {@code goto} of a conditional operator. */
    private static List<AbstractInsnNode> before(AbstractInsnNode instruction, InsnList code) {
        List<AbstractInsnNode> found = new ArrayList<>();
        AbstractInsnNode previous = instruction.getPrevious();
        for (; previous != null && previous.getOpcode() < 0; previous = previous.getPrevious()) {
            for (AbstractInsnNode jump : code) {
                if (previous instanceof LabelNode label
                        && Branches.targets(jump).contains(label)) {
                    boolean skips = jump.getOpcode() == Opcodes.GOTO && code.indexOf(jump) < code.indexOf(label);
                    found.addAll(skips ? before(jump, code) : List.of(jump));
                }
            }
        }
        found.add(previous == null ? instruction : previous);
        return found;
    }

    private Optional<Executable> called(MethodInsnNode call) {
        return all.stream()
                .filter(it -> call.owner.equals(Type.getInternalName(type))
                        && call.name.equals(it instanceof Method ? it.getName() : "<init>")
                        && call.desc.equals(descriptor(it)))
                .findFirst();
    }

    private static String descriptor(Executable maker) {
        return maker instanceof Method method
                ? Type.getMethodDescriptor(method)
                : Type.getConstructorDescriptor((Constructor<?>) maker);
    }
}
