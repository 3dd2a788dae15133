package dev.earshot.cli.project;

import dev.earshot.cli.console.InputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The folder of a project that carries Earshot with it.
 *
 * @param root its absolute path
 * @param shown its path as the user wrote it
 */
@NullMarked
record ProjectFolder(Path root, Path shown) {
    private static final String HOME = ".earshot";
    private static final String REPOSITORY = HOME + "/repository";
    private static final String SCRIPT = "earshot";
    private static final String WINDOWS_SCRIPT = "earshot.cmd";
    private static final String SCRIPT_MARK = " Written by earshot new;";
    static final int LARGEST_FILE = 16 << 20;

    /** Maven 3.9 reads this repository whatever mirrors its settings have, and does not cache its jars. */
    private static final String TAIL = "-Dmaven.repo.local.tail=";

    /**
     * What {@link #upgrade} did.
     *
     * @param former the version that the build stated, if it stated one
     * @param edited the project's own files that were changed or made
     * @param advice what the build lacks
     */
    record Upgrade(Optional<String> former, List<String> written, List<String> edited, String advice) {}

    /** Makes a project in a folder that {@link #requireEmpty} accepts. */
    void create(BuildTool tool, StarterAlgorithm starter, boolean withAkka, BundledArtifacts artifacts)
            throws IOException {
        FileTransaction files = new FileTransaction(root);
        String artifact = artifact(starter);
        Map<String, String> texts = tool.project(artifact, starter, withAkka);
        texts.putAll(starter.sources());
        texts.put("README.md", readme(tool, artifact, starter));
        if (withAkka) {
            AkkaProjectFiles.addTo(texts, starter);
            files.writeScript("cluster", AkkaProjectFiles.script(starter.names()));
        }
        texts.forEach(files::write);
        vendor(files, tool, artifacts, withAkka ? List.of(SCRIPT, "cluster") : List.of(SCRIPT));
        files.commit();
    }

    /** Refuses a folder that holds anything but a git repository. */
    void requireEmpty() throws IOException {
        if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (!Files.isDirectory(root)) {
            throw new InputException(shown + " is a file; name a folder that is empty or not there yet");
        }
        try (Stream<Path> files = Files.list(root)) {
            if (files.anyMatch(file -> !file.endsWith(".git"))) {
                throw new InputException(shown + " is not empty; name a"
                        + " folder that is empty or not there yet"
                        + (Stream.of(BuildTool.values()).anyMatch(this::isBuiltBy)
                                ? ", or give --add to put Earshot into that project"
                                : ""));
            }
        }
    }

    boolean isBuiltBy(BuildTool tool) {
        return tool.buildFiles().stream().anyMatch(file -> Files.isRegularFile(root.resolve(file)));
    }

    /**
     * Puts this Earshot into an existing project, in place of the one that it has.
     *
     * @throws InputException if a file that is not Earshot's is in the way
     */
    Upgrade upgrade(BuildTool tool, BundledArtifacts artifacts) throws IOException {
        if (isForeign(SCRIPT)) {
            throw new InputException(shown.resolve(SCRIPT) + " is in the way of the script of that name; move it away,"
                    + " or remove it with git rm if it is Earshot as a submodule");
        }
        if (Files.exists(root.resolve(HOME), LinkOption.NOFOLLOW_LINKS)
                && !Files.isDirectory(root.resolve(REPOSITORY + "/dev/earshot"))) {
            throw new InputException(shown.resolve(HOME)
                    + " is in the way: it has no repository of Earshot, and would be replaced; move it away");
        }
        FileTransaction files = new FileTransaction(root);
        List<String> edited = vendor(files, tool, artifacts, List.of(SCRIPT));
        Matcher stated = tool.version.matcher(text(tool.versionFile));
        Optional<String> former = stated.find() ? Optional.of(stated.group(1)) : Optional.empty();
        String updated = stated.replaceAll(each -> Matcher.quoteReplacement(
                each.group().substring(0, each.start(1) - each.start()) + ProjectTemplates.version()));
        if (!updated.equals(text(tool.versionFile))) {
            files.write(tool.versionFile, updated.getBytes(StandardCharsets.ISO_8859_1));
            edited.add(tool.versionFile);
        }
        ProjectTexts texts = new ProjectTexts(root);
        String advice = switch (tool) {
            case MAVEN -> new MavenAdvice(texts, shown.resolve("pom.xml")).text();
            case GRADLE -> GradleAdvice.of(texts);
        };
        advice += removeCalls(files, texts, edited);
        if (tool == BuildTool.MAVEN && former.isEmpty()) {
            // the plugin loads Z3 in Maven's own JVM
            append(files, ".mvn/jvm.config", List.of("--enable-native-access=ALL-UNNAMED"), edited);
        }
        List<String> written =
                isForeign(WINDOWS_SCRIPT) ? List.of(HOME, SCRIPT) : List.of(HOME, SCRIPT, WINDOWS_SCRIPT);
        files.commit();
        return new Upgrade(former, written, edited, advice);
    }

