package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Screen;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Lets a project's own build tool compile it and name its libraries, in one call. Only the build knows its inputs, so the
 * project's script asks it for every command.
 */
public final class ProjectBuild {
    private static final String GRADLE_SCRIPT = "class-path.gradle";
    private static final String ANSWER_SUFFIX = ".module";

    private final Project project;
    private final Console console;
    private final Path work;
    private final Path log;
    private final BuildCommand command;

    private ProjectBuild(Project project, Console console) throws IOException {
        this.project = project;
        this.console = console;
        this.work = project.root().resolve(".earshot/target");
        this.log = work.resolve("compile.log");
        String version = resource("/dev/earshot/cli/project/version").strip();
        // plugins may rewrite classes after the phase compile, and the verdict must be about those that are shipped
        this.command = BuildCommand.of(
                project,
                "-B -q process-classes dev.earshot:earshot-maven-plugin:" + version + ":class-path",
                "-q -I .earshot/target/" + GRADLE_SCRIPT + " earshotClassPath");
    }

    /**
     * Builds the project, and records its {@link ProjectLibraries}. Commands that start together take turns.
     *
     * @param isRequired false if the command can go on after a failed build, with the project's sources alone
     * @throws InputException if a required build fails; the tool's output is then on stderr
     */
    public static void update(Path root, boolean isRequired, Console console) {
        Path work = root.resolve(".earshot/target");
        if (!Files.isDirectory(root)) {
            throw new InputException(
                    "earshot.project is '" + root + "', which is not a folder; name the root of the project");
        }
        try (FileChannel turn = FileChannel.open(
                Files.createDirectories(work).resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            await(turn);
            ProjectBuild build = new ProjectBuild(Project.at(root), console);
            if (!build.succeeds()) {
                build.fail(isRequired);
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

    private boolean succeeds() throws IOException {
        console.err().println("earshot: compiling the project");
        return project.usesGradle() ? succeedsWithGradle() : succeedsWithMaven();
    }

    /** Gradle compares contents, and needs no help. */
    private boolean succeedsWithGradle() throws IOException {
        Files.writeString(work.resolve(GRADLE_SCRIPT), resource(GRADLE_SCRIPT));
        Instant begun = now();
        return record(call(), begun);
    }

    private boolean succeedsWithMaven() throws IOException {
        MavenStamp stamp = new MavenStamp(work.resolve("compiled"));
        stamp.touchBackdated(project.buildInputs());
        Instant begun = now();
        List<BuildModule> modules = call();
        if (stamp.deleteOutdatedClasses(modules, begun)) {
            modules = call();
        }
        if (!modules.isEmpty()) {
            stamp.write(modules, begun);
        }
        return record(modules, begun);
    }

    /** The time by the clock of the project's file system. */
    private Instant now() throws IOException {
        return FileTimes.of(Files.writeString(log, "\n")).written();
    }

    /** The modules; none if the build fails, or gives no answer. */
    private List<BuildModule> call() throws IOException {
        Path answers = Files.createDirectories(work.resolve("modules"));
        for (Path old : FileTree.withSuffix(answers, ANSWER_SUFFIX)) {
            Files.delete(old);
        }
        List<BuildModule> modules = new ArrayList<>();
        if (command.succeeds(log)) {
            for (Path answer : FileTree.withSuffix(answers, ANSWER_SUFFIX)) {
                modules.add(BuildModule.read(answer));
            }
            if (modules.isEmpty()) {
                Files.writeString(log, "the build has named no module\n", StandardOpenOption.APPEND);
            }
        }
        return modules;
    }

    private boolean record(List<BuildModule> modules, Instant begun) throws IOException {
        ProjectLibraries.write(project.reopened(), begun, modules);
        return !modules.isEmpty();
    }

    private void fail(boolean isRequired) throws IOException {
        if (isRequired) {
            Files.copy(log, console.err());
            throw new InputException("compiling the project failed, see above; the same by hand, in '"
                    + FileTree.shown(project.root(), console.directory()) + "': " + command.line());
        }
        Screen.printError(
                console,
                "warning: compiling the project failed, see '" + FileTree.shown(log, console.directory())
                        + "'; until it succeeds, an algorithm that needs a library is refused");
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(ProjectBuild.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
