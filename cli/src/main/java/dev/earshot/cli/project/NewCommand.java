package dev.earshot.cli.project;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.report.Exit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a Maven project with an algorithm, its claims, a test that proves them, and a workflow. */
@picocli.CommandLine.Command(
        name = "new",
        description = {
            "Make a Maven project in the folder DIR: an algorithm, its claims, a JUnit test that proves them, and a"
                    + " workflow for GitHub.",
            "The folder must be empty, or not there yet."
        })
public final class NewCommand implements Command {
    private static final String PROTOCOL = "TwoThirdsVote";
    /** The algorithm is the one that the tutorial ends with. */
    private static final String SOURCE = "/tutorial/" + PROTOCOL + ".java";

    private static final Pattern PACKAGE = Pattern.compile("[a-z][a-z0-9_]*(\\.[a-z][a-z0-9_]*)*");

    @Parameters(paramLabel = "DIR", description = "The folder of the project.")
    Path folder;

    @Option(
            names = "--package",
            paramLabel = "NAME",
            defaultValue = "org.example",
            description = "The Java package of the algorithm (default: org.example).")
    String packageName;

    @Mixin
    Help help;

    @Override
    public Exit run(Console console) {
        if (!PACKAGE.matcher(packageName).matches()) {
            throw new InputException("--package is '" + packageName
                    + "', which is no name of a package; write words of small letters with dots between them, as in"
                    + " org.example");
        }
        Path root = console.resolve(folder).normalize();
        refuseFull(root);
        files(root).forEach((file, text) -> write(root.resolve(file), text));
        console.out()
                .print("MADE " + folder + "\n"
                        + "  algorithm  " + folder.resolve(source("main", PROTOCOL)) + "\n"
                        + "  test       " + folder.resolve(source("test", PROTOCOL + "Test")) + "\n"
                        + "  next:      mvn -DskipTests install   in the clone of Earshot, once\n"
                        + "             mvn verify                in " + folder + "\n"
                        + "  on GitHub: the workflow needs Earshot as a submodule in the folder earshot\n");
        console.out().flush();
        return Exit.HOLDS;
    }

    private void refuseFull(Path root) {
        if (!Files.exists(root)) {
            return;
        }
        if (!Files.isDirectory(root)) {
            throw new InputException(folder + " is a file; name a folder that is empty or not there yet");
        }
        try (Stream<Path> files = Files.list(root)) {
            if (files.findAny().isPresent()) {
                throw new InputException(
                        folder + " has files in it, which are not to be mixed with a new project; name a"
                                + " folder that is empty or not there yet");
            }
        } catch (IOException e) {
            throw new InputException(folder + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The texts of the files, by their paths in the project. */
    private Map<String, String> files(Path root) {
        String name = root.getFileName().toString().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9._-]", "-");
        Map<String, String> values = Map.of(
                "package",
                packageName,
                "folder",
                packageName.replace('.', '/'),
                "artifact",
                name,
                "protocol",
                PROTOCOL,
                "target",
                root.resolve("target/classes").toString(),
                "version",
                version());
        Map<String, String> files = new LinkedHashMap<>();
        files.put("pom.xml", filled("pom.xml", values));
        files.put("README.md", filled("README.md", values));
        files.put(".gitignore", filled("gitignore", values));
        files.put(".github/workflows/verify.yml", filled("verify.yml", values));
        files.put(source("main", PROTOCOL), algorithm());
        files.put(source("test", PROTOCOL + "Test"), filled("ProtocolTest.java", values));
        return files;
    }

    private String source(String kind, String type) {
        return "src/" + kind + "/java/" + packageName.replace('.', '/') + "/" + type + ".java";
    }

    /** The algorithm without the marks by which documents quote it. */
    private String algorithm() {
        return resource(SOURCE)
                .replaceAll("(?m)^ *// (end)?region.*\\R", "")
                .replaceFirst("(?m)^package tutorial;", "package " + packageName + ";");
    }

    private static String filled(String template, Map<String, String> values) {
        String text = resource(template);
        for (Map.Entry<String, String> value : values.entrySet()) {
            text = text.replace("@" + value.getKey() + "@", value.getValue());
        }
        return text;
    }

    private static String version() {
        return resource("version").strip();
    }

    private static String resource(String name) {
        try (InputStream stream = NewCommand.class.getResourceAsStream(name)) {
            if (stream == null) {
                throw new AssertionError("there is no resource " + name);
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new AssertionError("the resource " + name + " cannot be read", e);
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw Recordings.unwritable("the project", file, e, "DIR");
        }
    }
}
