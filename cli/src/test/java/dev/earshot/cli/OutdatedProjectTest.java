package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static dev.earshot.cli.StillSource.assertRefused;
import static dev.earshot.cli.StillSource.sample;
import static dev.earshot.cli.StillSource.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The algorithm's class holds a constant, and does not name the class that it came from. */
class OutdatedProjectTest {
    private static final String STILL = "src/main/java/own/Still.java";
    private static final String SWITCHES = "src/main/java/own/Switches.java";
    private static final String CLASSES = "target/classes";

    @TempDir
    Path folder;

    @BeforeEach
    void make_a_project() throws IOException {
        folder = folder.toRealPath();
        write("pom.xml", "<project/>");
        write(STILL, text("Still", "Switches.WRONG || input == null ? 2 : 1"));
    }

    private static String switches(boolean isWrong) {
        return "package own; class Switches { static final boolean WRONG = " + isWrong + "; }";
    }

    private void write(String file, String text) throws IOException {
        StillSource.write(folder.resolve(file), text);
    }

    /** Compiles the sources, and lets time pass. */
    private void build(String... arguments) throws IOException {
        List<String> words =
                new ArrayList<>(List.of("-d", folder.resolve(CLASSES).toString()));
        Stream.of(arguments)
                .map(word -> word.endsWith(".java") ? folder.resolve(word).toString() : word)
                .forEach(words::add);
        assertThat(Javac.run(words)).isEmpty();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                Instant earlier = Files.getLastModifiedTime(file).toInstant().minus(Duration.ofMinutes(1));
                Files.setLastModifiedTime(file, FileTime.from(earlier));
            }
        }
    }

    private static String outdated(String what) {
        return what + " changed since the project was compiled, so its classes may be outdated; run mvn compile;"
                + " if this message stays, first delete 'target/classes'";
    }

    private void assertAccepted(int exit, String... code) {
        Ran ran = sample(folder, code);
        assertExit(exit, ran);
        assertThat(ran.err()).isEmpty();
    }

    @Test
    void a_changed_constant_is_refused_until_the_algorithm_is_compiled_again() throws IOException {
        write(SWITCHES, switches(false));
        build(STILL, SWITCHES);
        assertAccepted(0, "Still");

        write(SWITCHES, switches(true));
        assertRefused(outdated("'" + SWITCHES + "' has"), sample(folder, "Still"));
        build(SWITCHES);
        assertExit(3, sample(folder, "Still"));

        build(STILL, SWITCHES);
        assertAccepted(1, "Still");
    }

    @Tag("medium")
    @Test
    void the_class_path_option_and_a_build_are_refused_too() throws IOException {
        write(SWITCHES, switches(false));
        build(STILL, SWITCHES);
        write(SWITCHES, switches(true));
        String message = outdated("'" + SWITCHES + "' has");

        assertRefused(message, sample(folder, "Still", "-cp", CLASSES));
        assertRefused(message, sample(folder, "Still", "-cp", CLASSES, "--of-build"));
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"Still", STILL})
    void a_source_without_a_class_of_its_name_counts(String name) throws IOException {
        String options = "src/main/java/own/Options.java";
        write(options, switches(false));
        build(STILL, options);
        write(STILL, Files.readString(folder.resolve(STILL)));
        assertAccepted(0, name);

        write(options, switches(true));

        assertRefused(outdated("'" + options + "' has"), sample(folder, name));
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"Still", STILL})
    void a_deleted_source_counts(String name) throws IOException {
        write(SWITCHES, switches(false));
        build(STILL, SWITCHES);

        Files.delete(folder.resolve(SWITCHES));

        assertRefused(outdated("the files in 'src/main/java/own' have"), sample(folder, name));
    }

    @Tag("medium")
    @Test
    void an_added_source_counts_although_nothing_refers_to_it() throws IOException {
        write(SWITCHES, switches(false));
        build(STILL, SWITCHES);

        write("src/main/java/own/More.java", "package own; class More {}");

        assertRefused(outdated("'src/main/java/own/More.java' has"), sample(folder, "Still"));
        assertAccepted(0, STILL);
    }

    @Tag("medium")
    @Test
    void a_generated_source_counts_and_so_does_what_it_was_made_from() throws IOException {
        String generated = "target/generated-sources/templates/own/Switches.java";
        String template = "src/main/resources/switches.txt";
        write(template, "false");
        write(generated, switches(false));
        build(STILL, generated);
        write(STILL, Files.readString(folder.resolve(STILL)));
        assertAccepted(0, "Still", "-cp", CLASSES);

        write(template, "true");
        assertExit(3, sample(folder, "Still", "-cp", CLASSES));
        write(generated, switches(true));
        assertExit(3, sample(folder, "Still", "-cp", CLASSES));

        build(STILL, generated);
        assertAccepted(1, "Still", "-cp", CLASSES);
    }

    @Tag("medium")
    @Test
    void only_the_build_knows_whether_a_generated_source_is_current() throws IOException {
        String generated = "target/generated-sources/templates/own/Switches.java";
        write(generated, switches(false));
        build(STILL, generated);

        assertRefused(
                "own.Still needs more than the project's sources (" + STILL
                        + ":9: cannot find symbol), and only the build"
                        + " knows whether that is current; run earshot new --add . for a script that asks the build, or"
                        + " name the classes and their libraries with --classpath",
                sample(folder, "Still"));
    }

    @Tag("medium")
    @Test
    void a_class_that_holds_the_old_constant_of_a_given_library_is_refused() throws IOException {
        Path library = folder.resolve("target/library");
        write("target/Switches.java", switches(false));
        build(STILL, "target/Switches.java");
        Files.delete(folder.resolve(CLASSES + "/own/Switches.class"));
        write("target/Switches.java", switches(true));
        assertThat(Javac.run(List.of("-d", library.toString(), folder + "/target/Switches.java")))
                .isEmpty();

        String path = CLASSES + File.pathSeparator + library;
        String message = outdated("'target/library/own/Switches.class' has");
        assertRefused(message, sample(folder, "Still", "-cp", path, "--of-build"));
        assertRefused(message, sample(folder, "Still", "-cp", path));
        Files.delete(folder.resolve("pom.xml"));
        assertThat(sample(folder, "Still", "-cp", path).err())
                .startsWith("error: 'target/library/own/Switches.class' has changed since the classes in");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {".mvn/maven.config", ".earshot/repository/file"})
    void a_marked_root_has_modules_that_its_pom_does_not_list(String mark) throws IOException {
        write(SWITCHES, switches(false));
        write(mark, "");
        write("core/pom.xml", "<project/>");
        build(STILL, SWITCHES);
        for (String file : List.of(STILL, CLASSES)) {
            Files.createDirectories(folder.resolve("core/" + file).getParent());
            Files.move(folder.resolve(file), folder.resolve("core/" + file));
        }
        assertExit(0, sample(folder.resolve("core"), "Still"));

        write(SWITCHES, switches(true));

        assertThat(sample(folder.resolve("core"), "Still").err())
                .startsWith("error: '../" + SWITCHES + "' has changed");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"-g", "-g:source,lines", "-parameters"})
    void classes_that_an_incremental_build_has_rightly_kept_are_accepted(String option) throws IOException {
        String other = "src/main/java/own/Other.java";
        write(SWITCHES, switches(false));
        build(option, "--release", "17", STILL, SWITCHES);
        write(other, "package own; class Other {}");
        build(other);

        write(SWITCHES, switches(false) + " // a comment");
        write("pom.xml", "<project></project>");

        assertAccepted(0, "Still");
    }

    @Tag("medium")
    @Test
    void classes_of_another_compiler_are_accepted_only_of_a_whole_build_even_with_a_source_from_the_future()
            throws IOException {
        write(SWITCHES, switches(false));
        Files.setLastModifiedTime(
                folder.resolve(SWITCHES), FileTime.from(Instant.now().plus(Duration.ofDays(1))));
        assertThat(Javac.run(List.of(
                        "-g:none",
                        "-d",
                        folder.resolve(CLASSES).toString(),
                        folder.resolve(STILL).toString(),
                        folder.resolve(SWITCHES).toString())))
                .isEmpty();
        assertAccepted(0, "Still", "-cp", CLASSES, "--of-build");
        assertThat(sample(folder, "Still").err()).contains("or come from another compiler");

        Files.setLastModifiedTime(folder.resolve(CLASSES + "/own/Still.class"), FileTime.fromMillis(1000));

        assertExit(3, sample(folder, "Still", "-cp", CLASSES, "--of-build"));
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void old_classes_are_refused_although_a_copy_has_made_them_newer_than_all_sources(boolean isProject)
            throws IOException {
        String[] code = isProject ? new String[] {"Still"} : new String[] {"Still", "-cp", CLASSES};
        if (!isProject) {
            Files.delete(folder.resolve("pom.xml"));
        }
        write(SWITCHES, switches(false));
        build(STILL, SWITCHES);
        assertAccepted(0, code);

        write(SWITCHES, switches(true));
        rewriteClasses();
        assertDiffers("own/Still.class", sample(folder, code));

        write(SWITCHES, switches(false));
        write(
                "src/main/java/far/Audit.java",
                "package far; class Audit { static void more(dev.earshot.specs.Spec<own.Still> spec) {"
                        + " spec.invariant(\"false\", g -> false); } }");
        assertExit(3, sample(folder, code));
        rewriteClasses();
        assertDiffers("far/Audit.class", sample(folder, code));
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void times_do_not_vouch_for_classes_whose_sources_cannot_be_compiled(boolean isProject) throws IOException {
        if (!isProject) {
            Files.delete(folder.resolve("pom.xml"));
        }
        write(SWITCHES, switches(false));
        build(STILL, SWITCHES);
        write(SWITCHES, switches(true).replace("class", "@processor.Generated class"));
        rewriteClasses();

        assertRefused(
                "the sources of own.Still, or files beside them that may hold its claims, do not compile"
                        + " here, so its classes may be outdated; put the libraries that"
                        + " they need on --classpath, or let the project's script or the build plugin run the command;"
                        + " to use the classes as they are, copy them to a folder without sources, and run it there",
                sample(folder, "Still", "-cp", CLASSES));
    }

    @Tag("medium")
    @Test
    void classes_are_refused_if_the_search_for_their_source_is_cut_short() throws IOException {
        Files.delete(folder.resolve("pom.xml"));
        write(SWITCHES, switches(false));
        build(STILL, SWITCHES);
        Path many = Files.createDirectory(folder.resolve("many"));
        for (int i = 0; i < 5_000; i++) {
            Files.createFile(many.resolve("file" + i));
        }
        assertAccepted(0, "Still", "-cp", CLASSES);

        Files.move(folder.resolve("src"), many.resolve("elsewhere"));

        assertRefused(
                "the working directory has more than 5000 files and folders, too many to search for Still.java, so"
                        + " the classes in 'target/classes' may be outdated; run the command in the folder of their"
                        + " sources, or name the algorithm's source file without them",
                sample(folder, "Still", "-cp", CLASSES));
    }

    private void rewriteClasses() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(CLASSES))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.write(file, Files.readAllBytes(file));
            }
        }
    }

    private static void assertDiffers(String classFile, Ran ran) {
        assertThat(ran.err())
                .startsWith("error: '" + classFile + "' is missing, or is not what the sources compile to");
        assertExit(3, ran);
    }
}
