package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static dev.earshot.cli.StillSource.assertRefused;
import static dev.earshot.cli.StillSource.sample;
import static dev.earshot.cli.StillSource.start;
import static dev.earshot.cli.StillSource.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How compiled classes are found, and compared with their sources. Scripts stand in for Maven and Gradle. */
class ProjectClassesTest {
    private static final String COMPILING = "earshot: compiling the project\n";
    private static final String GRADLE = "./gradlew -q -I .earshot/target/class-path.gradle earshotClassPath";
    private static final String SOURCE = "core/src/main/java/own/Paxos.java";
    private static final String CLASSES = "core/target/classes";
    private static final FileTime LONG_AGO = FileTime.fromMillis(1000);

    @TempDir
    Path folder;

    @BeforeEach
    void make_a_project_whose_paxos_is_wrong() throws IOException {
        folder = folder.toRealPath();
        write("pom.xml", "<project><modules><module>core</module></modules></project>");
        write("core/pom.xml", "<project/>");
        write(SOURCE, text("Paxos", "2"));
        for (String wrapper : List.of("mvnw", "gradlew")) {
            Path script = write(wrapper, """
                    #!/bin/sh
                    echo "$0 $*" >>builds
                    [ ! -e broken ] || { echo 'Paxos.java: error'; exit 1; }
                    [ ! -e silent ] || exit 0
                    classes=core/target/classes
                    [ "$0" = ./mvnw ] || classes=core/build/classes/java/main
                    mkdir -p $classes
                    printf 'classes\\t%s\\n' "$(pwd -P)/$classes" >.earshot/target/modules/core.module
                    """);
            assertThat(script.toFile().setExecutable(true)).isTrue();
        }
    }

    @AfterEach
    void forget_the_script() {
        System.clearProperty("earshot.project");
    }

    private void useScript() {
        System.setProperty("earshot.project", ".");
    }

    private Path write(String file, String text) throws IOException {
        return StillSource.write(folder.resolve(file), text);
    }

    private void compile(String classes, String... sources) {
        List<String> arguments =
                new ArrayList<>(List.of("-d", folder.resolve(classes).toString()));
        Stream.of(sources)
                .forEach(source -> arguments.add(folder.resolve(source).toString()));
        assertThat(Javac.run(arguments)).isEmpty();
    }

    private void age(String file) throws IOException {
        Files.setLastModifiedTime(folder.resolve(file), LONG_AGO);
    }

    private void useGradle() throws IOException {
        Files.move(folder.resolve("pom.xml"), folder.resolve("settings.gradle"));
        Files.move(folder.resolve("core/pom.xml"), folder.resolve("core/build.gradle"));
    }

    @ParameterizedTest
    @ValueSource(strings = {CLASSES, "core/build/classes/java/main"})
    void the_projects_class_is_found_from_any_of_its_folders_without_a_build(String classes) throws IOException {
        if (!classes.equals(CLASSES)) {
            useGradle();
        }
        compile(classes, SOURCE);

        for (String start : List.of("", "core", "core/src/main")) {
            Ran ran = sample(folder.resolve(start), "Paxos");

            assertExit(1, ran);
            assertThat(ran.err()).isEmpty();
            String file = "target/earshot/sample-Paxos-x-is-1.itf.json";
            assertThat(ran.out()).contains(" replay " + file + "\n");
            assertThat(Ran.in(folder.resolve(start), "replay", file).out()).endsWith(" same=true\n");
        }
        assertThat(folder.resolve("builds")).doesNotExist();
    }

