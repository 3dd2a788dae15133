package dev.earshot.maven;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.jspecify.annotations.NullMarked;

/** Runs the plugin's goal for the task {@code earshotVerify}, so that Gradle and Maven judge a module alike. */
@NullMarked
final class GradleTask {
    private GradleTask() {}

    /** The only argument is the file of settings that a project's {@code .earshot/verify.gradle} writes. */
    public static void main(String[] args) throws IOException {
        Properties settings = new Properties();
        try (InputStream in = Files.newInputStream(Path.of(args[0]))) {
            settings.load(in);
        }
        try {
            VerifyMojo goal = goal(settings);
            goal.execute();
            if (goal.hadNothing) {
                Files.writeString(Path.of(settings.getProperty("hadNothing")), "");
            }
        } catch (MojoExecutionException | MojoFailureException e) {
            System.err.println("error: " + e.getMessage());
            System.exit(1);
        }
        System.exit(0);
    }

    private static VerifyMojo goal(Properties settings) {
        VerifyMojo goal = new VerifyMojo();
        goal.directory = new File("").getAbsoluteFile();
        List<Path> classes = list(settings, "classes", File.pathSeparator).stream()
                .map(Path::of)
                .toList();
        goal.classes = classes.get(0).toFile();
        goal.furtherClasses = classes.subList(1, classes.size());
        goal.classPath = list(settings, "classPath", File.pathSeparator);
        // Gradle has compared their content, and its classes may be older than sources that were only touched
        goal.refusesOutdatedClasses = false;
        goal.out = new File(settings.getProperty("out"));
        goal.protocols = list(settings, "protocols", ",");
        goal.format = settings.getProperty("format", "html");
        goal.failIfNoProtocols = isSet(settings, "failIfNoProtocols");
        goal.noInfer = isSet(settings, "noInfer");
        goal.saveLemmas = isSet(settings, "saveLemmas");
        goal.skip = isSet(settings, "skip");
        goal.requireProvedConstructors = !"false".equals(settings.getProperty("requireProvedConstructors"));
        return goal;
    }

    /** Gradle gives {@code -Pname} an empty value. */
    private static boolean isSet(Properties settings, String name) {
        return settings.getProperty(name, "false").matches("(?i)|true");
    }

    private static List<String> list(Properties settings, String name, String separator) {
        return Stream.of(settings.getProperty(name, "").split(separator, -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
