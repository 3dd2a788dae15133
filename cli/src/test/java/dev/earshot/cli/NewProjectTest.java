package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.project.FixtureRepository;
import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.engine.loading.ProtocolScanner;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies from the catalogue, the copy of Earshot in a project, and projects that exist already. */
class NewProjectTest {
    /** The algorithms whose copies have fewer invariants. */
    private static final List<String> SHORT = List.of(
            "LastVoting",
            "ShortLastVoting",
            "Paxos",
            "ChandraToueg",
            "NewAlgorithm",
            "UniformVoting",
            "CoordUniformVoting",
            "SimplifiedCoordUniformVoting");

    private static final List<String> GOALS =
            List.of("agreement", "validity", "irrevocability", "one decides before another");

    private static final String VERSION = FixtureRepository.version();

    @TempDir
    Path folder;

    @BeforeEach
    void name_the_repository() {
        System.setProperty("earshot.repository", FixtureRepository.shared().toString());
    }

    @AfterEach
    void forget_the_repository() {
        System.clearProperty("earshot.repository");
    }

    @Tag("slow")
    @Test
    void every_algorithm_of_the_catalogue_is_copied_with_its_claims_and_compiles() throws Exception {
        try (URLClassLoader copies = compiled(Catalog.names())) {
            assertThat(ProtocolScanner.in(List.of(folder.resolve("classes")), copies, name -> true))
                    .as("what the generated tests find")
                    .filteredOn(it -> it.kind() != ProtocolScanner.Kind.ABSTRACT)
                    .hasSizeGreaterThanOrEqualTo(Catalog.names().size())
                    .filteredOn(it -> it.kind() != ProtocolScanner.Kind.PROTOCOL)
                    .isEmpty();
            for (Entry entry : Catalog.entries()) {
                Protocol<?> copy = Protocol.of(copies.loadClass("org.example.My" + entry.name()), entry.defaults(4));
                Protocol<?> original = Protocol.of(entry.type(), entry.defaults(4));

                assertThat(copy.brokenConstraint(4)).as(entry.name()).isEmpty();
                assertThat(names(copy))
                        .as(entry.name())
                        .containsAll(names(original).stream()
                                .filter(name -> !SHORT.contains(entry.name()) || GOALS.contains(name))
                                .toList());
                assertThat(copy.spec().terminations())
                        .hasSameSizeAs(original.spec().terminations());
                assertThat(copy.spec().assumptions())
                        .hasSameSizeAs(original.spec().assumptions());
                assertThat(behaviour(copy)).isNotNull().isEqualTo(behaviour(original));
            }
        }
    }

