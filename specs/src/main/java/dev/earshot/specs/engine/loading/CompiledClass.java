package dev.earshot.specs.engine.loading;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Spec;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file of a class, and the class itself if the JVM can load it. None of its code is run.
 *
 * @param used the internal names of the classes that the file names
 */
record CompiledClass(
        String name, Optional<Class<?>> type, Optional<String> sourceFile, List<MethodCode> methods, Set<String> used) {
    /**
     * Empty if the loader has no such file, if the file has another class, or if an earlier compilation has left it, so
     * that the class around it does not know it.
     *
     * @throws ProtocolException if the file is damaged
     */
    static Optional<CompiledClass> read(String name, ClassLoader loader) {
        String file = ClassPathLoader.fileOf(name);
        try (InputStream in = loader.getResourceAsStream(file)) {
            if (in == null) {
                return Optional.empty();
            }
            ConstantPool pool = ConstantPool.of(in.readAllBytes());
            if (!pool.name().equals(name)) {
                return Optional.empty();
            }
            return Optional.of(new CompiledClass(
                    name, withEnclosing(name, loader), pool.sourceFile(), MethodCode.in(pool), pool.used()));
        } catch (IncompatibleClassChangeError leftOver) {
            return Optional.empty();
        } catch (IOException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new ProtocolException(
                    file + " is damaged, so it cannot be searched for claims; compile it again, or delete it", e);
        }
    }

    /** The class, if those around it can be loaded too. */
    private static Optional<Class<?>> withEnclosing(String name, ClassLoader loader) {
        try {
            return load(name, loader).map(type -> nesting(type).get(0));
        } catch (NoClassDefFoundError e) {
            return Optional.empty();
        }
    }

    /** The class and those around it, from the inside out. */
    static List<Class<?>> nesting(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getEnclosingClass)
                .toList();
    }

    static Optional<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError | SecurityException e) {
            return Optional.empty();
        }
    }

    boolean names(Class<?> other) {
        return used.contains(other.getName().replace('.', '/'));
    }

    /** Whether it constructs a {@code Spec}, so that the one in its fields and calls need not be the algorithm's. */
    boolean makesSpec() {
        return methods.stream()
                .flatMap(method -> method.all(MethodCode.Kind.CALL))
                .anyMatch(call -> call.member().owner().equals(Spec.class.getName()));
    }

    /** The method or constructor in reflection; empty for a static initialiser. */
    Optional<Executable> reflected(MethodCode code) {
        return type.stream()
                .flatMap(it -> Stream.<Executable>concat(
                        Stream.of(it.getDeclaredMethods()), Stream.of(it.getDeclaredConstructors())))
                .filter(it -> (it instanceof Method ? it.getName() : "<init>").equals(code.name())
                        && descriptorOf(it).equals(code.descriptor()))
                .findFirst();
    }

    static String descriptorOf(Executable member) {
        Class<?> result = member instanceof Method method ? method.getReturnType() : void.class;
        return MethodType.methodType(result, member.getParameterTypes()).toMethodDescriptorString();
    }

    /** As in {@code Vote.java:12}; the line is omitted if it is 0, and all of it without debug information. */
    String place(int line) {
        return sourceFile.map(file -> line > 0 ? file + ":" + line : file).orElse("");
    }
}
