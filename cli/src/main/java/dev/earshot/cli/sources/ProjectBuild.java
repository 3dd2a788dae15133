package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compiles a project with its own build tool, which only the project's script asks for. A stamp file describes the inputs,
 * libraries and classes of the last build, one path a line. The classes count since somebody else may compile in between.
 */
public final class ProjectBuild {
    /** Stands in a stamp like a path, so that a failed build is repeated. */
    private static final String UNFINISHED = ".earshot/target/unfinished";

    private final Project project;
    private final Path stamp;

    ProjectBuild(Project project) {
        this.project = project;
        this.stamp = project.root().resolve(".earshot/target/compiled");
    }

    /**
     * Asks the build for the libraries if a build file has changed. Commands that start together take turns.
     *
     * @param compiles whether to compile the project first, unless it is as the last build has left it
     * @throws InputException if that fails; the tool's output is then on stderr
     */
    public static void update(Path root, boolean compiles, Console console) {
        Path work = root.resolve(".earshot/target");
        if (!Files.isDirectory(root)) {
            throw new InputException(
                    "earshot.project is '" + root + "', which is not a folder; name the root of the project");
        }
        try (FileChannel turn = FileChannel.open(
                Files.createDirectories(work).resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            await(turn);
            Project project = Project.at(root);
            ProjectBuild build = new ProjectBuild(project);
            boolean knowsLibraries = ProjectLibraries.of(project).isCurrent();
            if (compiles && (!build.isCurrent() || project.classFolders().isEmpty())) {
                build.compile(knowsLibraries, console);
            } else if (!knowsLibraries) {
                ClassPathQuery.ask(root, console);
            }
        } catch (IOException e) {
            throw new InputException(
                    "the project cannot be compiled: " + e + "; its sources and '" + work + "' must be writable", e);
        }
    }

    private static void await(FileChannel turn) {
        try {
            turn.lock();
        } catch (IOException e) {
            // there are file systems without locks
        }
    }

    /** Whether all is as the last build by the script has left it. */
    boolean isCurrent() {
        try {
            return Files.exists(stamp) && stamped().equals(withResults(inputs()));
        } catch (IOException e) {
            return false;
        }
    }

    private void compile(boolean knowsLibraries, Console console) throws IOException {
        console.err().println("earshot: compiling the project");
        Map<String, String> last = stamped();
        if (!project.usesGradle()) {
            deleteOutdatedClasses(last);
        }
        touchBackdated(last);
        Map<String, String> before = inputs();
        // the stamp of a failed build still tells what has changed since
        Map<String, String> begun = withResults(before);
        begun.put(UNFINISHED, "");
        write(begun);
        BuildCommand command = BuildCommand.of(project, "-B -q compile", "-q classes");
        Path log = stamp.resolveSibling("compile.log");
        if (!command.succeeds(log)) {
            Files.copy(log, console.err());
            throw new InputException("compiling the project failed, see above; the same by hand, in '"
                    + FileTree.shown(project.root(), console.directory()) + "': " + command.line());
        }
        if (!knowsLibraries) {
            ClassPathQuery.ask(project.root(), console);
        }
        write(new ProjectBuild(project.reopened()).withResults(before));
    }

    /**
     * Maven compares a source only with its own class, and so can keep a class that holds an old constant. Gradle compares
     * contents, and needs no help.
     */
    private void deleteOutdatedClasses(Map<String, String> last) throws IOException {
        Map<String, String> now = withResults(inputs());
        ProjectLibraries libraries = ProjectLibraries.of(project);
        List<Path> jars = libraries.all();
        // a change outside the modules, or of a library, may affect any module
        List<Optional<Path>> changedModules = Stream.concat(last.keySet().stream(), now.keySet().stream())
                .filter(name -> !name.equals(UNFINISHED))
                .filter(name -> !Objects.equals(last.get(name), now.get(name)))
                .map(project.root()::resolve)
                .map(path -> project.classFolderOf(path).filter(module -> !jars.contains(path)))
                .distinct()
                .toList();
        // without a stamp, only the times tell
        List<Path> suspects = last.isEmpty() ? new ClassAges(project).doubtfulFolders() : project.classFolders();
        for (Path classes : suspects) {
            if (libraries.isInBuild(classes)
                    && changedModules.stream()
                            .anyMatch(module -> module.isEmpty() || libraries.mayUse(classes, module.get()))) {
                for (Path file : FileTree.withSuffix(classes, ".class")) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /** Maven's generators go by times, so they would skip a changed input that came with an old one, as by {@code rsync -a}. */
    private void touchBackdated(Map<String, String> last) throws IOException {
        if (last.isEmpty()) {
            return;
        }
        FileTime built = Files.getLastModifiedTime(stamp);
        for (Path input : project.buildInputs()) {
            if (Files.getLastModifiedTime(input).compareTo(built) <= 0
                    && !content(input).equals(last.get(name(input)))) {
                Files.setLastModifiedTime(input, FileTime.from(Instant.now()));
            }
        }
    }

    private Map<String, String> inputs() throws IOException {
        Map<String, String> inputs = new TreeMap<>();
        for (Path input : Stream.concat(project.buildInputs().stream(), project.buildFiles().stream())
                .toList()) {
            inputs.put(name(input), content(input));
        }
        return inputs;
    }

    /** Adds what a build writes or fetches. */
    private Map<String, String> withResults(Map<String, String> inputs) {
        Map<String, String> all = new TreeMap<>(inputs);
        for (Path classes : project.classFolders()) {
            all.put(name(classes), times(classes));
        }
        for (Path library : ProjectLibraries.of(project).all()) {
            all.putIfAbsent(name(library), times(library));
        }
        return all;
    }

    private static String content(Path input) throws IOException {
        return ContentHash.of(input) + " " + Files.getLastModifiedTime(input);
    }

    /** A hash of the times and sizes of a jar, or of the class files in a folder. */
    private static String times(Path place) {
        List<Path> files = Files.isDirectory(place) ? FileTree.withSuffix(place, ".class") : List.of(place);
        return ContentHash.of(files.stream()
                .map(file -> place.relativize(file) + " " + FileTimes.of(file).written() + " "
                        + file.toFile().length())
                .toList()
                .toString());
    }

    private String name(Path path) {
        return (path.startsWith(project.root()) ? project.root().relativize(path) : path).toString();
    }

    /** Empty if there is no stamp, or it is damaged or in another format. */
    private Map<String, String> stamped() throws IOException {
        Map<String, String> states = new TreeMap<>();
        if (Files.exists(stamp)) {
            new String(Files.readAllBytes(stamp), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split("\t", 2))
                    .filter(words -> words.length == 2 && words[1].indexOf('\0') < 0)
                    .forEach(words -> states.put(words[1], words[0]));
        }
        return states;
    }

    private void write(Map<String, String> states) throws IOException {
        Files.write(
                stamp,
                states.entrySet().stream()
                        .map(state -> state.getValue() + "\t" + state.getKey())
                        .toList());
    }
}