    @Tag("heavy")
    @Test
    void the_readme_of_every_copy_simulates_or_samples_it() throws IOException {
        compiled(Catalog.names()).close();

        SoftAssertions softly = new SoftAssertions();
        for (String name : Catalog.names()) {
            String line = Files.readAllLines(folder.resolve(name + "/README.md")).stream()
                    .filter(each -> each.matches("\\./earshot (simulate|sample) .*"))
                    .findFirst()
                    .orElseThrow();
            boolean samples = line.startsWith("./earshot sample");
            String more = " --classpath classes" + (samples ? " --rounds 100" : "");

            Ran ran = Ran.in(folder, (line.replace("./earshot ", "") + more).split(" "));

            // a sample may miss a reachable state, and a run of LeaderLease does not end with results of all
            boolean mayBeUndecided = samples || name.equals("LeaderLease");
            softly.assertThat(ran.exit())
                    .as("%s%n%s", line, ran.both())
                    .isIn(mayBeUndecided ? List.of(0, 2) : List.of(0));
        }
        softly.assertAll();
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"LastVoting", "AlteredAte", "NonBlockingCommit", "OneStepPaxos"})
    void a_copy_is_proved(String name) throws IOException {
        compiled(List.of(name)).close();

        Ran verified = Ran.in(folder, "verify", "My" + name, "--classpath", "classes");

        assertThat(verified.out()).contains("refuted=0 unknown=0");
        assertThat(verified.exit()).isZero();
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"EIGByz", "DynamicMembership"})
    void the_test_of_an_algorithm_without_a_proof_samples_and_passes(String name) throws Exception {
        try (URLClassLoader copies = compiled(List.of(name))) {
            Class<?> test = copies.loadClass("org.example.My" + name + "Test");
            Constructor<?> constructor = test.getDeclaredConstructor();
            Method method = test.getDeclaredMethod("no_random_run_of_4_processes_breaks_a_claim");
            constructor.setAccessible(true);
            method.setAccessible(true);

            method.invoke(constructor.newInstance());
        }
    }

    @Test
    void a_project_without_a_proof_says_so() {
        assertThat(Ran.in(folder, "new", "my votes", "--from", "eigbyz", "--gradle")
                        .out())
                .isEqualTo("""
                        MADE my votes
                          algorithm  my votes/src/main/java/org/example/MyEIGByz.java
                          test       my votes/src/test/java/org/example/MyEIGByzTest.java
                                     samples the claims; the original has no proof: %s
                          Earshot    my votes/.earshot, version %s; commit it too
                          next:      cd 'my votes'
                                     gradle build
                                     ./earshot sample MyEIGByz --n 4 -P f=1
                        """.formatted(
                                Catalog.find("EIGByz").orElseThrow().unproved().orElseThrow(), VERSION));
        assertThat(folder.resolve("my votes/README.md"))
                .content()
                .contains("on random runs, which proves nothing", "./earshot sample MyEIGByz --n 4 -P f=1\n");
    }

    @Test
    void a_superclass_is_copied_and_public_types_of_another_algorithm_are_a_dependency() {
        Ran.in(folder, "new", "a", "--from", "AlteredAte", "--name", "Noisy");
        Ran.in(folder, "new", "b", "--from", "ThreePhaseCommit");

        assertThat(folder.resolve("a/src/main/java/org/example/Noisy.java"))
                .content()
                .contains(" extends NoisyBase<V>");
        assertThat(folder.resolve("a/.mvn/jvm.config")).hasContent("-XX:TieredStopAtLevel=1");
        assertThat(folder.resolve("a/pom.xml")).content().doesNotContain("earshot-protocols");
        assertThat(folder.resolve("b/pom.xml")).content().contains("<artifactId>earshot-protocols</artifactId>");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --name=class          | --name is 'class', a keyword of Java; choose a name such as FastVoting
            --name=../Up          | --name is '../Up', which is not a class name; expected a capital and then letters, digits or _, at most 100 in all and in ASCII, as in FastVoting
            --name=PAXOS          | --name is 'PAXOS', like Paxos of the catalogue, so a command without --classpath would verify that and not yours; choose another, such as MyPaxos
            --name=Mailbox        | --name is 'Mailbox', but the algorithm or its test uses Mailbox for something else; choose another, such as MyMailbox
            --name=Collect        | --name is 'Collect', but the algorithm or its test uses Collect for something else; choose another, such as MyCollect
            --name=Algorithms     | --name is 'Algorithms', but the algorithm or its test uses Algorithms for something else; choose another, such as MyAlgorithms
            --package=org.new     | --package is 'org.new', but new is a keyword of Java; choose another word, such as new_
            --package=java.votes  | --package is 'java.votes', but only the JDK may have classes under java; choose another, such as org.example
            --add                 | --from is for a new project, and --add or --upgrade writes no algorithm; leave out one of them
            """)
    void a_name_that_would_not_compile_or_would_mislead_is_refused(String option, String message) {
        refused(message, "new", "vote", "--from", "LastVoting", option);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void an_unknown_algorithm_is_refused() {
        refused(
                "--from is 'Paxo', which is not in the catalogue; did you mean Paxos or OneStepPaxos? See earshot list",
                "new",
                "vote",
                "--from",
                "Paxo");
    }

    @Test
    void a_project_carries_the_artifacts_without_javadoc_and_an_empty_git_repository_may_take_it() throws IOException {
        Files.createDirectories(folder.resolve(".git"));

        assertThat(Ran.in(folder, "new", ".").out()).contains("  next:      mvn verify\n");

        Path repository = folder.resolve(".earshot/repository");
        assertThat(files(repository))
                .hasSize(2 * (4 + 8 * 3))
                .noneMatch(file -> file.toString().contains("javadoc"))
                .allSatisfy(file -> assertThat(file)
                        .hasSameBinaryContentAs(FixtureRepository.shared().resolve(repository.relativize(file))));
        assertThat(folder.resolve("earshot")).isExecutable();
    }

    @Test
    void a_damaged_or_missing_artifact_stops_the_command_before_it_writes() throws IOException {
        Path repository = FixtureRepository.in(folder.resolve("repository"));
        System.setProperty("earshot.repository", "repository");
        Path jar = repository.resolve(FixtureRepository.path("earshot-cli", ".jar"));
        String advice = "; a project needs a copy of Earshot's artifacts, so install Earshot again, or in a clone run"
                + " mvn -Parchive -DskipTests package";

        Files.writeString(jar, "cut short");
        refused("'" + jar + "' does not match its checksum" + advice, "new", "deep/vote");
        Files.delete(jar);
        refused("'" + jar + "' cannot be read: there is no such file" + advice, "new", "deep/vote");

        assertThat(folder.toFile().list()).containsExactly("repository");
    }

    @Test
    void an_upgrade_replaces_earshot_and_its_version_and_keeps_every_other_byte() throws IOException {
        Ran.in(folder, "new", ".");
        Path pom = folder.resolve("pom.xml");
        String mine = Files.readString(pom).replace("\n", "\r\n") + "<!-- é -->";
        Files.writeString(pom, mine.replace(">" + VERSION + "<", ">0.1.0-SNAPSHOT<"), StandardCharsets.ISO_8859_1);
        List<Path> before = files(folder);
        Files.writeString(folder.resolve(".earshot/repository/dev/earshot/old.jar"), "old");

        Ran upgraded = Ran.in(folder, "new", "--upgrade", ".");

        assertThat(upgraded.out()).isEqualTo("""
                PUT Earshot %s into ., which had 0.1.0-SNAPSHOT
                  written    .earshot, earshot, earshot.cmd; commit them
                  edited     pom.xml
                """.formatted(VERSION));
        assertThat(pom).content(StandardCharsets.ISO_8859_1).isEqualTo(mine);
        assertThat(files(folder)).isEqualTo(before);
    }

    @Test
    void an_older_project_is_told_how_to_prove_every_algorithm() throws IOException {
        String pom = Files.readString(Path.of("src/test/resources/releases/0.10.0/project-akka-pom.xml"));
        Files.writeString(folder.resolve("pom.xml"), pom);

        assertThat(Ran.in(folder, "new", "--upgrade", ".").out())
                .contains("Algorithms.beside(MyVote.class).obligations();");
    }

    @Test
    void an_existing_project_keeps_its_files_and_is_told_what_its_build_lacks() throws IOException {
        Files.writeString(folder.resolve("build.gradle"), "plugins { id 'java' }");
        Files.writeString(folder.resolve(".gitattributes"), "*.png binary");

        Ran added = Ran.in(folder, "new", "--add", ".");

        assertThat(added.out())
                .contains("  edited     .gitattributes\n")
                .contains("\nAdd to the end of build.gradle:\n\n  allprojects {\n      repositories {\n")
                .contains("\nAdd to gradle.properties:\n\n  earshotVersion=" + VERSION + "\n")
                .contains("\nAdd to the end of build.gradle:\n\n  apply(from: \"$rootDir/.earshot/verify.gradle\")\n");
        assertThat(folder.resolve("build.gradle")).hasContent("plugins { id 'java' }");
        assertThat(folder.resolve(".gitattributes"))
                .hasContent("*.png binary\n/earshot text eol=lf\n/earshot.cmd text eol=crlf\n");
    }

    @Test
    void what_is_not_earshots_is_never_replaced() throws IOException {
        refused(
                ". has no pom.xml and no build file of Gradle; name the root folder of a project, or leave out --add or"
                        + " --upgrade to make a new one",
                "new",
                "--add",
                ".");
        Files.writeString(folder.resolve("pom.xml"), "<project/>");
        Files.writeString(Files.createDirectory(folder.resolve(".earshot")).resolve("notes"), "mine");
        refused(
                "./.earshot is in the way: it has no repository of Earshot, and would be replaced; move it away",
                "new",
                "--add",
                ".");
        Files.writeString(folder.resolve("earshot"), "mine");
        refused(
                "./earshot is in the way of the script of that name; move it away, or remove it with git rm if it is"
                        + " Earshot as a submodule",
                "new",
                "--add",
                ".");

        assertThat(files(folder)).hasSize(3);
    }

    @Tag("heavy")
    @ParameterizedTest
    @FieldSource("SHORT")
    void a_short_form_is_proved_without_inference(String name) throws IOException {
        compiled(List.of(name)).close();

        Ran verified = Ran.in(folder, "verify", "My" + name, "--classpath", "classes", "--no-infer");

        assertThat(verified.exit()).as(verified.both()).isZero();
    }

    @Tag("slow")
    @Test
    void a_copy_of_last_voting_stays_proved_when_its_rounds_do_their_work_earlier() throws IOException {
        Ran.in(folder, "new", "copy", "--from", "LastVoting");
        String source = Files.readString(folder.resolve("copy/src/main/java/org/example/MyLastVoting.java"));
        assertThat(source).containsOnlyOnce("commit = true;").containsOnlyOnce("ready = true;");
        Javac.compiled(
                folder,
                "org.example.MyLastVoting",
                source.replace("commit = true;", "commit = true; x = vote; ts = phase() + 1;")
                        .replace("ready = true;", "ready = true; commit = false;"));

        Ran verified = Ran.in(folder, "verify", "MyLastVoting", "--classpath", "classes", "--no-infer");

        assertThat(verified.exit()).as(verified.both()).isZero();
    }

    private static List<String> names(Protocol<?> protocol) {
        return protocol.spec().claims().stream().map(claim -> claim.name()).toList();
    }

    private static String behaviour(Protocol<?> protocol) {
        return Identity.of("g", 4, 1, protocol, Integer.class).entries().get("behaviour-1");
    }

    private void refused(String message, String... arguments) {
        Ran ran = Ran.in(folder, arguments);

        assertThat(ran.err()).isEqualTo("error: " + message + "\n");
        assertThat(ran.exit()).isEqualTo(3);
    }

    /** Makes a project of each algorithm, and compiles all their sources at once, Javadoc references included. */
    private URLClassLoader compiled(List<String> algorithms) throws IOException {
        Path classes = Files.createDirectories(folder.resolve("classes"));
        List<String> arguments =
                new ArrayList<>(List.of("-encoding", "UTF-8", "-Xdoclint:reference/private", "-d", classes.toString()));
        for (String name : algorithms) {
            assertThat(Ran.in(folder, "new", name, "--from", name).err()).isEmpty();
            for (Path source : files(folder.resolve(name + "/src"))) {
                assertThat(source).content().doesNotContain("// region", "// endregion");
                arguments.add(source.toString());
            }
        }
        assertThat(Javac.run(arguments)).isEmpty();
        return new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
