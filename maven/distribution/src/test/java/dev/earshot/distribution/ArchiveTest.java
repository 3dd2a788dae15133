package dev.earshot.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The archive, installed outside the checkout and used as a user does. */
@DisabledOnOs(OS.WINDOWS)
class ArchiveTest {
    private static final String VERSION = System.getProperty("earshot.version");
    private static final String NAME = "earshot-" + VERSION;
    private static final Path BUILT = Path.of("target").toAbsolutePath();

    @TempDir
    static Path home;

    private static Path prefix;
    private static List<String> unpacked;

    @TempDir
    Path work;

    @BeforeAll
    static void install_the_archive_and_delete_what_was_unpacked() throws Exception {
        prefix = home.resolve("my programs");
        succeed(home, "tar -xzf '" + BUILT.resolve(NAME + ".tar.gz") + "'");
        try (Stream<Path> files = Files.walk(home.resolve(NAME))) {
            unpacked = files.filter(Files::isRegularFile)
                    .map(file -> home.relativize(file).toString())
                    .toList();
        }

        assertThat(succeed(home, NAME + "/bin/earshot install 'my programs' && rm -r " + NAME))
                .startsWith("earshot: writing a class archive for quicker starts; this takes 20 s, once\n"
                        + "INSTALLED earshot " + VERSION + " as ");
    }

