package dev.earshot.specs.engine.loading;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Says where a class was loaded from. */
public final class ClassOrigin {
    /** The origin of the classes that come with Earshot. */
    public static final String CATALOGUE = "the catalogue";

    private ClassOrigin() {}

    /**
     * The catalogue, or a folder or jar. Classes of the catalogue that are replaced from another place follow, as in
     * {@code the catalogue, with Ate from target/classes}.
     *
     * @param used the classes that the class uses, transitively
     */
    public static String of(Class<?> type, Collection<Class<?>> used) {
        String own = placeOf(type);
        Set<String> replaced = new TreeSet<>();
        for (Class<?> each : used) {
            if (replacesCatalogue(each) && !placeOf(each).equals(own)) {
                replaced.add(each.getNestHost().getSimpleName() + " from " + placeOf(each));
            }
        }
        return replaced.isEmpty() ? own : own + ", with " + String.join(" and ", replaced);
    }

    /** The folder or jar from which the class was loaded, if that is known. */
    public static Optional<Path> location(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL address = source == null ? null : source.getLocation();
        try {
            return address == null ? Optional.empty() : Optional.of(Path.of(address.toURI()));
        } catch (URISyntaxException | IllegalArgumentException | FileSystemNotFoundException e) {
            return Optional.empty();
        }
    }

    /** The name of the class's source file, without a folder. Without debug information, it is that of the outermost class. */
    public static String sourceFile(Class<?> type) {
        String usual = ProtocolScanner.simpleName(type.getNestHost().getName()) + ".java";
        try (InputStream in = type.getResourceAsStream("/" + ClassPathLoader.fileOf(type.getName()))) {
            return in == null
                    ? usual
                    : ConstantPool.of(in.readAllBytes())
                            .sourceFile()
                            .filter(name -> name.matches("[^/\\\\\\x00]+"))
                            .orElse(usual);
        } catch (IOException e) {
            return usual;
        }
    }

    private static boolean replacesCatalogue(Class<?> type) {
        if (!type.getName().startsWith(ClassPathLoader.CATALOGUE)) {
            return false;
        }
        // on the class path of a JVM, the order of the entries has decided already
        return type.getClassLoader() instanceof ClassPathLoader loader
                ? loader.differsFromParent(type.getName())
                : !isOfCatalogue(type);
    }

    private static String placeOf(Class<?> type) {
        if (type.getClassLoader() instanceof ClassPathLoader loader) {
            Path place = loader.placeOf(type.getName());
            if (place != null) {
                return loader.describe(place);
            }
        }
        return isOfCatalogue(type)
                ? CATALOGUE
                : location(type).map(Path::toString).orElse("a copy in memory");
    }

    /** Whether the class file is one of the catalogue that comes with Earshot. */
    public static boolean isOfCatalogue(Class<?> type) {
        try {
            return type.getName().startsWith(ClassPathLoader.CATALOGUE)
                    && location(type)
                            .equals(location(Class.forName(
                                    ClassPathLoader.CATALOGUE + "Catalog", false, ClassOrigin.class.getClassLoader())));
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Whether the class with this name belongs to SLF4J, which Earshot neither inspects nor copies. */
    public static boolean isOfSlf4j(String name) {
        return name.startsWith("org.slf4j.");
    }
}
