package dev.earshot.cli.api;

import dev.earshot.specs.api.Internal;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InnerClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The class files of a build, cut down to its API. Names are as in {@code a/B$C}.
 *
 * <p>Class files have the mark {@code @Internal}, but not {@code @Api}. So the packages of the API are taken to be those
 * that a module exports to all; {@link ModulesTest} checks that these are the marked ones.
 */
final class ApiClasses {
    private static final Pattern NAMED_TYPE = Pattern.compile("(?:^|[(<>;:\\[+*^)BCDFIJSZ-])L(\\w+/[\\w/$]+)");

    private final List<Path> classPath;
    private final Map<String, ClassNode> exported = new HashMap<>();
    private final SortedMap<String, ClassNode> api = new TreeMap<>();

    /**
     * @param modules jars or folders, each with a {@code module-info.class}
     * @param classPath has the modules and their libraries
     */
    ApiClasses(List<Path> modules, List<Path> classPath) {
        this.classPath = List.copyOf(classPath);
        ModuleFinder.of(modules.toArray(Path[]::new)).findAll().forEach(this::read);
        exported.values().stream().filter(this::isVisible).forEach(type -> api.put(type.name, cut(type)));
    }

    /** The API of the code under test. */
    static ApiClasses current() {
        return new ApiClasses(
                MainSourceFile.LIBRARIES.stream()
                        .map(module -> MainSourceFile.ROOT.resolve(module).resolve("target/classes"))
                        .toList(),
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(Path::of)
                        .toList());
    }

    /** The API of the release whose {@code earshot-cli.jar} this is. */
    static ApiClasses beside(Path jar) {
        List<Path> jars = MainSourceFile.files(jar.resolveSibling("lib"), ".jar");
        return new ApiClasses(
                jars.stream()
                        .filter(file -> file.getFileName().toString().startsWith("earshot-"))
                        .toList(),
                jars);
    }

    Set<String> types() {
        return api.keySet();
    }

    List<Path> classPath() {
        return classPath;
    }

    /** The types in the declaration of a type of the API, and in the signatures of its members. */
    Set<String> namedBy(String name) {
        ClassNode type = api.get(name);
        List<String> texts = new ArrayList<>();
        texts.add(type.signature);
        supertypes(type).forEach(supertype -> texts.add("L" + supertype));
        type.fields.forEach(field -> texts.add(field.signature == null ? field.desc : field.signature));
        for (MethodNode method : type.methods) {
            texts.add(method.signature == null ? method.desc : method.signature);
            method.exceptions.forEach(exception -> texts.add("L" + exception));
        }
        List<String> hidden =
                hiddenSupertypes(exported.get(name)).map(it -> it.name).toList();
        return texts.stream()
                .filter(Objects::nonNull)
                .flatMap(text -> NAMED_TYPE.matcher(text).results().map(match -> match.group(1)))
                .filter(named -> !hidden.contains(named))
                .collect(Collectors.toSet());
    }

    byte[] jar() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : types()) {
                ClassWriter writer = new ClassWriter(0);
                api.get(name).accept(writer);
                zip.putNextEntry(new ZipEntry(name + ".class"));
                zip.write(writer.toByteArray());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private void read(ModuleReference module) {
        Set<String> folders = module.descriptor().exports().stream()
                .filter(export -> !export.isQualified())
                .map(ModuleDescriptor.Exports::source)
                .map(name -> name.replace('.', '/') + "/")
                .collect(Collectors.toSet());
        try (ModuleReader reader = module.open();
                Stream<String> files = reader.list()) {
            for (String file : files.filter(it -> it.endsWith(".class")).toList()) {
                if (folders.contains(file.substring(0, file.lastIndexOf('/') + 1))) {
                    try (InputStream bytes = reader.open(file).orElseThrow()) {
                        ClassNode type = new ClassNode();
                        new ClassReader(bytes).accept(type, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
                        exported.put(type.name, type);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A copy that has only the members of the API. It declares what it inherits from hidden supertypes. */
    private ClassNode cut(ClassNode type) {
        ClassNode copy = new ClassNode();
        type.accept(copy);
        copy.methods.removeIf(method -> !isUsable(method, type));
        hiddenSupertypes(type).forEach(hidden -> {
            copy.fields.addAll(hidden.fields);
            hidden.methods.stream()
                    .filter(method -> isUsable(method, type) && !method.name.equals("<init>"))
                    .filter(method -> copy.methods.stream().noneMatch(own -> hasSameParameters(own, method)))
                    .forEach(copy.methods::add);
            copy.interfaces.addAll(hidden.interfaces);
            if (hidden.name.equals(copy.superName)) {
                copy.superName = hidden.superName;
            }
        });
        copy.interfaces.removeIf(this::isHidden);
        copy.fields.removeIf(field -> !isUsable(field.access, type));
        return copy;
    }

    /** Each comes before its own supertypes. */
    private Stream<ClassNode> hiddenSupertypes(ClassNode type) {
        return supertypes(type)
                .filter(this::isHidden)
                .map(exported::get)
                .flatMap(hidden -> Stream.concat(Stream.of(hidden), hiddenSupertypes(hidden)));
    }

    private static Stream<String> supertypes(ClassNode type) {
        return Stream.concat(Stream.of(type.superName), type.interfaces.stream());
    }

    private static boolean hasSameParameters(MethodNode one, MethodNode other) {
        return one.name.equals(other.name) && other.desc.startsWith(one.desc.substring(0, one.desc.indexOf(')') + 1));
    }

    private boolean isHidden(String name) {
        return exported.containsKey(name) && !isVisible(exported.get(name));
    }

    private boolean isVisible(ClassNode type) {
        for (InnerClassNode nested : type.innerClasses) {
            if (nested.name.equals(type.name)) {
                return nested.outerName != null
                        && isVisible(exported.get(nested.outerName))
                        && isUsable(nested.access, exported.get(nested.outerName))
                        && !isInternal(type.invisibleAnnotations);
            }
        }
        return (type.access & Opcodes.ACC_PUBLIC) != 0 && !isInternal(type.invisibleAnnotations);
    }

    private static boolean isUsable(MethodNode method, ClassNode owner) {
        return isUsable(method.access, owner) && !isInternal(method.invisibleAnnotations);
    }

    private static boolean isUsable(int access, ClassNode owner) {
        boolean isExtensible = (owner.access & (Opcodes.ACC_FINAL | Opcodes.ACC_ENUM)) == 0;
        int visible = Opcodes.ACC_PUBLIC | (isExtensible ? Opcodes.ACC_PROTECTED : 0);
        return (access & visible) != 0 && (access & Opcodes.ACC_SYNTHETIC) == 0;
    }

    private static boolean isInternal(List<AnnotationNode> marks) {
        return marks != null && marks.stream().anyMatch(mark -> mark.desc.equals(Type.getDescriptor(Internal.class)));
    }
}
