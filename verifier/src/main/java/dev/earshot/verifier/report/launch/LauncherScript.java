package dev.earshot.verifier.report.launch;

import dev.earshot.specs.engine.plumbing.ShellWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The script that starts the command line, as it describes itself in system properties or as a build finds it. */
public final class LauncherScript {
    private static final String NAME = "earshot";
    private static final Pattern REPLAY = Pattern.compile("((?:'[^']*+'|\"[^\"]*+\"|\\\\.|[^\\s'\"\\\\]++)++) replay ");

    private static final Pattern OWN_JAR = Pattern.compile(":/[^:\\n]*/dev[/.]earshot/earshot-[^:\\s]*\\.jar");

    private LauncherScript() {}

    /** The word that starts this Earshot from the working directory, not quoted; empty if no launcher started it. */
    public static Optional<String> command() {
        return property("earshot.command");
    }

    /** The classes of the project whose script started this Earshot: the default of {@code --classpath}. */
    public static Optional<String> classPath() {
        return property("earshot.classpath");
    }

    /** The Maven repository with Earshot's artifacts, if it is not in its usual place. */
    public static Optional<String> repository() {
        return property("earshot.repository");
    }

    /**
     * The word that starts Earshot for a build that runs in the folder: the script of the nearest project that has
     * one, else the installed command. A script is named by its absolute path, since a test does not know in which
     * folder the build was started.
     */
    public static String ofBuild(Path folder) {
        return command()
                .orElseGet(() -> Stream.iterate(folder.toAbsolutePath(), up -> up != null, Path::getParent)
                        .filter(LauncherScript::isProject)
                        // the second is that of a clone inside the project
                        .flatMap(project -> Stream.of(project.resolve(NAME), project.resolve(NAME + "/" + NAME)))
                        .filter(script ->
                                Files.isRegularFile(script) && Files.isExecutable(script) && !ShellWords.WINDOWS)
                        .map(Path::toString)
                        .findFirst()
                        .orElse(NAME));
    }

    /**
     * Rewrites the commands in a build's output for the root of any checkout, if the folder is in a project with its own
     * script. Paths in the project become relative, and Earshot's jars, which the script has, leave the class path.
     */
    public static String portable(String text, Path folder) {
        Path root = scriptedProject(folder).orElse(null);
        if (root == null) {
            return text;
        }
        return OWN_JAR.matcher(text)
                .replaceAll("")
                .replaceAll("(?<![^\\s':])" + Pattern.quote(root.toString().replace("'", "'\\''") + "/"), "./");
    }

    /**
     * Whether the script for a build in the folder finds these classes and their libraries by itself, so that its commands
     * need no {@code --classpath}.
     */
    public static boolean finds(Path classes, Path folder) {
        return scriptedProject(folder).filter(classes::startsWith).isPresent()
                && (classes.endsWith("target/classes") || classes.endsWith("build/classes/java/main"));
    }

    private static Optional<Path> scriptedProject(Path folder) {
        return Optional.ofNullable(
                        command().isPresent() ? null : Path.of(ofBuild(folder)).getParent())
                .filter(root -> Files.isDirectory(root.resolve(".earshot")));
    }

    /** The lines that end a failure: how to replay its run and, if that is a command, how to open it in the workbench. */
    public static String showing(String replay) {
        Matcher command = REPLAY.matcher(replay);
        return "  replay:  " + replay + "\n"
                + (command.lookingAt()
                        ? "  view:    " + command.group(1) + " ui " + replay.substring(command.end()) + "\n"
                        : "");
    }

    private static boolean isProject(Path folder) {
        return Stream.of("pom.xml", "settings.gradle.kts", "settings.gradle", "build.gradle.kts", "build.gradle")
                .anyMatch(file -> Files.isRegularFile(folder.resolve(file)));
    }

    private static Optional<String> property(String name) {
        return Optional.ofNullable(System.getProperty(name)).filter(value -> !value.isEmpty());
    }
}
