package dev.earshot.verifier.pipeline.pasting;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.specs.engine.plumbing.FolderTree;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.classes.Access;
import dev.earshot.verifier.infer.clauses.StateAccessPaths;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * An algorithm with more statements in its specification, as if the author had pasted them. They are compiled as a
 * class in its package, and loaded with copies of its classes. These live in a temporary folder until this is closed.
 */
public final class Pasted implements AutoCloseable {
    private final Class<?> type;
    private final String className;
    private final Path folder;
    private final Set<Class<?>> opened = new LinkedHashSet<>();
    private final List<Class<?>> imports = new ArrayList<>();

    /** For inferred invariants. */
    public Pasted(Class<?> type) throws IOException {
        this(type, "InferredInvariants");
    }

    /** @param className that of the compiled statements, by which reports cite their lines */
    public Pasted(Class<?> type, String className) throws IOException {
        this.className = className;
        this.type = type;
        this.folder = Files.createTempDirectory("earshot-infer");
        opened.addAll(List.of(type.getNestMembers()));
        open(Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .toList());
    }

    /** Lets the statements name these fields and classes too, besides those of the algorithm and its superclasses. */
    public void open(Collection<? extends AnnotatedElement> named) {
        named.stream()
                .<Class<?>>map(it -> it instanceof Field field ? field.getDeclaringClass() : (Class<?>) it)
                .flatMap(it -> Stream.<Class<?>>iterate(it, Objects::nonNull, Class::getDeclaringClass))
                .filter(it -> !it.isArray() && !ObjectReflection.isOfJdk(it) && !ClassCopies.isOfModel(it.getName()))
                .forEach(opened::add);
    }

    /** Lets the statements name this class by its simple name. */
    public void importing(Class<?> imported) {
        imports.add(imported);
    }

    /**
     * The copy of the algorithm, with the statements after those of its own that are kept.
     *
     * @throws ProtocolException if they cannot be compiled
     */
    public Protocol<?> protocol(Map<String, Integer> parameters, Predicate<String> kept, List<String> statements)
            throws IOException {
        // a class that stays as it is has the keys of the original in the cache
        boolean isHidden = opened.stream().anyMatch(this::hidesSomething);
        for (Class<?> member : opened) {
            Path file = folder.resolve(ClassCopies.fileOf(member.getName()));
            Files.createDirectories(file.getParent());
            Files.write(file, isHidden ? Access.opened(member) : Access.unchanged(member));
        }
        compile(Files.writeString(folder.resolve(className + ".java"), source(statements)));
        String name = type.getPackageName().isEmpty() ? className : type.getPackageName() + "." + className;
        ClassLoader loader = new ClassCopies(type, files());
        try {
            Object more = loader.loadClass(name).getConstructor().newInstance();
            return extended(Protocol.of(loader.loadClass(type.getName()), parameters), kept, more);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(name + " was compiled and cannot be loaded", e);
        }
    }

    private boolean hidesSomething(Class<?> member) {
        return !member.getPackageName().equals(type.getPackageName())
                || Modifier.isPrivate(member.getModifiers())
                || Stream.of(member.getDeclaredFields())
                        .anyMatch(field -> !member.isRecord()
                                && !field.isSynthetic()
                                && !Modifier.isStatic(field.getModifiers())
                                && Modifier.isPrivate(field.getModifiers()));
    }

    @SuppressWarnings("unchecked")
    private static <P extends RoundProcess<?, ?>> Protocol<P> extended(
            Protocol<P> copy, Predicate<String> kept, Object more) {
        return copy.withOwnClaims(spec -> {
            spec.include(copy.spec(), kept);
            ((Specification<P>) more).specify(spec);
        });
    }

    private String source(List<String> statements) {
        StringJoiner declared = new StringJoiner(", ", "<", ">").setEmptyValue("");
        StringJoiner used = new StringJoiner(", ", "<", ">").setEmptyValue("");
        for (TypeVariable<?> variable : type.getTypeParameters()) {
            used.add(variable.getName());
            declared.add(Arrays.stream(variable.getBounds())
                    .map(Type::getTypeName)
                    .collect(Collectors.joining(" & ", variable.getName() + " extends ", "")));
        }
        String process = "<" + StateAccessPaths.name(type, type) + used + ">";
        // the head shares the first line, so that reports count the lines of what is printed
        return (type.getPackageName().isEmpty() ? "" : "package " + type.getPackageName() + "; ")
                + imports.stream().map(it -> "import " + it.getName() + "; ").collect(Collectors.joining())
                + "public final class " + className + declared + " implements " + Specification.class.getName()
                + process
                + " { public void specify(" + Spec.class.getName() + process + " spec) { "
                + String.join("\n", statements) + "\n} }\n";
    }

    private void compile(Path source) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new ProtocolException("this Java has no compiler, with which to check what is inferred; use a JDK");
        }
        StringWriter said = new StringWriter();
        List<String> options =
                List.of("-proc:none", "-sourcepath", folder.toString(), "-cp", classPath(), "-d", folder.toString());
        StandardJavaFileManager standard = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
        boolean isCompiled;
        try (PluginFreeFileManager files = new PluginFreeFileManager(standard)) {
            isCompiled = compiler.getTask(said, files, null, options, null, standard.getJavaFileObjects(source))
                    .call();
        }
        if (!isCompiled) {
            throw new ProtocolException("what is inferred of " + type.getName()
                    + " cannot be compiled beside it; verify needs no compiler\n" + said);
        }
    }

    private String classPath() {
        StringJoiner path = new StringJoiner(File.pathSeparator).add(folder.toString());
        for (ClassLoader each = type.getClassLoader(); each != null; each = each.getParent()) {
            if (each instanceof URLClassLoader known) {
                Arrays.stream(known.getURLs())
                        .forEach(url ->
                                path.add(Path.of(URI.create(url.toString())).toString()));
            }
        }
        return path.add(System.getProperty("java.class.path")).toString();
    }

    private Map<String, byte[]> files() throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(
                        folder.relativize(file).toString().replace(File.separatorChar, '/'), Files.readAllBytes(file));
            }
        }
        return files;
    }

    @Override
    public void close() throws IOException {
        FolderTree.delete(folder);
    }
}
