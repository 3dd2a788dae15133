package dev.earshot.lint;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Error Prone and NullAway on the sources of a built tree that its {@link #EXEMPT} does not list. */
enum Lint {
    MAIN("main", "-Xep:NullAway:ERROR -Xep:RequireExplicitNullMarking:ERROR"),
    /** The algorithms in tests have members that only reflection and the reader of class files use. */
    TEST(
            "test",
            "-Xep:NullAway:OFF -Xep:RequireExplicitNullMarking:OFF -Xep:UnusedVariable:OFF -Xep:UnusedMethod:OFF"
                    + " -Xep:UnusedNestedClass:OFF -Xep:ClassCanBeStatic:OFF");

    static final String EXEMPT = "maven/lint/exempt.txt";

    private static final String PLUGIN = "-Xplugin:ErrorProne -XepOpt:NullAway:OnlyNullMarked=true"
            // javadoc checks its own tags, and knows @hidden on types
            + " -Xep:InvalidBlockTag:OFF"
            + " -Xep:MissingSummary:OFF -Xep:StringSplitter:OFF -Xep:EnumOrdinal:OFF ";

    private final String folder;
    private final String checks;

    Lint(String folder, String checks) {
        this.folder = folder;
        this.checks = checks;
    }

    /** The errors and warnings, each with its file and line; {@code classes} is a folder for what javac writes. */
    List<String> findings(Path root, List<Path> sources, Path classes) throws IOException {
        if (sources.isEmpty()) {
            return List.of();
        }
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        String tools = System.getProperty("java.class.path");
        List<String> options = List.of(
                PLUGIN + checks,
                "-XDcompilePolicy=simple",
                "--should-stop=ifError=FLOW",
                "-proc:none",
                "-implicit:none",
                "-sourcepath",
                "",
                "-processorpath",
                tools,
                "-classpath",
                compiled(root) + tools,
                "-d",
                classes.toString());
        try (StandardJavaFileManager files = javac.getStandardFileManager(found, Locale.ROOT, UTF_8)) {
            javac.getTask(null, files, found, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
        }
        return found.getDiagnostics().stream()
                .filter(finding -> finding.getKind() != Diagnostic.Kind.NOTE)
                .map(Object::toString)
                .toList();
    }

    /** All modules are compiled in one go and on the class path, so without their descriptors. */
    List<Path> sources(Path root) throws IOException {
        Set<Path> exempt = Set.copyOf(Files.readAllLines(root.resolve(EXEMPT)).stream()
                .map(root::resolve)
                .toList());
        List<Path> sources = new ArrayList<>();
        for (Path tree : inModules(root, "src/" + folder + "/java")) {
            try (Stream<Path> files = Files.walk(tree)) {
                files.filter(file -> file.toString().endsWith(".java"))
                        .filter(file -> !file.endsWith("module-info.java") && !exempt.contains(file))
                        .sorted()
                        .forEach(sources::add);
            }
        }
        return sources;
    }

    /** Those of its sources that are new since the commit or differ from it, whether they are committed or not. */
    List<Path> sourcesChangedSince(String commit, Path root) throws IOException, InterruptedException {
        Set<Path> changed = new HashSet<>(git(root, "diff", "--name-only", "--no-renames", "-z", commit, "--"));
        changed.addAll(git(root, "ls-files", "--others", "--exclude-standard", "-z"));
        return sources(root).stream().filter(changed::contains).toList();
    }

    /** The files that the command lists. */
    static List<Path> git(Path root, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command =
                new ProcessBuilder("git").directory(root.toFile()).redirectErrorStream(true);
        command.command().addAll(List.of(arguments));
        Process git = command.start();
        String printed = new String(git.getInputStream().readAllBytes(), UTF_8);
        if (git.waitFor() != 0) {
            throw new IOException(String.join(" ", command.command()) + " failed: " + printed);
        }
        return Stream.of(printed.split("\0"))
                .filter(name -> name.endsWith(".java"))
                .map(root::resolve)
                .toList();
    }

    private static String compiled(Path root) throws IOException {
        StringBuilder path = new StringBuilder();
        for (String classes : List.of("target/classes", "target/test-classes")) {
            inModules(root, classes).forEach(entry -> path.append(entry).append(File.pathSeparator));
        }
        return path.toString();
    }

    private static List<Path> inModules(Path root, String folder) throws IOException {
        try (Stream<Path> top = Files.list(root);
                Stream<Path> ofMaven = Files.list(root.resolve("maven"))) {
            return Stream.concat(top, ofMaven)
                    .filter(module -> Files.exists(module.resolve("pom.xml")))
                    .map(module -> module.resolve(folder))
                    .filter(Files::isDirectory)
                    .sorted()
                    .toList();
        }
    }
}