    @Test
    void the_catalogue_does_not_stand_in_for_an_uncompiled_class() throws IOException {
        write("core/src/main/java/own/MyLastVoting.java", text("MyLastVoting", "2"));

        assertRefused(
                "'" + SOURCE + "' is not compiled; run ./mvnw compile, or name the algorithm's source file;"
                        + " the algorithm of the catalogue is dev.earshot.protocols.consensus.Paxos",
                sample(folder, "Paxos"));
        assertRefused(
                "'src/main/java/own/MyLastVoting.java' is not compiled; run ./mvnw compile in '..', or name the algorithm's source file",
                sample(folder.resolve("core"), "MyLastVoting"));
        assertThat(sample(folder, "dev.earshot.protocols.consensus.Paxos").out())
                .contains(" from the catalogue");
        assertThat(folder.resolve("builds")).doesNotExist();
    }

    @Tag("medium")
    @Test
    void an_outdated_constant_of_another_module_is_refused_and_the_source_can_be_named_instead() throws IOException {
        String start = "src/main/java/base/Start.java";
        write(SOURCE, text("Paxos", "base.Start.X"));
        write(start, start("base", "1"));
        compile(CLASSES, SOURCE, start);
        Files.move(
                folder.resolve(CLASSES + "/base"),
                Files.createDirectories(folder.resolve("target/classes")).resolve("base"));
        assertExit(0, sample(folder, "Paxos"));

        write(start, start("base", "2"));
        age("target/classes/base/Start.class");
        age(CLASSES + "/own/Paxos.class");

        assertRefused(
                "'" + start
                        + "' has changed since the project was compiled, so its classes may be outdated; run ./mvnw compile;"
                        + " if this message stays, first delete 'core/target/classes' and 'target/classes'",
                sample(folder, "Paxos"));
        assertExit(1, sample(folder, SOURCE));
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"Still.java", "own/Still.java", "far/away/Still.java"})
    void an_outdated_class_on_the_class_path_is_refused_also_if_its_proof_is_cached(String source) throws IOException {
        write(source, text("Still", "1"));
        compile("classes", source);
        assertThat(Ran.in(folder, "verify", "Still", "-cp", "classes").err()).isEmpty();

        write(source, text("Still", "2"));
        age("classes/own/Still.class");

        assertRefused(outdated(source), Ran.in(folder, "verify", "Still", "-cp", "classes"));
    }

    private static String outdated(String source) {
        return "'" + source
                + "' has changed since the classes in 'classes' were compiled, so they may be outdated; delete"
                + " them and compile again, or name the algorithm's source file without them";
    }

    @Tag("medium")
    @Test
    void any_source_below_the_same_root_counts_unless_it_leaves_the_classes_as_they_are() throws IOException {
        write("loose/own/Still.java", text("Still", "base.Start.X == 1 || input == null ? 1 : 2"));
        write("loose/base/Start.java", start("base", "1"));
        compile("classes", "loose/own/Still.java", "loose/base/Start.java");
        age("classes/own/Still.class");
        age("loose/own/Still.java");
        write("loose/own/Draft.java", "wrong");
        assertExit(0, sample(folder, "Still", "-cp", "classes"));
        Files.delete(folder.resolve("loose/own/Draft.java"));

        write("loose/base/Start.java", start("base", "2"));

        assertRefused(outdated("loose/base/Start.java"), sample(folder, "Still", "-cp", "classes"));
    }

    @Test
    void a_source_among_the_tests_is_to_be_named() throws IOException {
        write("src/test/java/own/Still.java", text("Still", "1"));

        assertRefused(
                "'src/test/java/own/Still.java' is not among the project's main classes; name that file instead",
                sample(folder, "Still"));
    }

    @Test
    void a_class_whose_source_is_gone_is_refused() throws IOException {
        compile(CLASSES, SOURCE);
        Files.delete(folder.resolve(SOURCE));

        assertRefused(
                "the project has no source of own.Paxos, so its class may be left over from an earlier build; delete '"
                        + CLASSES + "' and run ./mvnw compile, or to use it give --classpath " + CLASSES,
                sample(folder, "Paxos"));
    }

    @Test
    void a_class_path_that_is_too_deep_or_too_shallow_names_the_right_folder() {
        compile(CLASSES, SOURCE);

        for (String path : List.of(CLASSES + "/own", "core/target")) {
            for (String name : List.of("Paxos", "own.Paxos")) {
                assertRefused(
                        "--classpath names '" + path
                                + "', but the package of own.Paxos begins in another folder; give --classpath "
                                + CLASSES,
                        sample(folder, name, "-cp", path));
            }
        }
    }

    @Test
    void a_class_in_two_folders_is_refused_unless_the_class_path_is_given() {
        compile(CLASSES, SOURCE);
        compile("target/classes", SOURCE);

        assertRefused(
                "'own/Paxos.class' is in more than one of 'core/target/classes:target/classes'; remove the folder that the build does not make, or give --classpath",
                sample(folder, "Paxos"));
        assertExit(1, sample(folder, "Paxos", "--classpath=" + CLASSES));
    }

    @Test
    void a_clone_of_earshot_is_no_project_and_no_module() throws IOException {
        write("core/specs/src/main/java/dev/earshot/specs/RoundProcess.java", "");
        assertThat(sample(folder, "Paxos").out()).contains(" from the catalogue");

        write("core/.git", "");
        assertThat(sample(folder.resolve("core"), "Paxos").out()).contains(" from the catalogue");
    }

    @Test
    void the_script_gives_no_verdict_while_the_build_fails() throws IOException {
        useGradle();
        useScript();
        compile("core/build/classes/java/main", SOURCE);
        assertExit(1, sample(folder, "Paxos"));
        write(SOURCE, "wrong");
        write("broken", "");

        for (int attempt = 0; attempt < 2; attempt++) {
            Ran ran = sample(folder, "Paxos");

            assertThat(ran.both())
                    .isEqualTo(COMPILING
                            + "Paxos.java: error\nerror: compiling the project failed, see above; the same by hand, in '.': "
                            + GRADLE + "\n");
            assertExit(3, ran);
        }
        assertExit(0, Ran.in(folder, "list"));
    }

    @Test
    void the_script_lets_maven_finish_the_classes() throws IOException {
        useScript();

        sample(folder, "OneThirdRule");

        assertThat(folder.resolve("builds")).content().startsWith("./mvnw -B -q process-classes ");
    }

    @Test
    void a_build_that_names_no_module_has_failed() throws IOException {
        useScript();
        write("silent", "");

        Ran ran = sample(folder, "OneThirdRule");

        assertExit(3, ran);
        assertThat(ran.err()).contains("the build has named no module\nerror: compiling the project failed");
    }

    @Test
    void an_input_that_comes_with_an_old_time_is_touched_for_the_generators_of_maven() throws IOException {
        String template = "core/src/main/templates/Start.txt";
        useScript();
        write(template, "1");
        sample(folder, "OneThirdRule");

        write(template, "2");
        age(template);
        sample(folder, "OneThirdRule");

        assertThat(Files.getLastModifiedTime(folder.resolve(template))).isGreaterThan(LONG_AGO);
    }

    @Test
    void the_script_refuses_a_folder_of_classes_that_the_build_does_not_make() {
        useScript();
        compile("target/classes", SOURCE);

        assertThat(sample(folder, "Paxos").both())
                .isEqualTo(COMPILING + "error: own.Paxos would use 'target/classes', which the project's build does not"
                        + " make; delete that folder, or give --classpath\n");
    }

    @Test
    void the_script_accepts_an_old_class_that_gradle_has_found_up_to_date() throws IOException {
        useGradle();
        compile("core/build/classes/java/main", SOURCE);
        write(SOURCE, "// only the build can compile this");
        age("core/build/classes/java/main/own/Paxos.class");
        assertThat(sample(folder, "Paxos").err()).contains("; run ./gradlew classes; ");

        useScript();

        assertExit(1, sample(folder, "Paxos"));
        assertThat(folder.resolve("builds")).hasContent(GRADLE);
    }
}
