package dev.earshot.protocols.identity;

import dev.earshot.protocols.Entry;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** One changed instruction in the class files of an algorithm. */
record InstructionEdit(Entry algorithm, Class<?> owner, int method, int instruction, Rule rule, String where) {
    private static final Set<String> NOT_BEHAVIOUR =
            Set.of("enough", "toString", "<clinit>", "$values", "$deserializeLambda$");

    enum Rule {
        /** {@code >} for {@code >=}, and so on. */
        BOUNDARY,
        NEGATION,
        /** A small constant is one more. */
        CONSTANT,
        /** Plus for minus, and min for max. */
        OPERATOR,
        /** An assignment to a field is left out. */
        ASSIGNMENT
    }

    /** Each rule at each instruction to which it applies, outside the claims. */
    static List<InstructionEdit> all(Entry algorithm) {
        List<InstructionEdit> edits = new ArrayList<>();
        for (Class<?> owner : classes(algorithm)) {
            List<MethodNode> methods = read(owner).methods;
            for (int m = 0; m < methods.size(); m++) {
                MethodNode method = methods.get(m);
                int line = 0;
                for (int i = 0; i < method.instructions.size() && !NOT_BEHAVIOUR.contains(method.name); i++) {
                    AbstractInsnNode instruction = method.instructions.get(i);
                    line = instruction instanceof LineNumberNode number ? number.line : line;
                    for (Rule rule : Rule.values()) {
                        if (replacement(rule, method, instruction) != null) {
                            edits.add(new InstructionEdit(
                                    algorithm, owner, m, i, rule, owner.getSimpleName() + ":" + line));
                        }
                    }
                }
            }
        }
        return edits;
    }

    private static List<Class<?>> classes(Entry algorithm) {
        List<Class<?>> classes = new ArrayList<>();
        for (Class<?> c = algorithm.type();
                !c.getPackageName().startsWith(RoundProcess.class.getPackageName());
                c = c.getSuperclass()) {
            Stream.of(c.getNestMembers())
                    .filter(each -> !Specification.class.isAssignableFrom(each) && !each.isSynthetic())
                    .sorted(Comparator.comparing(Class::getName))
                    .forEach(classes::add);
        }
        return classes;
    }

    private static AbstractInsnNode replacement(Rule rule, MethodNode method, AbstractInsnNode old) {
        int code = old.getOpcode();
        boolean compares = code >= Opcodes.IFEQ && code <= Opcodes.IF_ACMPNE;
        // the six comparisons come in the order EQ, NE, LT, GE, GT, LE
        int place = (code - Opcodes.IFEQ) % 6;
        return switch (rule) {
            case BOUNDARY ->
                compares && place >= 2 ? new JumpInsnNode(code + 7 - 2 * place, ((JumpInsnNode) old).label) : null;
            case NEGATION -> compares ? new JumpInsnNode(code + 1 - 2 * (place % 2), ((JumpInsnNode) old).label) : null;
            case CONSTANT ->
                code >= Opcodes.ICONST_M1 && code <= Opcodes.ICONST_5
                        ? new IntInsnNode(Opcodes.BIPUSH, code - Opcodes.ICONST_0 + 1)
                        : null;
            case OPERATOR -> {
                if (old instanceof MethodInsnNode call && Set.of("min", "max").contains(call.name)) {
                    yield new MethodInsnNode(code, call.owner, call.name.equals("min") ? "max" : "min", call.desc);
                }
                yield code == Opcodes.IADD || code == Opcodes.ISUB
                        ? new InsnNode(Opcodes.IADD + Opcodes.ISUB - code)
                        : null;
            }
            case ASSIGNMENT ->
                old instanceof FieldInsnNode && code == Opcodes.PUTFIELD && !method.name.equals("<init>")
                        ? new InsnNode(Opcodes.POP2)
                        : null;
        };
    }

    /** The algorithm's class with this edit, in a class loader of its own. */
    Class<?> load() throws ClassNotFoundException {
        ClassNode node = read(owner);
        MethodNode edited = node.methods.get(method);
        AbstractInsnNode old = edited.instructions.get(instruction);
        edited.instructions.set(old, replacement(rule, edited, old));
        ClassWriter writer = new ClassWriter(0);
        node.accept(writer);
        return new Loader(Map.of(owner.getName(), writer.toByteArray()))
                .loadClass(algorithm.type().getName());
    }

    /** An unedited copy of the algorithm's class. Its instructions count, whereas the catalogue's own do not. */
    static Class<?> copyOf(Entry algorithm) throws ClassNotFoundException {
        return new Loader(Map.of()).loadClass(algorithm.type().getName());
    }

    /** The edited method, or the one around the edited lambda, as in {@code Vote.update}. */
    String methodName() {
        return owner.getSimpleName() + "."
                + read(owner).methods.get(method).name.replaceAll("^lambda\\$|\\$.*", "");
    }

    private static ClassNode read(Class<?> type) {
        ClassNode node = new ClassNode();
        new ClassReader(bytes(type.getName())).accept(node, 0);
        return node;
    }

    private static byte[] bytes(String name) {
        try (InputStream in = InstructionEdit.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Loader extends ClassLoader {
        private final Map<String, byte[]> edited;

        Loader(Map<String, byte[]> edited) {
            super(InstructionEdit.class.getClassLoader());
            this.edited = edited;
        }

        @Override
        public InputStream getResourceAsStream(String file) {
            byte[] bytes = edited.get(file.replace(".class", "").replace('/', '.'));
            return bytes == null ? super.getResourceAsStream(file) : new ByteArrayInputStream(bytes);
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            Class<?> known = findLoadedClass(name);
            if (known != null) {
                return known;
            }
            if (!name.startsWith("dev.earshot.protocols.")) {
                return super.loadClass(name, resolve);
            }
            byte[] bytes = edited.containsKey(name) ? edited.get(name) : bytes(name);
            return defineClass(name, bytes, 0, bytes.length);
        }
    }

    @Override
    public String toString() {
        return algorithm.name() + " " + where + " " + rule;
    }
}
