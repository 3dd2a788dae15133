package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Screen;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Asks a project's build for the class path of each module, and keeps the answer as {@link ProjectLibraries}. */
final class ClassPathQuery {
    /** The file that each module writes among its build results. */
    private static final String ANSWER = "earshot-class-path";

    /**
     * Maven resolves a module to its classes only in a build that passes the phase which makes them, and the goal resolves
     * the dependencies of tests too. It is the goal that has fetched the script's own libraries.
     */
    private static final String MAVEN = "-B -q test-compile -Dmaven.test.skip=true -Dearshot.skip=true"
            + " org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath"
            + " -DoutputEncoding=UTF-8 -Dmdep.outputFile=target/" + ANSWER;

    private static final String GRADLE_SCRIPT = "class-path.gradle";
    private static final String GRADLE = "-q -I .earshot/target/" + GRADLE_SCRIPT + " earshotClassPath";

    /** The command has these itself, and a second catalogue would count as the user's. */
    private static final Pattern EARSHOT = Pattern.compile("dev[./\\\\]earshot[/\\\\]earshot-");

    private ClassPathQuery() {}

    /** A build that does not answer is no error, since most algorithms use no library. */
    static void ask(Path root, Console console) throws IOException {
        Project project = Project.at(root);
        Path work = project.root().resolve(".earshot/target");
        console.err().println("earshot: asking the build for the project's libraries");
        if (project.usesGradle()) {
            try (InputStream script = ClassPathQuery.class.getResourceAsStream(GRADLE_SCRIPT)) {
                Files.copy(
                        Objects.requireNonNull(script),
                        work.resolve(GRADLE_SCRIPT),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
        String key = ProjectLibraries.key(project);
        Path log = work.resolve("libraries.log");
        boolean hasAnswered = BuildCommand.of(project, MAVEN, GRADLE).succeeds(log);
        Project built = project.reopened();
        Map<Path, List<Path>> classPaths = takeAnswers(built);
        if (hasAnswered) {
            ProjectLibraries.write(built, key, classPaths);
        } else {
            Screen.printError(
                    console,
                    "warning: the build has not named the project's libraries, see '"
                            + FileTree.shown(log, console.directory())
                            + "'; if an algorithm uses one, give --classpath");
        }
    }

    private static Map<Path, List<Path>> takeAnswers(Project project) throws IOException {
        Map<Path, List<Path>> classPaths = new TreeMap<>();
        for (Path results : project.tree().generated()) {
            Path answer = results.resolve(ANSWER);
            if (Files.isRegularFile(answer)) {
                Path classes = project.classesIn(results);
                classPaths.put(classes, entries(classes, Files.readString(answer)));
                Files.delete(answer);
            }
        }
        return classPaths;
    }

    /** The module's own classes come first. A build also lists poms, and folders that it has had no reason to make. */
    private static List<Path> entries(Path classes, String answer) {
        List<Path> entries = new ArrayList<>(List.of(classes));
        for (String text : answer.strip().split(File.pathSeparator, -1)) {
            Path entry = Path.of(text);
            boolean hasClasses = text.endsWith(".jar") || (!text.isEmpty() && Files.isDirectory(entry));
            if (hasClasses && Files.exists(entry) && !EARSHOT.matcher(text).find()) {
                entries.add(entry.toAbsolutePath().normalize());
            }
        }
        return entries;
    }
}
