package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.sources.Compilation;
import dev.earshot.cli.sources.Project;
import dev.earshot.cli.sources.ProjectLibraries;
import dev.earshot.cli.sources.SourceCompiler;
import dev.earshot.cli.sources.SourceFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Where a user's code is, before any of it is compiled or loaded.
 *
 * @param entries source files, jars and folders of classes, as they were typed
 * @param project whose classes follow the entries
 */
@NullMarked
public record CodeLocation(List<String> entries, Optional<Project> project) {
    /** No code but Earshot's. */
    public static final CodeLocation NONE = new CodeLocation(List.of(), Optional.empty());

    /** Copies the list. */
    public CodeLocation {
        entries = List.copyOf(entries);
    }

    /** The inverse of {@link #arguments}. */
    public static CodeLocation parse(List<String> arguments) {
        boolean isOfScript = Boolean.parseBoolean(arguments.get(1));
        return new CodeLocation(
                arguments.subList(2, arguments.size()),
                Optional.of(arguments.get(0))
                        .filter(root -> !root.equals("-"))
                        .map(Path::of)
                        .map(isOfScript ? Project::ofScript : Project::at));
    }

    /** The location as arguments for a child process in the same working directory. */
    public List<String> arguments() {
        String root = project.map(it -> it.root().toString()).orElse("-");
        boolean isOfScript = project.filter(Project::isOfScript).isPresent();
        return Stream.concat(Stream.of(root, String.valueOf(isOfScript)), entries.stream())
                .toList();
    }

    /**
     * Checks that there is something at each entry.
     *
     * @throws InputException if there is not
     */
    void requireReadable(Console console) {
        for (String entry : entries) {
            try {
                if (entry.isEmpty() || !Files.isReadable(console.resolve(Path.of(entry)))) {
                    throw SourceFile.isNamedBy(entry)
                            ? unreadableSource(entry)
                            : new InputException("--classpath names '" + entry
                                    + "', which is not a readable folder or jar; give folders of class files and jars, separated by '"
                                    + File.pathSeparator + "'");
                }
            } catch (InvalidPathException e) {
                throw new InputException("--classpath names '" + entry + "', which is not a valid path", e);
            }
        }
    }

    static InputException unreadableSource(String name) {
        return new InputException(
                "there is no readable source file '" + name + "'; give its path from the working directory");
    }

    /** The source files, by the names that they were given. */
    Map<String, Path> sources(Console console) {
        Map<String, Path> sources = new LinkedHashMap<>();
        for (String entry : entries) {
            Path file = console.resolve(Path.of(entry));
            if (SourceFile.isNamedBy(entry) && !Files.isDirectory(file)) {
                sources.put(entry, inRealFolder(file.toAbsolutePath()));
            }
        }
        return sources;
    }

    /** After a link, {@code ..} does not lead where the text of the path suggests. */
    private static Path inRealFolder(Path file) {
        try {
            return file.resolveSibling(".").toRealPath().resolve(file.getFileName());
        } catch (IOException e) {
            return file;
        }
    }

    /** The jars and folders of classes in their order, each with its name for messages. */
    Map<Path, String> places(Console console) {
        Set<String> sources = sources(console).keySet();
        Map<Path, String> places = new LinkedHashMap<>();
        entries.stream()
                .filter(entry -> !sources.contains(entry))
                .forEach(entry -> places.putIfAbsent(console.resolve(Path.of(entry)), entry));
        project.ifPresent(it -> it.classFolders(console.directory()).forEach(places::putIfAbsent));
        return places;
    }

    /** Compiles the sources against the other places, Earshot and the libraries; empty if there are no sources. */
    Optional<Compilation> compile(Console console) {
        Optional<Compilation> alone = compileWithoutProjectClasses(console);
        return needsProjectClasses(alone, console) ? compileWithProjectClasses(console) : alone;
    }

    /** The project's classes may be outdated, so the compiler gets them only if the sources do not suffice. */
    Optional<Compilation> compileWithoutProjectClasses(Console console) {
        return compileAgainst(
                new CodeLocation(entries, Optional.empty()).places(console).keySet(), console);
    }

    /** Whether the compilation without them has failed, and there are any. */
    boolean needsProjectClasses(Optional<Compilation> alone, Console console) {
        return alone.filter(it -> it.output().isEmpty()).isPresent()
                && project.filter(it -> !it.classFolders(console.directory()).isEmpty())
                        .isPresent();
    }

    Optional<Compilation> compileWithProjectClasses(Console console) {
        return compileAgainst(places(console).keySet(), console);
    }

    private Optional<Compilation> compileAgainst(Set<Path> places, Console console) {
        List<Path> files = sources(console).values().stream().distinct().toList();
        if (files.isEmpty()) {
            return Optional.empty();
        }
        List<Path> libraries = new ArrayList<>(places);
        Console.property("java.class.path").stream()
                .flatMap(path -> Stream.of(path.split(File.pathSeparator)))
                .map(Path::of)
                .forEach(libraries::add);
        project.map(ProjectLibraries::of).ifPresent(it -> libraries.addAll(it.preferringModuleOf(files.get(0))));
        SourceCompiler compiler = new SourceCompiler(
                console, libraries, ClassPathSnapshot.in(libraries).stamps().toString());
        return Optional.of(
                compiler.compile(files, project.map(Project::sourceRoots).orElse(List.of())));
    }
}
