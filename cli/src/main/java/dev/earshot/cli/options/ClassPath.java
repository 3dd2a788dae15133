package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.sources.Compilation;
import dev.earshot.cli.sources.ProjectLibraries;
import dev.earshot.cli.sources.SourceFile;
import dev.earshot.cli.sources.StaleClassCheck;
import dev.earshot.experiments.SettingLine;
import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.loading.LinkageErrorAdvice;
import dev.earshot.specs.engine.loading.ProtocolScanner;
import dev.earshot.specs.engine.loading.ProtocolScanner.Found;
import dev.earshot.specs.engine.plumbing.ShellWords;
import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.PrintedLines;
import java.io.File;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An operator's own classes: those compiled from source files, and those in jars and folders. */
public final class ClassPath {
    private static final Pattern NAMED_CLASS = Pattern.compile("class:\\s*([\\p{javaJavaIdentifierPart}.]+)");

    private final String text;
    private final Map<String, Path> sources;
    private final Optional<Compilation> compilation;
    private final Map<Path, String> places;
    private final Optional<StaleClassCheck> staleness;
    private final ClassPathLoaders loaders;

    /** @param places begin with the classes of the sources, if there are any */
    private ClassPath(
            String text,
            Map<String, Path> sources,
            Optional<Compilation> compilation,
            Map<Path, String> places,
            Optional<StaleClassCheck> staleness,
            ClassPathLoaders loaders) {
        this.text = text;
        this.sources = sources;
        this.compilation = compilation;
        this.places = places;
        this.staleness = staleness;
        this.loaders = loaders;
    }

