package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * The integer and string constants in the class files of an algorithm and of all classes that it refers to,
 * transitively, whether or not that code was read. The JDK and the authors' API are excluded.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class Mentions {
    private static final int CLASSES = 400;
    private static final Set<String> KNOWN = Set.of(
            "dev/earshot/specs",
            "dev/earshot/specs/heardof",
            "dev/earshot/specs/lockstep",
            "dev/earshot/specs/sequence");

    /** By loader and class name. An algorithm that is nested in a test refers to hundreds of classes of libraries. */
    private static final Map<ClassLoader, Map<String, Mentions>> READ =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** The classes that one class file names, in its order. */
    private final Set<String> named = new LinkedHashSet<>();

    private final Set<Object> found = new HashSet<>();

    private Mentions() {}

    /** Integers as {@code Long}, texts as {@code String}. */
    public static Set<Object> of(Protocol<?> protocol) {
        ClassLoader loader = protocol.type().getClassLoader();
        Map<String, Mentions> files = READ.computeIfAbsent(loader, any -> new ConcurrentHashMap<>());
        Mentions roots = new Mentions();
        roots.name(Type.getInternalName(protocol.type()));
        for (Claim<?> claim : protocol.spec().claims()) {
            roots.name(claim.where().getClassName().replace('.', '/'));
        }
        Set<String> seen = new HashSet<>(roots.named);
        Deque<String> left = new ArrayDeque<>(roots.named);
        Set<Object> constants = new HashSet<>();
        while (!left.isEmpty() && seen.size() <= CLASSES) {
            Mentions file = files.computeIfAbsent(left.remove(), name -> new Mentions().read(loader, name));
            constants.addAll(file.found);
            for (String name : file.named) {
                if (seen.add(name)) {
                    left.add(name);
                }
            }
        }
        return Set.copyOf(constants);
    }

    private void name(String internal) {
        String name = internal.replaceAll("^\\[+L?|;$", "");
        boolean known = name.lastIndexOf('/') > 0 && KNOWN.contains(name.substring(0, name.lastIndexOf('/')));
        if (!known && !name.startsWith("java/")) {
            named.add(name);
        }
    }

    private Mentions read(ClassLoader loader, String name) {
        String resource = name + ".class";
        boolean ofJdk = ClassLoader.getPlatformClassLoader().getResource(resource) != null;
        try (InputStream bytes = ofJdk || loader == null ? null : loader.getResourceAsStream(resource)) {
            if (bytes != null) {
                ClassReader reader = new ClassReader(bytes);
                names(reader);
                ClassNode file = new ClassNode();
                reader.accept(file, ClassReader.SKIP_FRAMES | ClassReader.SKIP_DEBUG);
                file.fields.forEach(field -> constant(field.value));
                file.methods.forEach(this::read);
            }
        } catch (IOException | IllegalArgumentException e) {
            // what is needed of it is read again, and refused there
        }
        return this;
    }

    /** The classes that the class file names in its pool of constants. */
    private void names(ClassReader reader) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int offset = reader.getItem(i);
            if (offset > 0 && reader.readByte(offset - 1) == 7) {
                name(reader.readUTF8(offset, buffer));
            }
        }
    }

    private void read(MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof LdcInsnNode load) {
                constant(load.cst);
            } else if (instruction instanceof IntInsnNode push && push.getOpcode() != Opcodes.NEWARRAY) {
                found.add((long) push.operand);
            } else if (instruction instanceof IincInsnNode increment) {
                found.add((long) increment.incr);
            } else if (instruction instanceof TableSwitchInsnNode table) {
                found.add((long) table.min);
                found.add((long) table.max);
            } else if (instruction instanceof LookupSwitchInsnNode lookup) {
                lookup.keys.forEach(key -> found.add((long) key));
            } else if (instruction instanceof InsnNode plain) {
                small(plain.getOpcode());
            }
        }
    }

    private void small(int opcode) {
        if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5) {
            found.add((long) opcode - Opcodes.ICONST_0);
        } else if (opcode == Opcodes.LCONST_0 || opcode == Opcodes.LCONST_1) {
            found.add((long) opcode - Opcodes.LCONST_0);
        }
    }

    private void constant(Object value) {
        if (value instanceof Integer || value instanceof Long) {
            found.add(((Number) value).longValue());
        } else if (value instanceof String text) {
            found.add(text);
        }
    }
}