    /** The output of a shell line that exits with 0, with the installation first on PATH. */
    private static String succeed(Path folder, String line) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", line).directory(folder.toFile()).redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        environment.put("HOME", home.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        environment.remove("XDG_CACHE_HOME");
        environment.put(
                "PATH",
                String.join(
                        File.pathSeparator,
                        prefix.resolve("bin").toString(),
                        System.getProperty("maven.home") + "/bin",
                        environment.get("PATH")));
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("%s%n%s", line, output).isZero();
        return output;
    }

    @Test
    void the_zip_has_the_files_of_the_tar() throws IOException {
        try (ZipFile zip = new ZipFile(BUILT.resolve(NAME + ".zip").toFile())) {
            assertThat(zip.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName))
                    .containsExactlyInAnyOrderElementsOf(unpacked);
        }
    }

    @Test
    void the_libraries_are_those_that_the_manifest_names() throws IOException {
        Path lib = prefix.resolve("lib/earshot");
        try (JarFile jar = new JarFile(lib.resolve("earshot-cli.jar").toFile());
                Stream<Path> jars = Files.list(lib.resolve("lib"))) {
            List<String> named = List.of(
                    jar.getManifest().getMainAttributes().getValue("Class-Path").split(" "));
            assertThat(jars.map(file -> lib.relativize(file).toString())).containsExactlyInAnyOrderElementsOf(named);
        }
    }

    @Test
    void it_has_scripts_completion_licences_the_manual_and_each_artifact_with_sources_and_javadoc() {
        assertThat(prefix.resolve("bin/earshot.cmd")).content().contains("\r\n", "earshot-cli.jar");
        assertThat(prefix.resolve("share/bash-completion/completions/earshot"))
                .content()
                .contains("complete -F _complete_earshot");
        assertThat(Stream.of("LICENSE", "NOTICE", "z3.txt").map(prefix.resolve("lib/earshot/licenses")::resolve))
                .allMatch(Files::isRegularFile);
        assertThat(prefix.resolve("share/doc/earshot/docs/start/tutorial.md")).isNotEmptyFile();
        for (String module : List.of(
                "specs",
                "rounds-runtime",
                "verifier",
                "protocols",
                "experiments",
                "replicated-log",
                "cli",
                "maven-plugin")) {
            for (String kind : List.of(".pom", ".jar", ".jar.sha1", "-sources.jar", "-javadoc.jar")) {
                assertThat(prefix.resolve("lib/earshot/repository/dev/earshot/earshot-%1$s/%2$s/earshot-%1$s-%2$s%3$s"
                                .formatted(module, VERSION, kind)))
                        .isNotEmptyFile();
            }
        }
    }

    @Test
    void the_links_of_the_installed_manual_lead_to_files() throws IOException {
        Pattern link = Pattern.compile("]\\(([\\w./-]+\\.\\w+)[#)]");
        List<Path> linked = new ArrayList<>();
        try (Stream<Path> files = Files.walk(prefix.resolve("share/doc/earshot"))) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                link.matcher(Files.readString(page))
                        .results()
                        .forEach(it -> linked.add(page.resolveSibling(it.group(1))));
            }
        }

        assertThat(linked).hasSizeGreaterThan(100).filteredOn(Files::notExists).isEmpty();
    }

    @Test
    void it_proves() throws Exception {
        assertThat(succeed(work, "earshot verify TwoPhaseCommit")).contains("RESULT proved=9 refuted=0 unknown=0");
        assertThat(home.resolve(".cache/earshot/results")).isNotEmptyDirectory();
        assertThat(home.resolve(".cache/earshot")).isDirectoryRecursivelyContaining("glob:**/libz3java.*");
    }

    @Tag("medium")
    @Test
    void it_runs_a_group_of_processes() throws Exception {
        assertThat(succeed(work, "earshot run LastVoting --n 3 --processes"))
                .contains("RESULT instances=1 decided=1 undecided=0 refuted=0");
    }

    @Tag("medium")
    @Test
    void it_runs_an_experiment() throws Exception {
        succeed(
                work,
                "earshot experiment '" + prefix
                        + "/share/doc/earshot/docs/examples/experiments/first.yaml' --out study");

        assertThat(work.resolve("study/runs.csv")).content().hasLineCount(241);
    }

    /** What this build fetched stands in for Maven Central, so that the test needs no network. */
    private void writeSettings() throws IOException {
        Files.writeString(work.resolve("settings.xml"), """
                <settings>
                  <localRepository>%s</localRepository>
                  <mirrors><mirror><id>fetched</id><mirrorOf>central</mirrorOf><url>%s</url></mirror></mirrors>
                </settings>
                """.formatted(
                work.resolve("empty"), Path.of(System.getProperty("fetched")).toUri()));
    }

    @Tag("medium")
    @Test
    void a_new_project_builds_from_an_empty_maven_repository() throws Exception {
        writeSettings();

        String output =
                succeed(work, "earshot new made && mv made moved && cd moved && mvn -B -s ../settings.xml verify");

        assertThat(output).containsPattern("Tests run: [1-9][0-9]*, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(work.resolve("empty/dev/earshot/earshot-verifier/" + VERSION + "/_remote.repositories"))
                .content()
                .doesNotContain(">fetched=");
    }

    @Test
    void the_bom_chooses_no_library_of_its_users_but_junit() throws IOException {
        String bom = Files.readString(
                prefix.resolve("lib/earshot/repository/dev/earshot/earshot/" + VERSION + "/" + NAME + ".pom"));

        assertThat(bom).doesNotContain("<parent>");
        assertThat(Pattern.compile("(?s)<dependency>.*?<groupId>(.*?)<")
                        .matcher(bom)
                        .results()
                        .map(it -> it.group(1)))
                .containsOnly("dev.earshot", "org.junit");
    }

    @Test
    void an_upgraded_project_gets_the_tested_versions_of_all_libraries() throws Exception {
        writeSettings();
        Path released = Path.of("../../cli/src/test/resources/releases/0.10.0/project-pom.xml");
        Files.writeString(
                Files.createDirectory(work.resolve("made")).resolve("pom.xml"),
                Files.readString(released)
                        // LMDB is Akka's own, and this build has not fetched it
                        .replace(
                                "earshot-specs</artifactId>",
                                "earshot-replicated-log</artifactId><exclusions><exclusion><groupId>org.lmdbjava</groupId><artifactId>*</artifactId></exclusion></exclusions>")
                        .replaceFirst(
                                "(?s)(earshot-verifier</artifactId>)\\s*<scope>test</scope>.*?</exclusions>", "$1"));

        succeed(work, "earshot new --upgrade made");
        succeed(
                work,
                "cd made && mvn -B -s ../settings.xml -DincludeScope=runtime -Dmdep.outputFile=jars"
                        + " org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath");

        assertThat(Stream.of(Files.readString(work.resolve("made/jars")).split(File.pathSeparator, -1))
                        .filter(file -> !file.endsWith(".pom"))
                        .map(jar -> Path.of(jar).getFileName().toString()))
                .anyMatch(jar -> jar.startsWith("netty-handler-4.2."))
                .anyMatch(jar -> jar.startsWith("jackson-core-"))
                .anyMatch(jar -> jar.startsWith("jackson-databind-"))
                .noneMatch(jar -> jar.matches("(snakeyaml|fastcsv)-.*"))
                .isSubsetOf(prefix.resolve("lib/earshot/lib").toFile().list());
    }
}
