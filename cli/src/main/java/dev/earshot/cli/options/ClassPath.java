package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.specs.loading.LinkageErrorAdvice;
import dev.earshot.specs.loading.ProtocolScanner;
import dev.earshot.specs.loading.ProtocolScanner.Found;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.io.File;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Where an operator's own classes are: jars and folders of class files. */
public final class ClassPath {
    /** The name of the loader of these classes, by which a stack frame tells that its code is the operator's. */
    private static final String LOADER = "--classpath";

    private final String text;
    private final Map<Path, String> places;
    private final ClassLoader loader;

    private ClassPath(String text, Map<Path, String> places) {
        this.text = text;
        this.places = places;
        if (places.isEmpty()) {
            this.loader = ClassPath.class.getClassLoader();
        } else {
            // open as long as the process: classes come when they are first used
            this.loader = new SteadyLoader(LOADER, places, ClassPath.class.getClassLoader());
            // enable assertions in the operator's code
            loader.setDefaultAssertionStatus(true);
        }
    }

    /** No classes but those of Earshot. */
    public static ClassPath empty() {
        return new ClassPath("", Map.of());
    }

    /**
     * The jars and folders in the text, separated as on this system.
     *
     * @throws InputException if there is none at a place
     */
    public static ClassPath of(String text, Console console) {
        Map<Path, String> places = new LinkedHashMap<>();
        for (String entry : text.split(File.pathSeparator, -1)) {
            try {
                Path place = console.resolve(Path.of(entry));
                if (entry.isEmpty() || !Files.isReadable(place)) {
                    throw new InputException("--classpath names '" + entry
                            + "', which is not a readable folder or jar; give folders of class files and jars, separated by '"
                            + File.pathSeparator + "'");
                }
                places.putIfAbsent(place, entry);
            } catch (InvalidPathException e) {
                throw new InputException("--classpath names '" + entry + "', which is not a valid path", e);
            }
        }
        return new ClassPath(text, places);
    }

    /**
     * The process classes on the path that have this simple name, in upper or lower case.
     *
     * @throws InputException if a place cannot be read
     */
    List<Found> named(String simpleName) {
        return found(name -> ProtocolScanner.hasSimpleName(name, simpleName));
    }

    /** The names of the classes on the path that can be run, with or without claims. */
    public List<String> protocols() {
        return found(name -> true).stream()
                .filter(it ->
                        it.kind() == ProtocolScanner.Kind.PROTOCOL || it.kind() == ProtocolScanner.Kind.WITHOUT_CLAIMS)
                .map(Found::name)
                .toList();
    }

    private List<Found> found(Predicate<String> wanted) {
        try {
            return ProtocolScanner.in(List.copyOf(places.keySet()), loader, wanted);
        } catch (UncheckedIOException e) {
            throw new InputException("--classpath: " + e.getMessage() + "; give folders of class files and jars", e);
        }
    }

    /**
     * The class with this name as {@link Class#getName} gives it, if there is one. It is the class of the
     * catalogue only if the path changes neither that class nor one that it uses.
     *
     * @throws InputException if there is one that cannot be loaded
     */
    public Optional<Class<?>> find(String name) {
        try {
            return Optional.of(ofCatalogueIfSame(Class.forName(name, true, loader)));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        } catch (ExceptionInInitializerError e) {
            throw new InputException(
                    "the static initialiser of class " + name + " threw " + e.getCause() + where(e.getCause())
                            + "; fix it so that the class can be loaded",
                    e);
        } catch (LinkageError e) {
            throw new InputException(
                    LinkageErrorAdvice.explain("class " + name, e)
                            .orElse("class " + name + " cannot be loaded: " + e
                                    + "; check its name, compile it for Java "
                                    + Runtime.version().feature()
                                    + " or older, and put its dependencies on --classpath"),
                    e);
        }
    }

    private static Class<?> ofCatalogueIfSame(Class<?> type) {
        for (Entry entry : Catalog.entries()) {
            Class<?> own = entry.type();
            if (own.getName().equals(type.getName())
                    && (own == type || CodeIdentity.of(own).equals(CodeIdentity.of(type)))) {
                return own;
            }
        }
        return type;
    }

    private static String where(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .filter(frame -> !"java.base".equals(frame.getModuleName()))
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
    }

    /** The loader of these classes. */
    public ClassLoader loader() {
        return loader;
    }

    /** The path as it was given; empty if none was. */
    @Override
    public String toString() {
        return text;
    }

    /** The line of the operator's code that threw, if it was that code and not Earshot's. */
    public static Optional<StackTraceElement> culprit(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .filter(frame -> !"java.base".equals(frame.getModuleName()))
                .findFirst()
                .filter(ClassPath::isOperators);
    }

    /** Whether the frame is one of the operator's code. */
    public static boolean isOperators(StackTraceElement frame) {
        return LOADER.equals(frame.getClassLoaderName());
    }

    /**
     * The exception itself or, for a class that failed to initialise, the original exception of its static initialiser.
     */
    public static Throwable original(Throwable thrown) {
        Throwable original = thrown;
        while (original instanceof LinkageError && original.getCause() != null) {
            original = original.getCause();
        }
        return original;
    }
}
