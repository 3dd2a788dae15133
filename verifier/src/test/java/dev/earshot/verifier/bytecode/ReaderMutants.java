package dev.earshot.verifier.bytecode;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.meanings.Meanings;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Terms;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/**
 * Readers with one wrong meaning each: of a method, which they take for another one or of which they change the result, or of
 * an instruction, which they see as another one than the virtual machine runs.
 */
final class ReaderMutants {
    /** What the reader makes of {@link Idioms}, beside the protocol that runs. */
    record Misread(Protocol<?> protocol, Reading reading) {}

    /** A reader that has one thing wrong. */
    interface Mutant {
        Misread read();
    }

    private ReaderMutants() {}

    /** All of them, by what they have wrong. */
    static Map<String, Mutant> all() {
        Map<String, Mutant> mutants = new TreeMap<>();
        methods().forEach(mutants::put);
        for (InstructionMutants.Misreading wrong : InstructionMutants.all(own())) {
            mutants.put(wrong.name(), () -> misread(wrong));
        }
        return mutants;
    }

    /** The protocol as it is. */
    static Misread right() {
        return misread(new InstructionMutants.Misreading("nothing", file -> {}));
    }

    private static Misread misread(InstructionMutants.Misreading wrong) {
        Protocol<?> protocol = load(wrong);
        return new Misread(protocol, Reader.create().read(protocol));
    }

    private static boolean isOwn(String className) {
        return className.startsWith(Idioms.class.getName());
    }

    private static byte[] bytes(String className) {
        String resource = className.replace('.', '/') + ".class";
        try (InputStream stream = Idioms.class.getClassLoader().getResourceAsStream(resource)) {
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The class files of the protocol. */
    private static List<ClassNode> own() {
        List<ClassNode> files = new ArrayList<>();
        for (String name : List.of(
                "Idioms",
                "IdiomsAbove",
                "Idioms$Count",
                "Idioms$Choose",
                "Idioms$Members",
                "Idioms$Numbers",
                "Idioms$Paths",
                "Idioms$Gather",
                "Idioms$Shapes",
                "Idioms$Calls",
                "Idioms$Claims")) {
            files.add(parsed(bytes(Idioms.class.getPackageName() + "." + name)));
        }
        return files;
    }

    private static ClassNode parsed(byte[] bytes) {
        ClassNode file = new ClassNode();
        new ClassReader(bytes).accept(file, ClassReader.SKIP_FRAMES);
        return file;
    }

    /** The protocol in classes that run as they are, while their class files are shown changed. */
    private static Protocol<?> load(InstructionMutants.Misreading wrong) {
        ClassLoader loader = new ClassLoader(Idioms.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                synchronized (getClassLoadingLock(name)) {
                    if (!isOwn(name)) {
                        return super.loadClass(name, resolve);
                    }
                    Class<?> known = findLoadedClass(name);
                    byte[] bytes = known == null ? bytes(name) : new byte[0];
                    return known != null ? known : defineClass(name, bytes, 0, bytes.length);
                }
            }

            @Override
            public InputStream getResourceAsStream(String name) {
                String className = name.replace('/', '.').replaceAll("\\.class$", "");
                if (!isOwn(className)) {
                    return super.getResourceAsStream(name);
                }
                ClassNode file = parsed(bytes(className));
                wrong.change().accept(file);
                ClassWriter writer = new ClassWriter(0);
                file.accept(writer);
                return new ByteArrayInputStream(writer.toByteArray());
            }
        };
        try {
            return Protocol.of(loader.loadClass(Idioms.class.getName()), Map.of());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    @SuppressWarnings("unchecked")
    static Map<Method, Meaning> meanings() {
        try {
            Field all = Meanings.class.getDeclaredField("ALL");
            all.setAccessible(true);
            return (Map<Method, Meaning>) all.get(null);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private static Map<String, Mutant> methods() {
        Map<String, Mutant> mutants = new HashMap<>();
        List<Method> methods = new ArrayList<>(meanings().keySet());
        methods.sort(Comparator.comparing(Method::toString));
        for (Method one : methods) {
            for (Method other : methods) {
                if (couldBeCalledFor(one, other)) {
                    mutants.put(
                            name(one) + " read as " + name(other),
                            () -> with(one, meaning -> meanings().get(other)));
                }
            }
            Class<?> result = kind(one.getReturnType());
            if (result == boolean.class) {
                mutants.put(name(one) + " read as its opposite", () -> with(one, ReaderMutants::opposite));
            } else if (result == int.class || result == long.class) {
                mutants.put(name(one) + " read as one more", () -> with(one, meaning -> more(meaning, result)));
            }
        }
        return mutants;
    }

    private static Meaning opposite(Meaning meaning) {
        return call -> {
            Val right = meaning.of(call);
            return right instanceof Val.Poison ? right : Val.bool(Terms.not(call.term(right, Sort.BOOL)));
        };
    }

    private static Meaning more(Meaning meaning, Class<?> type) {
        return call -> {
            Val right = meaning.of(call);
            return right instanceof Val.Poison || right instanceof Val.Cases
                    ? right
                    : Val.of(Terms.add(call.term(right, Sort.INT), Terms.integer(1)), type);
        };
    }

    private static Misread with(Method method, UnaryOperator<Meaning> wrong) {
        return with(method, wrong, ReaderMutants::right);
    }

    /** What is read while the method is given another meaning. */
    static <T> T with(Method method, UnaryOperator<Meaning> wrong, Supplier<T> reading) {
        Map<Method, Meaning> meanings = meanings();
        Meaning real = meanings.get(method);
        try {
            meanings.put(method, wrong.apply(real));
            return reading.get();
        } finally {
            meanings.put(method, real);
        }
    }

    private static String name(Method method) {
        List<String> parameters = new ArrayList<>();
        for (Class<?> parameter : method.getParameterTypes()) {
            parameters.add(parameter.getSimpleName());
        }
        return method.getDeclaringClass().getSimpleName() + "." + method.getName() + "(" + String.join(", ", parameters)
                + ")";
    }

    private static Class<?> kind(Class<?> type) {
        return type == Integer.class ? int.class : type == Boolean.class ? boolean.class : type;
    }

    private static List<Class<?>> operands(Method method) {
        List<Class<?>> operands = new ArrayList<>();
        if (!Modifier.isStatic(method.getModifiers())) {
            operands.add(method.getDeclaringClass());
        }
        for (Class<?> parameter : method.getParameterTypes()) {
            operands.add(kind(parameter));
        }
        return operands;
    }

    private static boolean couldBeCalledFor(Method one, Method other) {
        return !one.equals(other)
                && kind(one.getReturnType()) == kind(other.getReturnType())
                && operands(one).equals(operands(other));
    }
}
