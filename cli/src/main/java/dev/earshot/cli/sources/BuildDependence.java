package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Refuses an algorithm that needs more than its author's sources in the project, where the build has not been asked. Only the
 * build knows which libraries it has now, and what its generators would write. A class file need not name the class whose
 * constant it holds, so the compiler decides.
 */
final class BuildDependence {
    private BuildDependence() {}

    /**
     * @param named the source files that the command has compiled itself
     * @throws InputException if the sources of the class do not compile with Earshot's libraries alone
     */
    static void refuse(Class<?> type, List<Path> named, Project project, Console console) {
        List<Path> earshot = ProjectLibraries.ofEarshot();
        List<Path> generated = project.generatedSources();
        List<Path> units = new SourceComparison(project, List.of(), named)
                .unitsOf(type, earshot).stream()
                        .filter(unit -> !generated.contains(unit))
                        .toList();
        String cause = "it is generated, or not written in Java";
        if (!units.isEmpty()) {
            List<Path> roots = Stream.concat(
                            units.stream().map(SourceFile::read).map(SourceFile::root), project.sourceRoots().stream())
                    .distinct()
                    .toList();
            String stamps = earshot.stream().map(FileTimes::of).toList().toString();
            Compilation alone = new SourceCompiler(console, earshot, stamps).compile(units, roots);
            if (alone.output().isPresent()) {
                return;
            }
            cause = alone.errors().lines().findFirst().orElse("").replace(": error: ", ": ");
        }
        throw new InputException(type.getName() + " needs more than the project's sources (" + cause
                + "), and only the build knows whether that is current; " + remedy(project, console));
    }

    private static String remedy(Project project, Console console) {
        Path script = project.root().resolve("earshot");
        String root = FileTree.shown(project.root(), console.directory());
        return Files.isRegularFile(script)
                ? "run the command with " + root + "/earshot, which asks the build"
                : "run earshot new --add " + root + " for a script that asks the build, or name the classes and their"
                        + " libraries with --classpath";
    }
}
