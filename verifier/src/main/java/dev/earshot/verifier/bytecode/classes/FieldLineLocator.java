package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.engine.values.FieldLines;
import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds a line for a field, whose declaration has none in a class file. */
@NullMarked
public final class FieldLineLocator implements FieldLines {
    /** The first line of its source file that reads or writes the field: its declaration, if it has an initialiser. */
    public static Optional<Site> first(Field field) {
        return sites(field.getDeclaringClass(), (it, code) -> uses(it, field, code))
                .findFirst();
    }

    /** Whether the field is read just for its length, or for a primitive element at an index such as {@code a.b().c}. */
    static boolean onlyLooks(FieldInsnNode read) {
        AbstractInsnNode next = read.getNext();
        if (next.getOpcode() < Opcodes.ICONST_0 || next.getOpcode() > Opcodes.ALOAD) {
            return next.getOpcode() == Opcodes.ARRAYLENGTH;
        }
        do {
            next = next.getNext();
        } while (next.getOpcode() == Opcodes.GETFIELD
                || (next.getOpcode() == Opcodes.INVOKEVIRTUAL && ((MethodInsnNode) next).desc.matches("\\(\\)[^V].*")));
        return List.of(Opcodes.IALOAD, Opcodes.LALOAD, Opcodes.BALOAD).contains(next.getOpcode());
    }

    /** The assignments in methods. A field without any is filled in place, so then all its uses count. */
    @Override
    public List<String> storing(Class<?> process, Field field) {
        boolean isDecision = field.getDeclaringClass() == DecidingProcess.class;
        List<String> writes = lines(
                process,
                (it, code) -> isDecision
                        ? it instanceof MethodInsnNode call && call.name.equals("decide")
                        : it.getOpcode() == Opcodes.PUTFIELD
                                && uses(it, field, code)
                                && !code.method().name.equals("<init>"));
        return writes.isEmpty() ? lines(process, (it, code) -> uses(it, field, code)) : writes;
    }

    private static List<String> lines(Class<?> process, BiPredicate<AbstractInsnNode, ClassFiles.Code> test) {
        return Stream.<Class<?>>iterate(process, it -> !ClassFiles.isOfLibrary(it), Class::getSuperclass)
                .flatMap(type -> sites(type, test))
                .map(site -> site.place().toString())
                .distinct()
                .toList();
    }

    public static boolean uses(AbstractInsnNode instruction, Field field, ClassFiles.Code code) {
        return instruction instanceof FieldInsnNode use
                && use.name.equals(field.getName())
                && field.getDeclaringClass().isAssignableFrom(ClassFiles.load(use.owner, code.owner()));
    }

    private static Stream<Site> sites(Class<?> nested, BiPredicate<AbstractInsnNode, ClassFiles.Code> test) {
        return new ClassFiles()
                .nest(nested)
                .flatMap(code -> Lines.sites(code, null).entrySet().stream().filter(it -> test.test(it.getKey(), code)))
                .map(Map.Entry::getValue)
                .sorted(Comparator.comparingInt(Site::line));
    }
}
