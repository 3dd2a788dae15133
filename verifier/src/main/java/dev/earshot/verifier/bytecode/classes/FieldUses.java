package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.api.Internal;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds a line for a field, whose declaration has none in a class file.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class FieldUses {
    private FieldUses() {}

    /** The first line of its source file that reads or writes the field: its declaration, if it has an initialiser. */
    public static Optional<Site> first(Field field) {
        ClassFiles files = new ClassFiles();
        List<Site> sites = new ArrayList<>();
        for (Class<?> type : field.getDeclaringClass().getNestMembers()) {
            Constructor<?>[] constructors = type.getDeclaredConstructors();
            if (constructors.length > 0) {
                ClassNode file = files.constructor(type, Type.getConstructorDescriptor(constructors[0]))
                        .file();
                for (MethodNode method : file.methods) {
                    collect(field, new ClassFiles.Code(type, file, method), sites);
                }
            }
        }
        return sites.stream().min(Comparator.comparingInt(Site::line));
    }

    private static void collect(Field field, ClassFiles.Code code, List<Site> sites) {
        String owner = Type.getInternalName(field.getDeclaringClass());
        Lines.sites(code, null).forEach((instruction, site) -> {
            if (instruction instanceof FieldInsnNode use
                    && use.name.equals(field.getName())
                    && use.owner.equals(owner)) {
                sites.add(site);
            }
        });
    }
}
