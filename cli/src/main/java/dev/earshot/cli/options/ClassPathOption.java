package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.sources.Project;
import dev.earshot.cli.sources.ProjectBuild;
import dev.earshot.cli.sources.SourceFile;
import dev.earshot.specs.engine.plumbing.ShellWords;
import dev.earshot.verifier.report.launch.LauncherScript;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Where the operator's own code is: in the sources that the command names, and on the class path or in the project. */
public final class ClassPathOption {
    @Option(
            names = {"-cp", "--classpath"},
            paramLabel = "PATH",
            description = "Your jars, folders of classes and .java files (default: the project's classes).")
    String text;

    /** For the Maven plugin, whose modules share one JVM and its system properties. */
    @Option(names = "--launcher", hidden = true, description = "The word with which printed commands begin.")
    String launcher;

    /** For the Maven plugin: the user has not chosen its class path, and it has just compiled the module. */
    @Option(names = "--of-build", hidden = true, description = "The class path is that of the project's build.")
    boolean isOfBuild;

    /** The source files that were named outside the option. */
    private final Set<String> sources = new LinkedHashSet<>();

    private List<String> defaults = List.of();
    private boolean namesClasses;
    private boolean builds = true;
    private boolean addsSources = true;

    /** Kept so that all of a command sees one compilation. */
    private ClassPath opened;

    /** Adds the source files among these names of protocols. */
    public ClassPathOption including(Console console, Collection<String> names) {
        for (String name : names) {
            if (!SourceFile.isNamedBy(name)) {
                namesClasses = true;
            } else if (!addsSources) {
                requireGiven(name);
            } else if (isFile(console, name) && sources.add(name)) {
                opened = null;
            }
        }
        return this;
    }

    /**
     * Adds the source files that follow a recorded run.
     *
     * @throws InputException if an argument is something else
     */
    public ClassPathOption includingSources(Console console, List<String> files) {
        for (String file : files) {
            if (!SourceFile.isNamedBy(file)) {
                throw new InputException("unexpected argument '" + file + "'; only .java files may follow the first");
            } else if (!isFile(console, file)) {
                throw CodeLocation.unreadableSource(file);
            }
        }
        return including(console, files);
    }

    private static boolean isFile(Console console, String name) {
        try {
            return Files.isRegularFile(console.resolve(Path.of(name)));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** Compiles no source that the option does not name, so that a shard cannot choose which code is loaded. */
    public void useOnlyGivenSources() {
        addsSources = false;
    }

    private void requireGiven(String source) {
        if (!entries(text).contains(source)) {
            throw new InputException("the shards were made from a source file; to compile and run it, give "
                    + ShellWords.line(List.of("--classpath", source)));
        }
    }

    /** Leaves the project's build to the user, also if the project's script started the command. */
    public void skipBuild() {
        builds = false;
    }

    /** Takes these places if the option is not given. */
    void defaultTo(List<Path> places) {
        defaults = places.stream().map(Path::toString).toList();
    }

    /**
     * The classes, Earshot's own included, in a new loader.
     *
     * @throws InputException if there is nothing at a place that the option names
     * @throws dev.earshot.cli.sources.CompilationException if a source has errors
     */
    public ClassPath get(Console console) {
        opened = opened == null ? ClassPath.of(locate(console), isOfBuild, console) : opened.reloaded();
        return opened;
    }

    /** The same, with the source file if the protocol's name is one. */
    public ClassPath get(Console console, String protocol) {
        return including(console, List.of(protocol)).get(console);
    }

    /** Finds the code. If a project's script started the command, it builds the project. */
    public CodeLocation locate(Console console) {
        Optional<Path> scripted =
                Console.property("earshot.project").map(Path::of).map(console::resolve);
        if (scripted.isPresent() && builds) {
            ProjectBuild.update(scripted.get(), namesClasses || sources.isEmpty(), console);
        }
        List<String> path = text == null && !defaults.isEmpty()
                ? defaults
                : entries(text == null ? LauncherScript.classPath().orElse(null) : text);
        Optional<Project> project = path.stream().allMatch(SourceFile::isNamedBy)
                ? scripted.map(Project::ofScript).or(() -> Project.around(console))
                : Optional.empty();
        CodeLocation code =
                new CodeLocation(Stream.concat(sources.stream(), path.stream()).toList(), project);
        code.requireReadable(console);
        return code;
    }

    /** Whether a project's script has started the command, or the working directory is in a project. */
    boolean isInProject(Console console) {
        return Console.property("earshot.project").isPresent()
                || Project.around(console).isPresent();
    }

    private static List<String> entries(String path) {
        return path == null ? List.of() : List.of(path.split(File.pathSeparator, -1));
    }

    /** The jars and folders of the operator's classes. */
    public List<Path> places(Console console) {
        return get(console).places();
    }

    /** The option as it was given. */
    public List<String> given() {
        return text == null ? List.of() : List.of("--classpath", text);
    }

    /** The command that replays a file, as typed into a shell. */
    public String replaying(Path file) {
        List<String> arguments = new ArrayList<>(List.of("replay"));
        Stream.concat(Stream.of(file.toString()), sources.stream())
                // else it would be read as an option
                .map(name -> name.startsWith("-") ? "./" + name : name)
                .forEach(arguments::add);
        return command(arguments, given());
    }

    /** The command with these arguments and this code, as typed into a shell. */
    public String command(List<String> arguments) {
        List<String> path = new ArrayList<>(sources);
        path.removeAll(arguments);
        path.addAll(entries(text));
        return command(
                arguments, path.isEmpty() ? List.of() : List.of("--classpath", String.join(File.pathSeparator, path)));
    }

    String command(List<String> arguments, List<String> path) {
        List<String> words = new ArrayList<>();
        words.add(launcher != null ? launcher : LauncherScript.command().orElse("./earshot"));
        words.addAll(arguments);
        words.addAll(path);
        return ShellWords.line(words);
    }
}
