package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compiles a project with its own build tool, which only the project's script asks for. A stamp file has the hash, time and
 * name of each input of the last successful build. The time counts too, since a build by hand may have compiled another
 * version in between.
 */
public final class ProjectBuild {
    private static final boolean WINDOWS = File.separatorChar == '\\';

    private final Project project;
    private final Path stamp;

    ProjectBuild(Project project) {
        this.project = project;
        this.stamp = project.root().resolve(".earshot/target/compiled");
    }

    /**
     * Runs the build if an input has changed, or there are no classes. Commands that start together take turns.
     *
     * @throws InputException if it fails; the tool's output is then on stderr
     */
    public static void update(Path root, Console console) {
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
            if (!build.isCurrent() || project.classFolders(root).isEmpty()) {
                build.compile(console);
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

    /** Whether the inputs are those of the last build by the script. */
    boolean isCurrent() {
        try {
            return Files.readString(stamp).equals(inputs());
        } catch (IOException e) {
            return false;
        }
    }

    /** The command that renews old classes. Gradle would skip a source of which only the time has changed. */
    String advice() {
        return tool() + (project.usesGradle() ? " classes --rerun-tasks" : " compile");
    }

    private void compile(Console console) throws IOException {
        console.err().println("earshot: compiling the project");
        touchBackdated();
        String before = inputs();
        // a failed build is repeated, and its stamp still tells which inputs have changed since
        Files.writeString(stamp, before + "unfinished\n");
        run(project.usesGradle() ? List.of(tool(), "-q", "classes") : List.of(tool(), "-B", "-q", "compile"), console);
        Files.writeString(stamp, before);
    }

    /** Maven goes by times, so it would skip a changed source that came with an old one, as by {@code rsync -a}. */
    private void touchBackdated() throws IOException {
        if (!Files.exists(stamp)) {
            return;
        }
        Set<String> compiled = new String(Files.readAllBytes(stamp), StandardCharsets.UTF_8)
                .lines()
                .collect(Collectors.toSet());
        FileTime built = Files.getLastModifiedTime(stamp);
        for (Path input : project.buildInputs()) {
            if (Files.getLastModifiedTime(input).compareTo(built) <= 0 && !compiled.contains(line(input))) {
                Files.setLastModifiedTime(input, FileTime.from(Instant.now()));
            }
        }
    }

    private String inputs() throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Path input : project.buildInputs()) {
            lines.append(line(input)).append('\n');
        }
        return lines.toString();
    }

    private String line(Path input) throws IOException {
        return ContentHash.of(input) + " " + Files.getLastModifiedTime(input) + " "
                + project.root().relativize(input);
    }

    private String tool() {
        String name = project.usesGradle() ? "gradle" : "mvn";
        String suffix = project.usesGradle() ? ".bat" : ".cmd";
        String wrapper = name + "w" + (WINDOWS ? suffix : "");
        return Files.isExecutable(project.root().resolve(wrapper)) ? "." + File.separator + wrapper : name;
    }

    /** Shows the tool's output only if it fails. A file takes it, since a daemon of the tool would keep a pipe open. */
    private void run(List<String> command, Console console) throws IOException {
        Path log = stamp.resolveSibling("compile.log");
        // the words are all constants; the shell finds batch files, and reports a missing tool
        String line = String.join(" ", command);
        Process process = new ProcessBuilder(
                        WINDOWS ? List.of("cmd", "/d", "/c", line) : List.of("sh", "-c", "exec " + line))
                .directory(project.root().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        process.getOutputStream().close();
        try {
            if (process.waitFor() != 0) {
                Files.copy(log, console.err());
                throw new InputException("compiling the project failed, see above; the same by hand, in '"
                        + FileTree.shown(project.root(), console.directory()) + "': " + line);
            }
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
            throw new InputException("compiling the project was interrupted", e);
        }
    }
}