    /** Takes the {@link RemovedCall} out of the sources, and returns the advice on those that still have it. */
    private String removeCalls(FileTransaction files, ProjectTexts texts, List<String> edited) throws IOException {
        StringBuilder advice = new StringBuilder();
        for (Path file : texts.files(".*\\.java")) {
            if (!RemovedCall.isIn(texts.of(file))) {
                continue;
            }
            String source = text(file);
            // writing a link would replace it by a file
            String rest = Files.isSymbolicLink(root.resolve(file)) ? source : RemovedCall.removedFrom(source);
            if (!rest.equals(source)) {
                files.write(file, rest.getBytes(StandardCharsets.ISO_8859_1));
                edited.add(file.toString());
            }
            if (RemovedCall.isIn(rest)) {
                advice.append(RemovedCall.advice(file));
            }
        }
        return advice.toString();
    }

    /** Whether the project has a file of its own in the place of a script. */
    private boolean isForeign(String script) throws IOException {
        return Files.exists(root.resolve(script), LinkOption.NOFOLLOW_LINKS)
                && !text(script).contains(SCRIPT_MARK);
    }

    /** Adds the repository and the script, and returns the other files that get a line for them. */
    private List<String> vendor(FileTransaction files, BuildTool tool, BundledArtifacts artifacts, List<String> scripts)
            throws IOException {
        files.replace(HOME);
        artifacts.files().forEach((file, content) -> files.write(REPOSITORY + "/" + file, content));
        tool.launcherBuild().forEach((file, text) -> files.write(HOME + "/" + file, text));
        files.write(HOME + "/.gitignore", ProjectTemplates.text("earshot.gitignore"));
        files.write(HOME + "/.gitattributes", ProjectTemplates.text("earshot.gitattributes"));
        LauncherFiles.of(tool).forEach((file, text) -> files.write(HOME + "/" + file, text));
        files.writeScript(SCRIPT, ProjectTemplates.text("earshot.sh"));
        List<String> attributes = new ArrayList<>();
        scripts.forEach(script -> attributes.add("/" + script + " text eol=lf"));
        // a project may have written its own before Earshot had one
        if (!isForeign(WINDOWS_SCRIPT)) {
            files.write(WINDOWS_SCRIPT, tool.windowsScript());
            scripts.forEach(script -> attributes.add("/" + script + ".cmd text eol=crlf"));
        }
        List<String> edited = new ArrayList<>();
        append(files, ".gitattributes", attributes, edited);
        if (tool == BuildTool.MAVEN) {
            // the folder .mvn also marks the root, by which the pom finds the repository from any module
            append(files, ".mvn/maven.config", List.of(TAIL + "${session.rootDirectory}/" + REPOSITORY), edited);
        }
        return edited;
    }

    /** Appends the lines whose keys the file lacks. A key ends with the first blank or equals sign. */
    private void append(FileTransaction files, String file, List<String> lines, List<String> edited)
            throws IOException {
        if (Files.isDirectory(root.resolve(file))) {
            throw new InputException(shown.resolve(file) + " is a folder, but must be a file; move it away");
        }
        String old = text(file);
        List<String> missing = lines.stream()
                .filter(line -> !old.contains(line.replaceFirst("([ =]).*", "$1")))
                .toList();
        if (!missing.isEmpty()) {
            String gap = old.isEmpty() || old.endsWith("\n") ? "" : "\n";
            files.write(file, (old + gap + String.join("\n", missing) + "\n").getBytes(StandardCharsets.ISO_8859_1));
            edited.add(file);
        }
    }

    /** One character for each byte, so that a file keeps its encoding; empty if there is no such file. */
    private String text(String file) throws IOException {
        return text(Path.of(file));
    }

    private String text(Path file) throws IOException {
        Path path = root.resolve(file);
        if (!Files.isRegularFile(path)) {
            return "";
        }
        if (Files.size(path) > LARGEST_FILE) {
            throw new InputException(shown.resolve(file)
                    + " is larger than 16 MiB, which is the limit for a project's file; move it away");
        }
        return Files.readString(path, StandardCharsets.ISO_8859_1);
    }

    /** The folder's name as far as Maven and Gradle allow it, else the algorithm's. */
    private String artifact(StarterAlgorithm starter) {
        String name = String.valueOf(root.getFileName())
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9._-]", "-")
                .replaceAll("^[.-]+|[.-]+$", "");
        return name.isEmpty() ? starter.names().className().toLowerCase(Locale.ROOT) : name;
    }

    private static String readme(BuildTool tool, String artifact, StarterAlgorithm starter) {
        String strength = starter.unproved()
                .map(reason -> "The build checks them on random runs, which proves nothing. The original has no proof: "
                        + reason + ".")
                .orElse("The build proves them for every number of processes.");
        return ProjectTemplates.filled(
                "README.md",
                Map.of(
                        "artifact",
                        artifact,
                        "folder",
                        starter.names().folder(),
                        "protocol",
                        starter.names().className(),
                        "strength",
                        strength,
                        "build",
                        tool.command,
                        "needs",
                        tool.requirement,
                        "examples",
                        "./earshot " + String.join("\n./earshot ", starter.examples())));
    }
}
