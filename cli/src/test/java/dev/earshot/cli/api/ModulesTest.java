package dev.earshot.cli.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.cluster.Loopback;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The modules export the API, and a user's module works with them. All other tests run on the class path. */
class ModulesTest {
    private static final Map<String, String> NAMES = Map.of(
            "specs", "dev.earshot.specs",
            "rounds-runtime", "dev.earshot.runtime",
            "verifier", "dev.earshot.verifier",
            "protocols", "dev.earshot.protocols",
            "experiments", "dev.earshot.experiments",
            "replicated-log", "dev.earshot.log",
            "cli", "dev.earshot.cli");
    private static final Pattern EXPORTS = Pattern.compile("exports ([\\w.]+)(?: to([^;]+))?;");
    private static final Pattern IMPORT = Pattern.compile("\\nimport (?:static )?(dev\\.earshot[a-z.]+)\\.[A-Z]");
    private static final Path PROGRAM = MainSourceFile.ROOT.resolve("cli/src/test/modular");

    @TempDir
    Path folder;

    @Test
    void the_modules_keep_their_names_and_are_open() {
        assertThat(MainSourceFile.MODULES)
                .allSatisfy(
                        module -> assertThat(descriptor(module)).contains("open module " + NAMES.get(module) + " {"));
    }

    @Test
    void the_api_is_exported_to_all_and_other_packages_to_the_modules_that_use_them() {
        assertThat(MainSourceFile.MODULES)
                .allSatisfy(module -> assertThat(exports(descriptor(module)))
                        .as("the exports in the module-info.java of %s", module)
                        .containsExactlyElementsOf(needed(module)));
    }

    @Test
    void javadoc_leaves_out_exactly_the_packages_of_qualified_exports() {
        String excluded =
                MainSourceFile.read(MainSourceFile.ROOT.resolve("pom.xml")).split("</?excludePackageNames>", -1)[1];

        assertThat(excluded.replace("*", "dev.earshot").split(":", -1))
                .as("excludePackageNames in pom.xml")
                .containsExactlyInAnyOrderElementsOf(MainSourceFile.LIBRARIES.stream()
                        .flatMap(module -> EXPORTS.matcher(descriptor(module)).results())
                        .filter(found -> found.group(2) != null)
                        .map(found -> found.group(1))
                        .toList());
    }

    @Test
    void a_planted_export_of_an_internal_package_is_seen() {
        String planted = descriptor("specs").replaceFirst("(exports dev.earshot.specs.engine.types) to[^;]+", "$1");

        assertThat(exports(planted)).contains("dev.earshot.specs.engine.types");
        assertThat(needed("specs")).doesNotContain("dev.earshot.specs.engine.types");
    }

    @Test
    @Tag("heavy")
    void a_module_runs_a_group_joins_a_cluster_and_proves_its_algorithm() throws IOException, InterruptedException {
        Predicate<String> isJunit =
                Pattern.compile("junit|opentest4j|apiguardian").asPredicate();
        Predicate<String> isOfTests = Pattern.compile(
                        "test-classes|-tests\\.jar|cli.target.classes|archunit|assertj|byte-buddy|networknt|ethlo|surefire")
                .asPredicate();
        String modules = path(isJunit.or(isOfTests).negate());
        String junit = path(isJunit.and(isOfTests.negate()));
        Path classes = folder.resolve("classes");
        List<String> javac = new ArrayList<>(List.of("-p", modules, "-cp", junit, "-d", classes.toString()));
        MainSourceFile.files(PROGRAM, ".java").forEach(file -> javac.add(file.toString()));
        javac.add(MainSourceFile.ROOT
                .resolve("docs/examples/tutorial/TwoThirdsVote.java")
                .toString());
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        ToolProvider.getSystemJavaCompiler().run(null, said, said, javac.toArray(String[]::new));
        assertThat(said.toString(StandardCharsets.UTF_8)).isEmpty();

        Path output = folder.resolve("output");
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-p",
                        modules + File.pathSeparator + classes,
                        "-cp",
                        junit,
                        "-m",
                        "voting/tutorial.Main",
                        Loopback.write(folder, 1, "tls {}").toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            program.waitFor(10, TimeUnit.MINUTES);
        } finally {
            program.destroyForcibly();
        }

        assertThat(MainSourceFile.read(output).lines())
                .containsSubsequence(
                        "module dev.earshot.specs",
                        "group decided 2",
                        "log answered at index 1",
                        "member decided 7",
                        "proved, with a report: true",
                        "tests for JUnit on the class path: true");
    }

    /** The entries of this JVM's class path that pass, which is asked without the folders above the repository. */
    private static String path(Predicate<String> passes) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> passes.test(entry.replace(MainSourceFile.ROOT.toString(), "")))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String descriptor(String module) {
        return MainSourceFile.read(MainSourceFile.ROOT.resolve(module).resolve("src/main/java/module-info.java"));
    }

    /** Each as {@code package} or {@code package to module}. */
    private static Set<String> exports(String descriptor) {
        return EXPORTS.matcher(descriptor)
                .results()
                .flatMap(found -> found.group(2) == null
                        ? Stream.of(found.group(1))
                        : Stream.of(found.group(2).split(",")).map(to -> found.group(1) + " to " + to.strip()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> needed(String module) {
        Set<String> api = MainSourceFile.apiPackages().stream()
                .map(folder -> folder.replace('/', '.'))
                .collect(Collectors.toSet());
        Stream<String> used = MainSourceFile.ALL.stream()
                .filter(user -> !user.module().equals(module))
                .flatMap(user -> IMPORT.matcher(user.text())
                        .results()
                        .map(found -> found.group(1))
                        .filter(name -> !api.contains(name))
                        .map(name -> name + " to " + NAMES.get(user.module())));
        return Stream.concat(api.stream(), used)
                .filter(export -> export.startsWith(NAMES.get(module)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
