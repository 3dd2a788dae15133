package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.sources.Compilation;
import dev.earshot.cli.sources.CompilationException;
import dev.earshot.cli.sources.Project;
import dev.earshot.cli.sources.ProjectBuild;
import dev.earshot.cli.sources.ProjectLibraries;
import dev.earshot.cli.sources.SourceFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** A user's code at one time, from which to wait for a change. An edit of a source that the code does not use is none. */
@NullMarked
public final class CodeWatch {
    private final Console console;
    private final CodeLocation code;
    private final ClassPathSnapshot classes;
    private final Optional<Compilation> compiled;

    private CodeWatch(Console console, CodeLocation code, ClassPathSnapshot classes) {
        this.console = console;
        this.code = code;
        this.classes = classes;
        this.compiled = code.compile(console);
    }

    /** The code, once nobody writes its class files any more. */
    public static CodeWatch settled(Console console, CodeLocation code) throws InterruptedException {
        return new CodeWatch(
                console,
                code,
                ClassPathSnapshot.settled(List.copyOf(code.places(console).keySet())));
    }

    /** Whether there is nothing that could change. */
    public boolean isEmpty() {
        return !hasSources() && classes.places().isEmpty();
    }

    /** Whether Earshot compiles some of the code. */
    public boolean hasSources() {
        return compiled.isPresent();
    }

    /** Throws a {@link CompilationException} if the sources have errors. */
    public void requireCompiled() {
        compiled.ifPresent(Compilation::classes);
    }

    /**
     * Returns when the class files are others, or the sources compile to something else. A project's script has then asked the
     * build again for its libraries.
     */
    public void awaitChange() throws InterruptedException {
        awaitOtherCode();
        Optional<Project> project = code.project().filter(Project::isOfScript).filter(CodeWatch::mayHaveLibraries);
        if (project.isPresent()) {
            // the user's own build may still be writing, and may have taken other libraries
            ClassPathSnapshot.settled(List.copyOf(code.places(console).keySet()));
            ProjectBuild.update(project.get().root(), false, console);
        }
    }

    private static boolean mayHaveLibraries(Project project) {
        ProjectLibraries libraries = ProjectLibraries.of(project);
        return !libraries.isKnown() || libraries.exceedsEarshot();
    }

    private void awaitOtherCode() throws InterruptedException {
        if (compiled.isEmpty()) {
            classes.awaitChange();
            return;
        }
        Compilation latest = compiled.get();
        // the first pass compiles, since a source may have changed already
        Map<Path, String> seen = null;
        while (classes.isCurrent() && latest.hasSameResult(compiled.get())) {
            Map<Path, String> before = stamps(latest);
            Thread.sleep(ClassPathSnapshot.PAUSE_MILLIS);
            if (!before.equals(seen) && before.equals(stamps(latest))) {
                seen = before;
                latest = code.compile(console).orElse(latest);
            }
        }
    }

    private static Map<Path, String> stamps(Compilation compilation) {
        return ClassPathSnapshot.stamps(compilation.searched().stream()
                .flatMap(folder -> SourceFile.in(folder).stream())
                .collect(Collectors.toSet()));
    }
}