    /** No classes but those of Earshot. */
    public static ClassPath empty() {
        return new ClassPath(
                "",
                Map.of(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                new ClassPathLoaders(Map.of(), Optional.empty(), Optional.empty()));
    }

    /**
     * The classes of the code as it is now.
     *
     * @throws InputException if there is nothing at a place
     * @throws dev.earshot.cli.sources.CompilationException if a source has errors
     */
    public static ClassPath of(CodeLocation code, Console console) {
        return of(code, false, console);
    }

    /** @param isOfBuild whether a build has chosen the places, and not the user */
    static ClassPath of(CodeLocation code, boolean isOfBuild, Console console) {
        code.requireReadable(console);
        Map<String, Path> sources = code.sources(console);
        Map<Path, String> precompiled = code.places(console);
        Optional<Compilation> alone = code.compileWithoutProjectClasses(console);
        boolean isDependent = code.needsProjectClasses(alone, console);
        StaleClassCheck staleness = new StaleClassCheck(
                console, code.project(), precompiled.keySet(), List.copyOf(sources.values()), isDependent, isOfBuild);
        Map<Path, String> places = new LinkedHashMap<>();
        Optional<Compilation> compilation = isDependent ? code.compileWithProjectClasses(console) : alone;
        compilation.ifPresent(
                compiled -> places.put(compiled.classes(), String.join(File.pathSeparator, sources.keySet())));
        places.putAll(precompiled);
        ClassPathLoaders loaders = new ClassPathLoaders(
                places,
                code.project().map(ProjectLibraries::of),
                sources.values().stream().findFirst());
        return new ClassPath(
                String.join(File.pathSeparator, places.values()),
                sources,
                compilation,
                places,
                Optional.of(staleness),
                loaders);
    }

    /** The same places in a new loader, which shares no static state with this one. */
    ClassPath reloaded() {
        return new ClassPath(text, sources, compilation, places, staleness, loaders.renewed());
    }

    List<Path> places() {
        return List.copyOf(places.keySet());
    }

    /** The source files that were named. */
    public List<Path> sources() {
        return List.copyOf(sources.values());
    }

    /** The source files that were compiled, with those that the named ones use. */
    public List<Path> compiledSources() {
        return compilation.map(Compilation::sources).orElse(List.of());
    }

    /** The source files, jars and folders of classes, as they were typed or as the project has them. */
    public List<String> entries() {
        return Stream.concat(sources.keySet().stream(), places.values().stream().skip(compilation.isPresent() ? 1 : 0))
                .toList();
    }

    /**
     * The binary name of the protocol in a source file: the one that is named like the file, or else the only one.
     *
     * @throws InputException if the file is not on this path, or has no such protocol
     */
    String protocolIn(String source) {
        SourceFile file = SourceFile.read(
                Optional.ofNullable(sources.get(source)).orElseThrow(() -> CodeLocation.unreadableSource(source)));
        List<Found> declared = ProtocolScanner.in(places().subList(0, 1), loader(), name -> isFrom(file, name));
        List<String> runnable =
                declared.stream().filter(ClassPath::isRunnable).map(Found::name).toList();
        if (runnable.contains(file.className())) {
            return file.className();
        } else if (runnable.size() == 1) {
            return runnable.get(0);
        } else if (runnable.isEmpty()) {
            throw new InputException("'" + source + "' has no algorithm"
                    + declared.stream()
                            .map(it -> "; " + it.name() + " is none, since " + it.reason())
                            .collect(Collectors.joining())
                    + "; name a file with a concrete subclass of RoundProcess");
        }
        throw new InputException(
                "'" + source + "' has " + runnable.size() + " algorithms: " + String.join(", ", runnable)
                        + "; name one, as in " + ShellWords.line(List.of(runnable.get(0), "--classpath", source)));
    }

    private boolean isFrom(SourceFile file, String name) {
        return uninitialised(name)
                .filter(type -> type.getPackageName().equals(file.packageName())
                        && file.path().endsWith(ClassOrigin.sourceFile(type)))
                .isPresent();
    }

    private Optional<Class<?>> uninitialised(String name) {
        try {
            return Optional.of(Class.forName(name, false, loader()));
        } catch (ClassNotFoundException | LinkageError | SecurityException e) {
            return Optional.empty();
        }
    }

    /** Compares the classes that settings name, as in {@code class:my.Policy}, with their sources. */
    public void checkClassesIn(List<SettingLine> settings) {
        settings.stream()
                .flatMap(setting -> setting.values().stream())
                .flatMap(value -> classesIn(value.text()))
                .forEach(this::checkAge);
    }

    /** Whether the value of a setting names a class that is in a jar or a folder, or that uses one of those. */
    public boolean usesPrecompiled(String value) {
        List<Path> precompiled = places.keySet().stream()
                .skip(compilation.isPresent() ? 1 : 0)
                .map(place -> place.toAbsolutePath().normalize())
                .toList();
        return classesIn(value)
                .flatMap(type -> CodeIdentity.places(type).stream())
                .anyMatch(precompiled::contains);
    }

    private Stream<Class<?>> classesIn(String value) {
        return NAMED_CLASS.matcher(value).results().flatMap(named -> uninitialised(named.group(1)).stream());
    }

    private void checkAge(Class<?> type) {
        staleness.ifPresent(it -> it.check(type));
    }

    /**
     * Looks for the reason why no class of the operator has this name.
     *
     * @throws InputException if its folder is named wrongly, or its source is not compiled
     */
    void checkMissing(String name) {
        refuseMisplaced(name);
        staleness.ifPresent(it -> it.checkUncompiled(
                name, Catalog.find(name).map(entry -> entry.type().getName())));
    }

    /**
     * The process classes on the path that have this simple name, in upper or lower case.
     *
     * @throws InputException if a place cannot be read
     */
    public List<Found> named(String simpleName) {
        return found(name -> ProtocolScanner.hasSimpleName(name, simpleName));
    }

    /** The names of the classes on the path that can be run, with or without claims. */
    public List<String> protocols() {
        return found(name -> true).stream()
                .filter(ClassPath::isRunnable)
                .map(Found::name)
                .toList();
    }

    private static boolean isRunnable(Found found) {
        return found.kind() == ProtocolScanner.Kind.PROTOCOL || found.kind() == ProtocolScanner.Kind.WITHOUT_CLAIMS;
    }

    private List<Found> found(Predicate<String> wanted) {
        try {
            return ProtocolScanner.in(List.copyOf(places.keySet()), loaders.forSearch(), wanted);
        } catch (UncheckedIOException e) {
            throw new InputException("--classpath: " + e.getMessage() + "; give folders of class files and jars", e);
        }
    }

    /**
     * The class with this name as {@link Class#getName} gives it, if there is one. It is the class of the
     * catalogue only if the path changes neither that class nor one that it uses.
     *
     * @throws InputException if there is one that cannot be loaded, or a class of the project is outdated
     */
    public Optional<Class<?>> find(String name) {
        try {
            ClassLoader loader = loaders.forClass(name);
            Class<?> uninitialised = Class.forName(name, false, loader);
            loaders.requireOwnLibraries(uninitialised);
            checkAge(uninitialised);
            if (RoundProcess.class.isAssignableFrom(uninitialised)) {
                PrintedLines.silenceSearches(uninitialised);
            }
            return Optional.of(ofCatalogueIfSame(Class.forName(name, true, loader)));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        } catch (ExceptionInInitializerError e) {
            throw new InputException(
                    "the static initialiser of class " + name + " threw " + e.getCause() + where(e.getCause())
                            + "; fix it so that the class can be loaded",
                    e);
        } catch (LinkageError e) {
            MisplacedClasses.refuse(name, places);
            throw new InputException(
                    LinkageErrorAdvice.explain("class " + name, e)
                            .orElse("class " + name + " cannot be loaded: " + e
                                    + "; check its name, compile it for Java "
                                    + Runtime.version().feature()
                                    + " or older, and put its dependencies on --classpath"),
                    e);
        }
    }

    /** Like {@link #find}, for the class of a recorded run, which is refused if its folder is named wrongly. */
    public Optional<Class<?>> findRecorded(String name) {
        Optional<Class<?>> type = find(name);
        if (type.isEmpty()) {
            refuseMisplaced(name);
        }
        return type;
    }

    private void refuseMisplaced(String name) {
        named(ProtocolScanner.simpleName(name)).forEach(found -> MisplacedClasses.refuse(found.name(), places));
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
        return loaders.chosen();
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
        return ClassPathLoaders.NAME.equals(frame.getClassLoaderName());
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
